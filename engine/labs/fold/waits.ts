/** Tracks the intervals in which clients wait for the lock. */
import type { Micros } from "../../base/units.ts";
import { isDown } from "../../sim/sim-process.ts";
import { type LabClientView, type Wait, WAITS_SHOWN } from "../../trace/lab-view.ts";

/** Opens or closes a client's wait after its state or liveness has changed. */
export function waitsAfter(
  waits: readonly Wait[],
  { id, state, liveness }: LabClientView,
  at: Micros,
): readonly Wait[] {
  const isWaiting = (state === "acquiring" || state === "waiting") && !isDown(liveness);
  const open = waits.findLast(({ client, to }) => client === id && to === null);
  if (isWaiting === (open !== undefined)) return waits;
  if (isWaiting) return [...waits, { client: id, from: at, to: null }].slice(-WAITS_SHOWN);
  return waits.map((wait) => (wait === open ? { ...wait, to: at } : wait));
}
