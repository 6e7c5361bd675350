/** Finds the faults that affect the store's clients. */
import { type EtcdView, isDown, isIsolated, type ProcessId } from "../../../engine/index.ts";
import type { Mirror } from "../../playback/store/mirror.ts";

export type ClientFault = "crashed" | "paused" | "isolated";

/** Whether the user can crash or pause this client. External clients are real processes, and the console is the user. */
export function isSimulatedClient({ console, programs }: EtcdView, id: ProcessId): boolean {
  return id !== console?.id && programs?.has(id) !== true;
}

export function faultOf(view: Mirror, id: ProcessId | null): ClientFault | null {
  if (id === null) return null;
  const liveness = view.clients.get(id)?.liveness ?? "running";
  if (isDown(liveness)) return "crashed";
  if (liveness === "paused") return "paused";
  return isIsolated(id, view.memberIds, view.cuts) ? "isolated" : null;
}
