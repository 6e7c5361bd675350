/** Tells a distant quorum, which only slows writes down, from one that does not answer. */
import type { Micros } from "../../base/units.ts";
import { qualityOf } from "../../trace/links.ts";
import { halvesOf, majority, reachedBy } from "../../trace/quorum.ts";
import type { MemberView } from "../../trace/view.ts";
import type { ConditionsView } from "./conditions.ts";

/** The longest time in which the nearest quorum can answer the leader, by the quality of the links. */
export function quorumRoundTrip(leader: MemberView, members: readonly MemberView[], view: ConditionsView): Micros {
  const reached = reachedBy(leader, { members, cuts: new Set(view.cuts) });
  const roundTripTo = ({ id }: MemberView): Micros =>
    id === leader.id
      ? 0
      : qualityOf(view, { from: leader.id, to: id }).latencyMax +
        qualityOf(view, { from: id, to: leader.id }).latencyMax;
  const ofHalves = (leader.conf === null ? [] : halvesOf(leader.conf)).map((voters) => {
    const times = reached.filter(({ id }) => voters.includes(id)).map(roundTripTo);
    return times.toSorted((a, b) => a - b)[majority(voters.length) - 1] ?? 0;
  });
  return Math.max(0, ...ofHalves);
}
