/** Decides from the raw trace whether an obstacle really kept a candidate's heartbeats away, or ended a leadership. */
import { MS, SECOND } from "../../../../../engine/index.ts";
import { isSameSet } from "../rule.ts";
import { type FaultRecord, isDuring, type Journey, type Noted, type Period } from "./fault-record.ts";

/** An obstacle of the fold, or what a sentence says of one. A sentence has no time, and may not name the members. */
export interface Named {
  readonly kind: string;
  readonly at?: number;
  readonly others?: readonly string[];
  readonly takes?: number;
  readonly because?: Named;
}

/** The moment at which a timer ran out, or without a candidate, at which the cluster was left without a leader. */
export interface Occasion {
  readonly record: FaultRecord;
  readonly candidate: string | null;
  readonly at: number;
}

interface Leadership extends Occasion {
  readonly leader: string;
  readonly term: number;
  readonly from: number;
  /** When the leader crashed or stepped down. Infinity if it had done neither by then. */
  readonly endedAt: number;
}

/** The silence that may go unexplained, in heartbeat intervals. */
const UNEXPLAINED_MAX = 2.5;

/** Words give a time to a tenth of a second, or below a second to a millisecond. */
export const isAbout = (said: number, real: number): boolean => Math.abs(said - real) <= (said < SECOND ? MS : 50 * MS);

const isHeartbeat = ({ body }: Journey): boolean => body.type === "Heartbeat" || body.type === "AppendEntries";
const isAt = ({ at }: Named, time: number): boolean => (at ?? time) === time;

export function leadershipAt(occasion: Occasion): Leadership | undefined {
  const { record, at } = occasion;
  const win = record.wins.findLast((one) => one.at <= at);
  if (win === undefined) return undefined;
  const { who: leader, term, at: from } = win;
  const ends = [
    ...record.of(leader, "crash", "stop").map((fault) => fault.from),
    ...record.all("role-changed").flatMap((one) => (one.who === leader && one.from === "leader" ? one.at : [])),
  ];
  return { ...occasion, leader, term, from, endedAt: Math.min(...ends.filter((end) => from <= end && end <= at)) };
}

/** The campaign that a member had begun last at that time. Its real election after a pre-vote is part of it. */
export function campaignAt(record: FaultRecord, who: string, at: number): Noted<"election-started"> | undefined {
  return record
    .all("election-started")
    .findLast((one) => one.who === who && one.at <= at && one.why.rule !== "pre-votes-won");
}

/** From the departure of the last heartbeat that restarted the candidate's timer, until no more were due. */
function silenceOf({ record, leader, candidate, from, at, endedAt }: Leadership): Period {
  const heard = record
    .journeys(leader, candidate ?? "")
    .findLast((one) => isHeartbeat(one) && one.deliveredAt <= at && one.body.term >= (one.metTerm ?? 0));
  const boot = record.all("booted").findLast((one) => one.who === candidate && one.at <= at);
  return { from: Math.max(from - 1, heard?.at ?? 0, boot?.at ?? 0), to: Math.min(at, endedAt) };
}

function hasFate(record: FaultRecord, { lost, takes }: Journey, named: Named): boolean {
  if (named.kind === "latency") return 2 * takes >= record.timeout;
  return named.kind === "loss" ? lost === "loss" || lost === "dropped" : lost === named.kind;
}

const isTimeOfAny = ({ takes }: Named, journeys: readonly Journey[]): boolean =>
  journeys.some((one) => takes === undefined || isAbout(takes, one.takes));

