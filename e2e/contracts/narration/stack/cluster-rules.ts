/** The sentences about the members, and about a request that they hold up. */
import { SECOND } from "../../../../engine/index.ts";
import { type Facts, idOf, isTrue, letterOf, listed, type Rule } from "./rule.ts";
import type { TrueMember, Truth } from "./truth.ts";

const campaigns = ({ role }: TrueMember): boolean => role.endsWith("candidate");
const isLeaderless = ({ truth }: Facts): boolean => truth.leader === undefined;
const lacksQuorum = ({ truth }: Facts, id: string): boolean => !truth.reachesQuorum(id);

function reachesLeader(truth: Truth, id: string): boolean {
  return truth.leader !== undefined && truth.isLinked(id, truth.leader.id);
}

function isNewLeader({ truth: { leader, members } }: Facts): boolean {
  return leader !== undefined && leader.term > 1 && members.every(({ commit }) => commit <= leader.log.length);
}

/** An election is news for a few seconds, or for as long as its no-op waits for a slow disk. */
export function isJustElected({ truth }: Pick<Facts, "truth">): boolean {
  const { leader, takenOverAt } = truth;
  const noOp = truth.entries.find(({ term }) => term === leader?.term);
  return (
    leader !== undefined && leader.term > 1 && (truth.isRecent(takenOverAt, 5 * SECOND) || !truth.isCommitted(noOp))
  );
}

const wasJustBehind = ({ truth }: Facts, id: string): boolean => truth.isRecent(truth.behindAt.get(id), SECOND);

/** The loss of a write is news until its client asks again, or another client gets the lock. */
function isJustLost({ truth }: Facts, id: string): boolean {
  const entry = truth.logs.get(id)?.at(-1);
  if (entry === undefined || truth.isCommitted(entry) || truth.committed[entry.index] === undefined) return false;
  const since = [truth.askedAt.get(truth.clientOf(entry) ?? ""), ...truth.believedAt.values()];
  return since.every((at = 0) => at <= truth.takenOverAt);
}

/** Each way to end a sentence about a request that is held up, and its test for that client and member. */
const STALLS: readonly (readonly [cause: string, test: (facts: Facts, who: string, id: string) => boolean])[] = [
  ["which has no quorum", (facts, _, id) => lacksQuorum(facts, id)],
  ["which is paused", ({ truth }, _, id) => truth.paused.has(id)],
  ["which reaches no leader", ({ truth }, _, id) => !reachesLeader(truth, id)],
  ["which it cannot reach", ({ truth }, who, id) => !truth.isLinked(idOf(who), id)],
  ["which waits for a slow disk", ({ truth }) => truth.slowDisks.size > 0],
  ["which is down", ({ truth }, _, id) => truth.crashed.has(id)],
  ["which forwarded it to a former leader", (facts, who) => isNewLeader(facts) && isOutsideLog(facts, who)],
  ["but is not in the leader’s log", isOutsideLog],
  // This says little, so it must not stand in for a fault that is there to be named.
  [
    "which has not answered yet",
    ({ truth }, who, id) =>
      lastCallOf(truth, who)?.isAnswered !== true &&
      truth.member(id)?.isPaused === false &&
      truth.isLinked(idOf(who), id) &&
      reachesLeader(truth, id),
  ],
];

/** A renewal goes on beside the request that is stuck. */
function lastCallOf({ calls }: Truth, who: string): ReturnType<Truth["calls"]["get"]> {
  return [...calls.values()].findLast(
    (call) => call.who === letterOf(who) && !/^(?:lease keep|watch)/.test(call.label),
  );
}

function isOutsideLog({ truth }: Facts, who: string): boolean {
  return truth.leader !== undefined && !truth.applied.has(lastCallOf(truth, who)?.key ?? "");
}

const STALL_RULES = STALLS.flatMap(([cause, test]): Rule[] => [
  [
    new RegExp(`(\\w+)’s (?:(unlock|put|read|request) went to|watch is on) (n\\d), ${cause}`),
    (facts, who, request, id) =>
      (request === "" || facts.truth.called.get(letterOf(who)) === id) && test(facts, who, id),
  ],
]);

function isTrueSetback(facts: Facts, who: string, cause: string): boolean {
  const { truth } = facts;
  const causes: Rule[] = [
    [/no renewal was answered before its own deadline|its own deadline had passed/, () => truth.wasLate.has(who)],
    [/its lease had expired/, () => truth.hasExpired(who)],
    [/its fencing token was refused/, () => truth.refusal?.who === who && truth.isOfAttempt(who, truth.refusal.at)],
    [/its key was no longer its own|its last request failed/, () => !truth.wasLate.has(who)],
    [/its request to (n\d) failed with “[^”]+”/, (_, id) => truth.askedBeforeGivingUp.get(who) === id],
    [/(n\d) did not answer its request/, (_, id) => truth.askedBeforeGivingUp.get(who) === id],
  ];
  return truth.gaveUpAt.has(who) && isTrue(cause, facts, causes);
}

