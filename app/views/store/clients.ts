/** Finds the faults that affect the store's clients. */
import { accountFor } from "../../playback/store/selectors.ts";
import { type EtcdView, type ProcessId, spansAt } from "../../../engine/index.ts";
import type { Mirror } from "../../playback/store/mirror.ts";

const FAULTS = ["down", "paused", "isolated"] as const;
type ClientFault = (typeof FAULTS)[number];

/** Whether the user can crash or pause this client. External clients are real processes, and the console is the user. */
export function isSimulatedClient({ console, programs }: EtcdView, id: ProcessId): boolean {
  return id !== console?.id && programs?.has(id) !== true;
}

export function faultOf(view: Mirror, id: ProcessId | null): ClientFault | null {
  const spans = spansAt(accountFor(view), view.at, ...FAULTS);
  return FAULTS.find((fault) => spans.some(({ kind, process }) => kind === fault && process === id)) ?? null;
}