/** The times in which the obstacle held up the heartbeats that the candidate missed. Empty if it did not. */
function heldUp(leadership: Leadership, named: Named): Period[] {
  const { record, leader, candidate } = leadership;
  const silence = silenceOf(leadership);
  const journeys = record.journeys(leader, candidate ?? "").filter((one) => one.at <= silence.to);
  if (named.kind === "pause" || named.kind === "disk") {
    const faults = record.of(leader, named.kind);
    const silent = faults.filter(
      ({ from, to }) =>
        Math.min(to, silence.to) > Math.max(from, silence.from) &&
        !journeys.some((one) => isHeartbeat(one) && from < one.at && one.at < to),
    );
    const cost = silent.reduce((sum, { from, to }) => sum + Math.min(to, silence.to) - Math.max(from, silence.from), 0);
    return cost >= record.heartbeat && faults.some(({ from }) => isAt(named, from)) ? silent : [];
  }
  const hit = journeys.filter((one) => hasFate(record, one, named));
  const missed = hit.filter((one) => isHeartbeat(one) && one.at > silence.from);
  const isRight =
    isTimeOfAny(named, missed) &&
    hit.some((one) => isAt(named, one.at)) &&
    (named.kind !== "cut" || namesCutOffVoters(leadership, named));
  return isRight ? missed.map(({ at }) => ({ from: at, to: at + record.heartbeat })) : [];
}

function namesCutOffVoters({ record, leader, candidate, at }: Leadership, { others }: Named): boolean {
  const voters = record.votersOf(candidate ?? leader, at).filter((id) => id !== leader);
  const deaf = voters.filter((id) => id === candidate || record.has(`${leader}>${id}`, at, "cut"));
  if (others === undefined) return true;
  return isSameSet(deaf, others.length === 0 ? voters : others) && new Set(others).size === others.length;
}

/** Whether each voter had this fault during the election timeout before the leader stepped down. */
function keptFromAnswering({ record, leader, endedAt }: Leadership, voters: readonly string[], named: Named): boolean {
  const since = endedAt - record.timeout;
  const { kind } = named;
  if (kind === "crash" || kind === "stop" || kind === "pause" || kind === "disk") {
    // The words call a member down however it has stopped.
    const kinds = kind === "crash" ? (["crash", "stop"] as const) : ([kind] as const);
    return voters.every((id) => record.of(id, ...kinds).some(({ from, to }) => from <= endedAt && to > since));
  }
  const hit = voters.map((id) =>
    [...record.journeys(leader, id), ...record.journeys(id, leader)].filter(
      (one) => one.at > since && one.at <= endedAt && hasFate(record, one, named),
    ),
  );
  return hit.every((journeys) => journeys.length > 0) && isTimeOfAny(named, hit.flat());
}

function hasSteppedDown(leadership: Leadership, named: Named): boolean {
  const { record, leader, endedAt } = leadership;
  const { voters = [], active = [] } =
    record.all("step-down").find((one) => one.who === leader && one.at === endedAt)?.why ?? {};
  const silent = voters.filter((id) => id !== leader && !active.includes(id));
  const { others = silent, because } = named;
  return (
    silent.length > 0 &&
    isAt(named, endedAt) &&
    isSameSet(others, silent) &&
    (because === undefined || keptFromAnswering(leadership, silent, because))
  );
}

/** A leader has no quorum as soon as its voters fail, although it steps down only later. */
function isStranded({ record, leader, at }: Leadership, named: Named): boolean {
  const voters = record.votersOf(leader, at);
  const isOut = (id: string, kind?: string): boolean =>
    ((kind === undefined || kind === "crash" || kind === "stop") && record.has(id, at, "crash", "stop")) ||
    ((kind ?? "pause") === "pause" && record.has(id, at, "pause")) ||
    ((kind ?? "cut") === "cut" && !record.isLinked(leader, id, at));
  // More voters may fail in the same instant, so those that are named need only be enough.
  const out = voters.filter((id) => id !== leader && isOut(id, named.because?.kind));
  const { others = out } = named;
  return 2 * new Set(others).size >= voters.length && isAt(named, at) && others.every((id) => out.includes(id));
}

function wasDeposed(leadership: Leadership, named: Named): boolean {
  const { record, leader, endedAt, from } = leadership;
  const [raiser = ""] = named.others ?? [];
  const seen = record.all("higher-term-seen").find((one) => one.who === leader && one.at === endedAt);
  const hasRaised = record
    .all("role-changed")
    .some((one) => one.who === raiser && one.role === "candidate" && one.term === seen?.message.term);
  if (!hasRaised || !isAt(named, endedAt)) return false;
  const because = named.kind === "return" ? { kind: "cut" } : named.because;
  if (because === undefined) return true;
  const { at = -1 } = campaignAt(record, raiser, endedAt) ?? {};
  const isBack = named.kind !== "return" || record.isLinked(leader, raiser, endedAt);
  return at >= from && isBack && heldUp({ ...leadership, candidate: raiser, at }, because).length > 0;
}

