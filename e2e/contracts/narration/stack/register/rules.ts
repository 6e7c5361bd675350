/** The sentences of the headline, of a member's notes and of a client's card. */
import type { ConfState } from "../../../../../engine/raft/types.ts";
import { CLUSTER_RULES } from "../cluster-rules.ts";
import { LAST_STALL } from "../incidents/cost-rules.ts";
import { CAUSE_OF_WIN } from "../incidents/fault-rules.ts";
import { type Facts, idOf, isSameSet, type Rule } from "../rule.ts";
import { isMajority, lastIndexOf, nameOf, type RegisterTruth, type Request, votersOf } from "./truth.ts";

type Known = Facts<RegisterTruth>;
type Rules = readonly Rule<RegisterTruth>[];

const leads = ({ truth: { leader } }: Known, id: string, term = String(leader?.term)): boolean =>
  leader?.id === id && leader.term === Number(term);
const inRole = ({ truth }: Known, role: string): string[] =>
  truth.running.flatMap((one) => (one.role === role ? one.id : []));
const hasNoQuorum = ({ truth }: Known): boolean =>
  truth.confs.some((conf) => truth.running.every(({ id }) => !truth.reachesQuorum(id, Infinity, conf)));
const areUp = ({ truth }: Known, up: string, all: string, members = truth.members): boolean =>
  truth.confs.some(
    ({ voters }) =>
      voters.length === Number(all) &&
      members.filter(({ id }) => voters.some((voter) => voter === String(id))).length === Number(up),
  );
const isJoint = ({ truth }: Known, old: string, next: string): boolean =>
  truth.confs.some(({ voters, votersOutgoing }) => votersOutgoing.join(" ") === old && voters.join(" ") === next);
const isHalfAndOne = (needed: string, all: string): boolean => Number(needed) === Math.floor(Number(all) / 2) + 1;

function fewestToWin(conf: ConfState, granted: readonly string[], rest = votersOf(conf)): number {
  if (isMajority(conf, (id) => granted.includes(id))) return 0;
  return 1 + Math.min(...rest.map((id, i) => fewestToWin(conf, [...granted, id], rest.slice(i + 1))));
}

/** Whether a voter's yes is on its way to a candidate, or could still be given and arrive. */
function mayVote(truth: RegisterTruth, candidate: string, id: string, term: number): boolean {
  const since = truth.traced.findLast(
    ({ process, event }) => process === candidate && event.type === "role-changed",
  )?.at;
  const answer = truth.traced.findLast(
    ({ process, event, at }) =>
      process === id &&
      at >= (since ?? 0) &&
      "askedTerm" in event &&
      event.askedTerm === term &&
      event.candidate === candidate,
  )?.event.type;
  if (id === candidate || truth.isCut(id, candidate)) return id === candidate;
  if (answer !== undefined) return answer === "vote-cast";
  const voter = truth.running.find((one) => one.id === id);
  const [own, theirs] = [id, candidate].map((one) => truth.member(one)?.log.at(-1));
  const isNewer = own && theirs && (own.term - theirs.term || own.index - theirs.index) > 0;
  const isFree = !isNewer && !!voter && (voter.term < term || (voter.term === term && voter.vote === null));
  return !!voter && !truth.isCut(candidate, id) && (isFree || truth.hasBrokenRule);
}

function needs(facts: Known, id: string, count: string, pre: string, term: string): boolean {
  if (!inRole(facts, `${pre}candidate`).includes(id)) return false;
  const member = facts.truth.member(id)!;
  const granted = member.votes.flatMap(([voter, isGranted]) => (isGranted ? voter : []));
  return (
    facts.truth.running.some((one) => facts.truth.reachesQuorum(one.id)) &&
    member.term + (pre ? 1 : 0) === Number(term) &&
    isMajority(member.conf, (voter) => granted.includes(voter) || mayVote(facts.truth, id, voter, Number(term))) &&
    fewestToWin(member.conf, granted) === (count === "one" ? 1 : Number(count))
  );
}

function isUncommitted({ truth }: Known, name: string, count: string, all: string, never: string): boolean {
  return truth.entries.some((entry) => {
    const isCounted = (voters: string[]): boolean => {
      const holders = voters.filter((id) => truth.logs.get(id)?.[entry.index] === entry);
      // A crash may have cost a member its copy.
      const least = holders.filter((id) => truth.member(id)).length;
      return voters.length === Number(all) && least <= Number(count) && Number(count) <= holders.length;
    };
    const isReplaced = truth.committed[entry.index] !== undefined;
    return (
      name ===
        (entry.request?.startsWith("past/") ? `Entry ${entry.index} of term ${entry.term}` : `“${nameOf(entry)}”`) &&
      !truth.isCommitted(entry) &&
      isReplaced === (never !== "") &&
      truth.confs.map(votersOf).some(isCounted)
    );
  });
}

