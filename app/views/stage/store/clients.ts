/** Finds the faults that affect the store's clients. */
import { accountFor } from "../../../shared/view/facts.ts";
import { type EtcdView, isTerminal, type ProcessId, spansAt } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

const FAULTS = ["down", "paused", "isolated"] as const;
type ClientFault = (typeof FAULTS)[number];

/** Whether the client runs by itself. External clients are real processes, and a terminal is the user. */
export function isSimulatedClient(etcd: EtcdView, id: ProcessId): boolean {
  return !isTerminal(etcd, id) && etcd.programs?.has(id) !== true;
}

export function faultOf(view: Mirror, id: ProcessId | null): ClientFault | null {
  const spans = spansAt(accountFor(view), view.at, ...FAULTS);
  return FAULTS.find((fault) => spans.some(({ kind, process }) => kind === fault && process === id)) ?? null;
}