function hasEnded(leadership: Leadership, named: Named): boolean {
  const { record, leader, endedAt, from, at } = leadership;
  switch (named.kind) {
    case "crash":
    case "stop":
      return isAt(named, endedAt) && record.of(leader, named.kind).some((fault) => fault.from === endedAt);
    case "lost-quorum":
      return hasSteppedDown(leadership, named);
    case "higher-term":
    case "return":
      return wasDeposed(leadership, named);
    case "removed":
      return [
        ...record.all("conf-switched").filter(({ conf }) => conf.voters.every((id) => id !== leader)),
        ...record.all("retired"),
      ].some((one) => one.who === leader && from <= one.at && one.at <= at && isAt(named, one.at));
    default:
      return false;
  }
}

function leavesVacancy(leadership: Leadership, named: Named): boolean {
  const { record, leader, at } = leadership;
  if (named.kind === "pause")
    return record.of(leader, "pause").some((one) => isDuring(one, at) && isAt(named, one.from));
  if (named.kind === "cut")
    return named.others?.length === 0 && isAt(named, at) && namesCutOffVoters(leadership, named);
  return named.kind === "lost-quorum" && isStranded(leadership, named);
}

function unexplained({ from, to }: Period, explained: readonly Period[]): number {
  let [reached, sum] = [from, 0];
  for (const one of explained.toSorted((a, b) => a.from - b.from)) {
    sum += Math.max(0, one.from - reached);
    reached = Math.max(reached, one.to);
  }
  return sum + Math.max(0, to - reached);
}

/** Whether each obstacle is real, and together they explain the candidate's whole silence. */
export function areTrueObstacles(occasion: Occasion, obstacles: readonly Named[]): boolean {
  const leadership = leadershipAt(occasion);
  if (leadership === undefined) return false;
  const { record, candidate, leader } = leadership;
  if (candidate === null) return obstacles.every((one) => hasEnded(leadership, one) || leavesVacancy(leadership, one));
  const ends = obstacles.filter((one) => hasEnded(leadership, one));
  const held = obstacles.filter((one) => !ends.includes(one)).map((one) => heldUp(leadership, one));
  if (held.some((periods) => periods.length === 0) || obstacles.slice(0, -1).some((one) => ends.includes(one)))
    return false;
  // The leader missed no heartbeats, and a member that returns had missed them while the others had a leader.
  if (candidate === leader || ends[0]?.kind === "return") return true;
  // A silence ends when the leader is removed, which may be before it steps down.
  const silence = silenceOf(leadership);
  const to = ends[0]?.kind === "removed" ? silence.from : silence.to;
  // Between two heartbeats, the timer's jitter leaves a little time that no message stands for.
  return unexplained({ ...silence, to }, held.flat()) <= (UNEXPLAINED_MAX + 0.5) * record.heartbeat;
}

/** Whether, since the last win, a vote has come back after a whole election timeout, to a candidate that had moved on. */
export function hasLateVotes(occasion: Occasion): boolean {
  const { record, at } = occasion;
  const { term = 0 } = leadershipAt(occasion) ?? {};
  const changes = record.all("role-changed");
  return changes.some((own, i) => {
    if (own.role !== "candidate" || own.term <= term || own.at > at) return false;
    const { at: gaveUpAt = Infinity } = changes.slice(i + 1).find(({ who }) => who === own.who) ?? {};
    const earliest = Math.max(gaveUpAt, own.at + record.timeout);
    return [...record.terms.keys()].some((voter) =>
      record
        .journeys(voter, own.who)
        .some(
          ({ body, deliveredAt }) =>
            body.type === "RequestVoteReply" &&
            body.granted &&
            !body.pre &&
            body.term === own.term &&
            earliest <= deliveredAt &&
            deliveredAt <= at,
        ),
    );
  });
}