function conflicts({ logs }: RegisterTruth, id: string, leader: string): boolean {
  return logs.get(id)!.some((entry, index) => entry !== logs.get(leader)![index]);
}

function repairs(facts: Known, leader: string, term: string): boolean {
  const { truth } = facts;
  const lacksOld = (id: string): boolean =>
    truth.logs.get(leader)!.some((entry, i) => entry && entry.term < Number(term) && !truth.logs.get(id)![i]);
  return (
    leads(facts, leader, term) &&
    truth.running.some(({ id }) => truth.isLinked(id, leader) && (lacksOld(id) || conflicts(truth, id, leader)))
  );
}

function sideOf(truth: RegisterTruth, id: string): string[] {
  const side = new Set([id]);
  for (const a of side) for (const b of truth.logs.keys()) if (!truth.isCut(a, b) || !truth.isCut(b, a)) side.add(b);
  return [...side].sort();
}

function sizesOfSides(truth: RegisterTruth): number[] {
  const sides = [...truth.logs.keys()].filter((id) => sideOf(truth, id)[0] === id);
  return sides.map((id) => sideOf(truth, id).length).sort((a, b) => b - a);
}

export const HEADLINE_RULES: Rules = [
  ...CLUSTER_RULES,
  [/(n\d) leads term (\d+)/, leads],
  [/(n\d) leads term (\d+) and repairs the logs/, repairs],
  [
    /(n\d) leads term (\d+), but has lost quorum/,
    (facts, id, term) =>
      inRole(facts, "leader").includes(id) && facts.truth.member(id)?.term === Number(term) && !facts.truth.leader,
  ],
  [/(n\d) needs (one|[2-9]) more (pre-)?votes? to (?:lead|run for) term (\d+)/, needs],
  [
    /(n\d) has too few (pre-)?votes to (?:lead|run for) term (\d+)/,
    (facts, id, pre, term) =>
      inRole(facts, `${pre}candidate`).includes(id) && facts.truth.member(id)?.term === Number(term) - (pre ? 1 : 0),
  ],
  [/No leader/, ({ truth }) => truth.newestLeader === undefined],
  [/Election timers are running/, (facts) => facts.truth.running.length > 0 && inRole(facts, "candidate").length === 0],
  [/(n\d) asks for (pre-)?votes(?: for term \d+)?/, (facts, id, pre) => inRole(facts, `${pre}candidate`).includes(id)],
  [/(\d) candidates ask for votes/, (facts, count) => inRole(facts, "candidate").length === Number(count)],
  [
    /No quorum: (\d) of (\d) running, (\d) needed/,
    (facts, count, all, needed) =>
      hasNoQuorum(facts) && areUp(facts, count, all, facts.truth.running) && isHalfAndOne(needed, all),
  ],
  [
    /No quorum: no (\d) of (\d) can reach each other/,
    (facts, needed, all) => hasNoQuorum(facts) && isHalfAndOne(needed, all),
  ],
  [
    /No quorum: an election needs a majority of (.+) and a majority of (.+)/,
    (facts, old, next) => hasNoQuorum(facts) && isJoint(facts, old, next),
  ],
  [
    /Partition: (n\d) leads(?:, and (n\d) still thinks it does| one side, the other has no leader)/,
    (facts, id, rival) => {
      const { truth } = facts;
      const rivals = truth.members.filter((one) => one.role === "leader" && !sideOf(truth, id).includes(one.id));
      return leads(facts, id) && sizesOfSides(truth).length === 2 && (rivals[0]?.id ?? "") === rival;
    },
  ],
  [/(\d) of (\d) up/, (facts, up, all) => areUp(facts, up, all)],
  [/committed up to (\d+)/, ({ truth }, index) => truth.committed.length - 1 === Number(index)],
  CAUSE_OF_WIN,
  LAST_STALL,
  [/nothing committed yet/, ({ truth }) => truth.committed.length === 0],
  [/partition (.+)/, ({ truth }, sizes) => sizesOfSides(truth).join(" | ") === sizes],
  [/joint configuration: (.+) → (.+)/, isJoint],
  [
    /(\d) learners?/,
    ({ truth }, count) => truth.confs.some((conf) => conf.learners.length + conf.learnersNext.length === Number(count)),
  ],
  [
    /(.+) is on (\d) of (\d), and (?:is not known to be committed|will (never) commit: another entry is committed at its index)/,
    isUncommitted,
  ],
];

function wasOverwritten({ truth }: Known, id: string, index: string, name = ""): boolean {
  const entry = truth.overwritten.get(id);
  return entry?.index === Number(index || truth.logs.get(id)!.length - 1) && [nameOf(entry), ""].includes(name);
}

