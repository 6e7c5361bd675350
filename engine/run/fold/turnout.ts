/** Counts the voters that answer, for as long as one of them does not. */
import type { ProcessId } from "../../bus/command.ts";
import { qualityOf } from "../../trace/links.ts";
import { linked, majority, newestConf } from "../../trace/quorum.ts";
import type { MemberView, Turnout } from "../../trace/view.ts";
import type { ConditionsView } from "./conditions.ts";

const ALL_LOST = 1_000_000;

/**
 * A voter answers if it runs, its links work both ways, and neither an fsync nor its round trip takes an election
 * timeout. The count is the leader's. Without one that is able to ask, it is that of the best connected voter.
 */
export function turnoutOf(
  members: readonly MemberView[],
  leader: ProcessId | null,
  view: ConditionsView,
): Turnout | null {
  const { voters, votersOutgoing } = members.find(({ id }) => id === leader)?.conf ?? newestConf(members);
  // A joint configuration has two majorities, so one count would be meaningless.
  if (votersOutgoing.length > 0 || members.every(({ conf }) => conf === null)) return null;
  const [cuts, timeout] = [new Set(view.cuts), view.timing.tick * view.timing.electionTicks];
  const needs = majority(voters.length);
  const isReady = (id: ProcessId): boolean =>
    members.some((member) => member.id === id && member.liveness === "running") &&
    !view.slow.syncs.some((sync) => sync.id === id && sync.isSilent && sync.to - sync.from >= timeout);
  const answering = (asker: ProcessId, within: number): ProcessId[] =>
    voters.filter(isReady).filter((id) => {
      const ways = [qualityOf(view, { from: asker, to: id }), qualityOf(view, { from: id, to: asker })] as const;
      const works = linked(cuts, asker, id) && ways.every(({ lossPerMillion }) => lossPerMillion < ALL_LOST);
      return id === asker || (works && ways[0].latencyMin + ways[1].latencyMin < within);
    });
  const askers = leader !== null && isReady(leader) ? [leader] : voters.filter(isReady);
  const best = (within: number): ProcessId[] =>
    askers.map((id) => answering(id, within)).reduce((most, one) => (one.length > most.length ? one : most), []);
  const [inTime, atAll] = [best(timeout), best(Infinity)];
  // A leader that keeps its quorum commits with late answers too, because it does not wait between its messages.
  const counted = inTime.length < needs && askers.length === 1 && askers[0] === leader ? atAll : inTime;
  if (counted.length === voters.length) return null;
  return { answering: counted, voters: voters.length, needs, hasLate: counted.length < atAll.length };
}
