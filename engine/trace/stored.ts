import type { Micros } from "../base/units.ts";
import type { MemberView, SlowView } from "./view.ts";

/**
 * The last entry on a member's disk. A disk goes on while its member is paused, so it may have more than the member has
 * reported.
 *
 * @param termAt the term of the member's entry at an index
 */
export function storedUpTo(
  { id, liveness, durable }: MemberView,
  { syncs }: SlowView,
  now: Micros,
  termAt: (index: number) => number | undefined,
): number {
  if (liveness !== "paused") return durable;
  const { stores = [] } = syncs.find((sync) => sync.id === id) ?? {};
  const done = stores.filter(({ at, index, term }) => at <= now && termAt(index) === term);
  return Math.max(durable, ...done.map(({ index }) => index));
}