export const CLUSTER_RULES: readonly Rule[] = [
  [/The cluster has no leader/, isLeaderless],
  [/No write can commit(?: and no lease can expire)? until a quorum elects a leader/, isLeaderless],
  [/Nothing commits without a majority, so no key is put or deleted(?:, even if its lease runs out)?/, isLeaderless],
  [
    /The cluster has no quorum/,
    (facts) => facts.truth.members.every((one) => one.isPaused || lacksQuorum(facts, one.id)),
  ],
  [
    /(n\d) has lost its quorum/,
    ({ truth }, id) => truth.member(id)?.role === "leader" && !truth.reachesQuorum(id, truth.member(id)?.term),
  ],
  [/(n\d) has no quorum/, lacksQuorum],
  [/(n\d) is down/, ({ truth }, id) => truth.crashed.has(id)],
  [/(n\d) reaches no leader/, ({ truth }, id) => !reachesLeader(truth, id)],
  [/The leader, (n\d), is paused/, ({ truth }, id) => truth.member(id)?.role === "leader" && truth.paused.has(id)],
  [/(n\d(?:(?:,|,? and) n\d)*) (?:is|are) paused/, ({ truth }, ids) => listed(ids).every((id) => truth.paused.has(id))],
  [
    /(n\d) starts an election/,
    ({ truth }, id) => truth.members.some((one) => one.id === id && campaigns(one) && !one.isPaused),
  ],
  [/Several members start elections/, ({ truth }) => truth.members.filter(campaigns).length > 1],
  [
    /A split vote: no candidate has (\d) votes/,
    ({ truth: { members } }, needed) =>
      members.filter(campaigns).length > 1 &&
      members.every(
        ({ id, term, conf }) =>
          members.filter((one) => one.term === term && one.vote === id && conf.voters.map(String).includes(one.id))
            .length < Number(needed),
      ),
  ],
  [
    /The vote was split: nobody got (\d) votes/,
    ({ truth: { members } }, needed) => {
      const latest = members.filter(({ term }) => members.every((other) => other.term <= term));
      const votesFor = (id: string): number => latest.filter(({ vote }) => vote === id).length;
      const rivals = latest.filter(({ id, vote }) => vote === id);
      return rivals.length > 1 && rivals.every(({ id, role }) => role !== "leader" && votesFor(id) < Number(needed));
    },
  ],
  [
    /Two leaders, and only (n\d) can commit/,
    ({ truth }, id) => truth.leader?.id === id && truth.members.filter(({ role }) => role === "leader").length > 1,
  ],
  [
    /(n\d) still thinks that it leads, but it reaches no majority/,
    (facts, id) => facts.truth.member(id)?.role === "leader" && lacksQuorum(facts, id),
  ],
  [
    /(n\d) is elected for term (\d+)/,
    ({ truth }, id, term) => truth.leader?.id === id && truth.leader.term === Number(term) && isJustElected({ truth }),
  ],
  [
    /The new leader has every committed key(?:, and restarts the leases’ timers)?/,
    (facts) => isNewLeader(facts) && isJustElected(facts),
  ],
  [
    /The majority, (n\d(?:(?:,|,? and) n\d)+), carries on/,
    ({ truth }, ids) =>
      listed(ids).includes(truth.leader?.id ?? "") &&
      listed(ids).length < truth.members.length + [...truth.crashed].filter((id) => /^n\d$/.test(id)).length &&
      listed(ids).every((id) => truth.member(id)?.isPaused === false && reachesLeader(truth, id)),
  ],
  [/The leader brings (n\d) up to date/, wasJustBehind],
  [/(n\d)’s log had fallen behind/, wasJustBehind],
  [
    /Only (n\d) has this write, so nobody is told OK/,
    ({ truth }, id) =>
      truth.members.every((one) => one.id === id || one.log.length < (truth.logs.get(id)?.at(-1)?.index ?? 0)),
  ],
  [/The answer waits until a majority has a copy/, isLeaderless],
  [/(n\d)’s last write is lost, but nobody was told OK, so no client relies on it/, isJustLost],
  [/Writes wait for a slow disk/, ({ truth }) => truth.slowDisks.size > 0],
  [/(n\d) waits for a slow disk/, ({ truth }, id) => truth.slowDisks.has(id)],
  [
    /An fsync takes up to [\d.]+\s(?:s|ms) on (.+)/,
    ({ truth }, ids) => listed(ids).every((id) => truth.slowDisks.has(id)),
  ],
  [/(\w) (?:gave up|let go of the lock): (.+)/, isTrueSetback],
  ...STALL_RULES,
];