/** Each note follows the name of its member. */
export const NOTE_RULES: Rules = [
  [/(n\d): voted (n\d)/, ({ truth }, id, vote) => truth.member(id)?.vote === vote],
  [
    /(n\d): learner(?: · no vote)?/,
    ({ truth }, id) => truth.confs.some(({ learners }) => learners.some((one) => one === id)),
  ],
  [
    /(n\d): removed/,
    ({ truth }, id) => truth.confs.some(({ voters, learners }) => ![...voters, ...learners].some((one) => one === id)),
  ],
  [/(n\d): slow(?: disk(?:: .+)?)?/, ({ truth }, id) => truth.slowDisks.has(id)],
  [
    /(n\d): (?:empty|← ends at index (\d+))/,
    ({ truth }, id, index) => truth.crashed.has(id) || lastIndexOf(truth.member(id)!) === Number(index),
  ],
  [/(n\d): no quorum/, ({ truth }, id) => truth.confs.some((conf) => !truth.reachesQuorum(id, Infinity, conf))],
  [
    /(n\d): (?:reaches|↔) (.+)/,
    ({ truth }, id, ids) =>
      isSameSet(
        [id, ...ids.split(/,? /)],
        truth.running.flatMap((one) => (truth.isLinked(id, one.id) ? one.id : [])),
      ),
  ],
  [
    /(n\d): (old|new) .+/,
    ({ truth }, id, half) =>
      truth.confs.some(
        (conf) =>
          votersOf(conf).includes(id) && conf[half === "old" ? "voters" : "votersOutgoing"].every((one) => one !== id),
      ),
  ],
  [
    /(n\d): not in the cluster/,
    ({ truth }, id) => truth.confs.some((conf) => ![...votersOf(conf), ...conf.learners].includes(id)),
  ],
  [
    /(n\d): saw term (\d+), and stepped down/,
    ({ truth }, id, term) =>
      truth.traced.some(
        ({ process, event }) =>
          process === id && event.type === "role-changed" && event.from === "leader" && event.term === Number(term),
      ),
  ],
  [/(n\d): stale leader/, ({ truth }, id) => truth.member(id)?.role === "leader" && truth.newestLeader?.id !== id],
  [/(n\d): cut off from (n\d)/, ({ truth }, id, leader) => !truth.isLinked(id, leader)],
  [/(n\d): conflicts with (n\d)/, ({ truth }, id, leader) => conflicts(truth, id, leader)],
  [
    /(n\d): (\d+) entr(?:y|ies) behind/,
    ({ truth }, id, count) => {
      const last = truth.newestLeader!.commit - Number(count);
      const member = truth.member(id);
      return member ? lastIndexOf(member) === last : last === 0 || last < truth.logs.get(id)!.length;
    },
  ],
  [
    /(n\d): snapshot in flight/,
    ({ truth }, id) =>
      truth.messages(({ to, body, deliveredAt }) => to === id && body.type === "InstallSnapshot" && !deliveredAt)
        .length > 0,
  ],
  [/(n\d): overwritten from index (\d+)/, wasOverwritten],
  [/(n\d): (?:←|index (\d+)) was (.+)/, wasOverwritten],
  [/(n\d): (?:applied )?(\S+)/, ({ truth }, id, value) => truth.values.get(id) === value],
];

const STATUSES: readonly (readonly [string, (request: Request, part: string) => boolean])[] = [
  ["connecting…", ({ outcome, sent }) => outcome === "pending" && !sent],
  ["waiting for (n\\d)", ({ outcome, sentTo }, id) => outcome === "pending" && sentTo === id],
  ["OK", ({ outcome, value }) => outcome === "done" && value !== null],
  ["got (.+)", ({ outcome, got }, value) => outcome === "done" && got === value],
  ["x is not set", ({ outcome, got }) => outcome === "done" && got === null],
  ["refused", ({ outcome, response }) => outcome === "refused" && response?.body.type === "refused"],
  ["could not be sent", ({ outcome, sent }) => outcome !== "pending" && !sent],
  ["no answer: outcome unknown", ({ outcome, value }) => outcome === "unknown" && value !== null],
  ["no answer", ({ outcome, value }) => outcome === "unknown" && value === null],
];

export const CARD_RULES: Rules = [
  [/Client (\w): has sent nothing yet/, ({ truth }, who) => truth.requests.every(({ client }) => client !== idOf(who))],
  [/Client (\w): .*crashed/, ({ truth }, who) => truth.crashed.has(who)],
  [/Client (\w): .*paused/, ({ truth }, who) => truth.paused.has(who)],
  ...STATUSES.map(([status, test]): Rules[number] => [
    new RegExp(`Client (\\w): (?:read|write (.+)), ${status}`),
    ({ truth }, who, value, part) => {
      const request = truth.requests.findLast(({ client }) => client === idOf(who));
      return request !== undefined && (request.value ?? "") === value && test(request, part);
    },
  ]),
];
