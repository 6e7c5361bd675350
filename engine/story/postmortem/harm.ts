/** Finds what has gone wrong in a span of a run: for the writes, and for the lock. */
import type { Micros } from "../../base/units.ts";
import { type Account, leaderAt } from "../../trace/account.ts";
import type { EndedWrite } from "../../trace/cost.ts";
import { type Incident, incidentIn } from "../../trace/incident.ts";
import type { Hold, Overlap, ResourceWrite } from "../../trace/lab-view.ts";
import { BELIEFS, covers, type Interval, type Span, type SpanKind } from "../../trace/spans.ts";
import type { TimeSpan } from "../replay.ts";
import type { Fault } from "./faults.ts";
import { electionTimeoutOf, type Subject } from "./subject.ts";

export interface Harm {
  /** An ensemble has no stalls here, because Raft only stands in for its protocol. */
  readonly incident: Incident;
  /** The stalls, or where a system has none to measure, the times without a leader or primary. */
  readonly outages: readonly Interval[];
  readonly failures: readonly EndedWrite[];
  /** The holds that the servers took from their clients. */
  readonly losses: readonly (Hold & { readonly to: Micros })[];
  readonly overlaps: readonly Overlap[];
  /** The times in which clients waited for a lock that nobody used. */
  readonly idle: readonly Interval[];
  /** The times in which a client wrongly believed that it held the lock. */
  readonly beliefs: readonly Span[];
  /** The writes that the lock's resource accepted although they lose an update, and those that fencing refused. */
  readonly stale: readonly ResourceWrite[];
  readonly refused: readonly ResourceWrite[];
  readonly brokenAt: Micros | undefined;
}

/** Everything from the first of these faults up to `to`. An interval that lasts beyond that is open. */
export function harmOf(subject: Subject, faults: readonly Fault[], to: Micros): Harm {
  const { account, broken } = subject;
  const from = faults[0]?.at ?? to;
  const isWithin = (at: Micros): boolean => from <= at && at <= to;
  const begun = <Item extends Interval>(items: readonly Item[]): Item[] =>
    items.filter((item) => isWithin(item.from)).map((item) => ((item.to ?? 0) > to ? { ...item, to: null } : item));
  // A stall can begin with the entries that were waiting when the fault came.
  const stalls = account.cost.stalls.map((stall) => (covers(stall, from) ? { ...stall, from } : stall));
  const measured = account.isEnsemble ? [] : begun(stalls);
  // A service that never renews its lease loses it without any fault.
  const isLoss = (hold: Hold): hold is Hold & { to: Micros } =>
    hold.to !== null &&
    isWithin(hold.to) &&
    hold.to > hold.from &&
    (hold.ending ?? "released") !== "released" &&
    (!hold.isLease || faults.some(({ process }) => process === hold.client));
  const written = account.writes.filter(({ at }) => isWithin(at));
  return {
    incident: incidentIn({ ...account, cost: { ...account.cost, stalls: measured } }, { from, to }, to),
    outages: begun(subject.servers.hasRaft ? stalls : vacancies(account, faults)),
    failures: account.cost.writes.filter(({ fate, at }) => fate !== "succeeded" && isWithin(at)),
    losses: account.holds.filter(isLoss),
    overlaps: begun(account.overlaps),
    idle: idleTimes(subject, { from, to }),
    beliefs: account.isHolderUnknown ? [] : begun(account.spans.filter(({ kind }) => kind === "stale-holder")),
    stale: written.filter(({ fate }) => fate === "stale"),
    refused: written.filter(({ fate }) => fate === "refused"),
    brokenAt: broken && isWithin(broken.at) ? broken.at : undefined,
  };
}

/** The times from a fault that leaves no running primary until there is one again. */
function vacancies(account: Account, faults: readonly Fault[]): Interval[] {
  const changes = account.spans.flatMap(({ from, to }) => [from, to ?? from]).sort((a, b) => a - b);
  const isLed = (at: Micros): boolean => leaderAt(account, at) !== undefined;
  return [...new Set(faults.map(({ at }) => at))]
    .filter((at) => isLed(at - 1) && !isLed(at))
    .map((from) => ({ from, to: changes.find((at) => at > from && isLed(at)) ?? null }));
}

/** In election timeouts. An ordinary handover takes less, also where the next client polls. */
const IDLE_MIN = 1.5;

function idleTimes(subject: Subject, { from, to }: TimeSpan): Interval[] {
  const { spans, subject: goal } = subject.account;
  const timesOf = (...kinds: SpanKind[]): TimeSpan[] =>
    united(
      closedAt(
        to,
        spans.filter((span) => kinds.includes(span.kind) && span.from <= to),
      ),
    );
  const [used, wanted] = [timesOf(...BELIEFS), timesOf("waiting")];
  return (goal === "lock" ? used : [])
    .map((use, i) => ({ from: use.to, to: used[i + 1]?.from ?? null }))
    .filter((gap) => gap.from >= from && (gap.to ?? to) - gap.from > IDLE_MIN * electionTimeoutOf(subject))
    .filter((gap) =>
      wanted.some(
        (wait) =>
          wait.from <= gap.from + electionTimeoutOf(subject) && wait.to >= (gap.to ?? to) - electionTimeoutOf(subject),
      ),
    );
}

/** The intervals in order of time, with those that are at most `gap` apart joined. */
export function united(spans: readonly TimeSpan[], gap: Micros = 0): TimeSpan[] {
  const all: TimeSpan[] = [];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    const last = all.at(-1);
    if (last === undefined || from - last.to > gap) all.push({ from, to });
    else all[all.length - 1] = { from: last.from, to: Math.max(last.to, to) };
  }
  return all;
}

export const wasHeldUp = ({ askedAt, at }: EndedWrite, outages: readonly Interval[]): boolean =>
  outages.some(({ from, to }) => askedAt < (to ?? Infinity) && from < at);

export const closedAt = (end: Micros, intervals: readonly Interval[]): TimeSpan[] =>
  intervals.map(({ from, to }) => ({ from, to: to ?? end }));

export const totalOf = (spans: readonly TimeSpan[]): Micros =>
  united(spans).reduce((sum, { from, to }) => sum + to - from, 0);
