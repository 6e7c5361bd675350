/** Finds the fault that keeps every client from taking a lock whose servers hold no elections. */
import { isDown, linked, type ProcessId } from "../../../../engine/index.ts";
import { livenessOf } from "../../../shared/view/facts.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";

export type Outage =
  | { readonly is: "onlyServer"; readonly isPaused: boolean }
  | { readonly is: "minority"; readonly running: number; readonly all: number }
  | { readonly is: "noPrimary" | "unreachable" | "majorityUnreachable" };

/** Null for servers that elect a leader, because the headline reports their loss of a quorum by itself. */
export function outageOf(view: Mirror): Outage | null {
  const { lab, cuts } = view;
  if (lab === null || lab.servers.length === 0) return null;
  const all = lab.servers.map(({ id }) => id);
  const isPaused = (id: ProcessId): boolean => livenessOf(id)(view) === "paused";
  const running = all.filter((id) => livenessOf(id)(view) === "running");
  if (all.length === 1 && running.length === 0) return { is: "onlyServer", isPaused: all.some(isPaused) };
  const granting = lab.independent ? running : running.filter((id) => lab.primaries.includes(id));
  const needed = lab.independent ? Math.floor(all.length / 2) + 1 : 1;
  if (granting.length < needed)
    return lab.independent ? { is: "minority", running: running.length, all: all.length } : { is: "noPrimary" };
  const clients = lab.clients.filter(({ liveness }) => !isDown(liveness));
  const isCutOff = (client: ProcessId): boolean => granting.filter((id) => linked(cuts, client, id)).length < needed;
  if (clients.length === 0 || !clients.every(({ id }) => isCutOff(id))) return null;
  return { is: needed > 1 ? "majorityUnreachable" : "unreachable" };
}
