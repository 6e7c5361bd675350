/** An incident is a series of faults and stalls of the servers, with what it has cost. It is derived from the account. */
import { type Micros, SECOND } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { Account } from "./account.ts";
import { COSTS_KEPT, type EndedWrite, type LeaderChange, type Stall } from "./cost.ts";
import { causeAt, type ElectionCause, type Obstacle, type ObstacleKind } from "./election-cause.ts";
import { covers, type Interval, type SpanKind } from "./spans.ts";

const HOLDER_FAULTS = ["down", "paused", "isolated"] as const;
export type HolderFault = (typeof HOLDER_FAULTS)[number];

export interface LockOutcome {
  /** `assigned`: the servers kept it for a client that no longer used it. */
  readonly is: "kept" | "assigned" | "lost";
  readonly client: ProcessId;
  /** When it was lost. A new leader restarts the leases, so that may be long after the stall. */
  readonly at?: Micros;
  /** The client's own fault when it lost the lock. */
  readonly fault?: HolderFault;
}

export interface Incident extends Interval {
  readonly stalls: readonly Stall[];
  /** Their total length so far. */
  readonly stalledFor: Micros;
  /** The writes that have failed, and how many of those were applied all the same. */
  readonly failed: number;
  readonly applied: number;
  /** Whether a write that a stall held up has succeeded. Without one, the absence of failures says nothing. */
  readonly hasDelayedWrite: boolean;
  /** How long the slowest successful write took. 0 if there was none. */
  readonly slowestWrite: Micros;
  readonly leaderChanges: readonly LeaderChange[];
  /** That of the last leader's campaign. */
  readonly cause: ElectionCause | undefined;
  /** Null unless the last stall's holder has lost the lock, or one client has had it through all the stalls. */
  readonly lock: LockOutcome | null;
  /** A live run has dropped some of its items, so the counts are lower bounds. */
  readonly isPartial: boolean;
}

/** Faults and stalls with less than this between them are one incident. */
export const INCIDENT_PAUSE: Micros = 8 * SECOND;

const FAULT_SPANS: ReadonlySet<SpanKind> = new Set(["down", "paused", "cut"]);

/** The times in which a server, or a link between two servers, had a fault. */
export function faultIntervals(account: Account): Interval[] {
  const { slowLinks, diskWaits } = account.cost;
  return [
    ...outages(account),
    ...slowLinks.filter(({ link }) => areServers(account, link?.from, link?.to)),
    ...diskWaits,
  ];
}

const areServers = ({ servers }: Account, ...ends: (ProcessId | undefined)[]): boolean =>
  ends.every((id) => id === undefined || servers.includes(id));

const outages = (account: Account): Interval[] =>
  account.spans.filter(({ kind, process, other }) => FAULT_SPANS.has(kind) && areServers(account, process, other));

/**
 * Whether the cause of the election that ended a stall accounts for all of that stall. It does not if a further fault
 * came during the stall, or if another cause had deposed the leader.
 */
export function explainsStall(account: Account, cause: ElectionCause, { from, to }: Interval): boolean {
  if (cause.is !== "silence") return true;
  const isDuring = (at: Micros): boolean => from < at && at < (to ?? Infinity);
  const isNamed = (at: Micros): boolean => cause.obstacles.some((obstacle) => obstacle.at === at);
  const [first] = account.cost.causes.find(({ at, obstacles }) => at >= from && obstacles.length > 0)?.obstacles ?? [];
  const kindsIn = ({ kind, because }: Obstacle): ObstacleKind[] => (because ? [kind, because.kind] : [kind]);
  const isShared = (kind: ObstacleKind): boolean => cause.obstacles.flatMap(kindsIn).includes(kind);
  // A higher term only passes on another member's campaign, so it is no rival cause.
  return (
    outages(account).every((outage) => !isDuring(outage.from) || isNamed(outage.from)) &&
    (first === undefined || first.kind === "higher-term" || kindsIn(first).some(isShared))
  );
}

/** The latest incident, as it stands at that time. Null if there has been none. */
export function incidentAt(account: Account, at: Micros): Incident | null {
  const span = lastSeries([...faultIntervals(account), ...account.cost.stalls], at);
  return span && incidentIn(account, span, at);
}

/** Whether the write's fate says something about the servers. Outside a stall, one that reached no member had a wrong address. */
export function isCounted({ member, isRefused, askedAt }: EndedWrite, stalls: readonly Interval[]): boolean {
  return !isRefused && (member !== null || stalls.some((stall) => covers(stall, askedAt)));
}

/** What a span of time has cost, as it stands at that time. */
export function incidentIn(account: Account, span: Interval, at: Micros): Incident {
  const { cost } = account;
  const isWithin = (time: Micros): boolean => span.from <= time && time <= Math.min(at, span.to ?? at);
  const stalls = cost.stalls.filter(({ from }) => isWithin(from));
  const ended = cost.writes.filter((write) => span.from <= write.at && write.at <= at && isCounted(write, cost.stalls));
  const failed = ended.filter(({ fate, askedAt }) => fate !== "succeeded" && askedAt <= (span.to ?? at));
  const succeeded = ended.filter(({ fate, askedAt }) => fate === "succeeded" && isWithin(askedAt));
  const leaderChanges = cost.leaderChanges.filter((change) => isWithin(change.at));
  const winner = leaderChanges.at(-1);
  return {
    ...span,
    stalls,
    stalledFor: stalls.reduce((sum, { from, to }) => sum + Math.min(at, to ?? at) - from, 0),
    failed: failed.length,
    applied: failed.filter(({ fate }) => fate === "failed-but-applied").length,
    hasDelayedWrite: ended.some((write) =>
      stalls.some(({ from, to }) => write.askedAt < (to ?? at) && from < write.at),
    ),
    slowestWrite: succeeded.reduce((most, write) => Math.max(most, write.at - write.askedAt), 0),
    leaderChanges,
    cause: winner && causeAt(cost.causes, winner.at, winner.process),
    lock: lockOutcome(account, stalls, span.to ?? at, at),
    isPartial: Math.max(failed.length, stalls.length, leaderChanges.length) >= COSTS_KEPT - 1,
  };
}

function lastSeries(intervals: readonly Interval[], at: Micros): Interval | null {
  let [from, reached] = [0, -Infinity];
  for (const one of intervals.filter((each) => each.from <= at).sort((a, b) => a.from - b.from)) {
    if (one.from - reached >= INCIDENT_PAUSE) ({ from } = one);
    reached = Math.max(reached, one.to ?? Infinity);
  }
  return reached < 0 ? null : { from, to: reached > at ? null : reached };
}

/** @param endsAt the end of the incident so far */
export function lockOutcome(
  { subject, holds, spans, isHolderUnknown }: Account,
  stalls: readonly Interval[],
  endsAt: Micros,
  at: Micros,
): LockOutcome | null {
  const [first, last] = [stalls[0], stalls.at(-1)];
  if (subject !== "lock" || isHolderUnknown || first === undefined || last === undefined) return null;
  const hold = holds.findLast((one) => !one.isLease && covers(one, last.from));
  if (hold?.client == null) return null;
  const { client, to, ending } = hold;
  const was = (kind: SpanKind, ...times: Micros[]): boolean =>
    spans.some((span) => span.kind === kind && span.process === client && times.every((one) => covers(span, one)));
  // The last instant of the stall, because the commit that ends it may be that of an unlock.
  const end = Math.min(at, (last.to ?? Infinity) - 1);
  const hasOutlasted = was("holder", last.from, end);
  // A holder that has outlasted the stall may yet lose the lock, if it still uses it while a fault remains.
  const isLost =
    to !== null && ending !== "released" && (hasOutlasted ? to <= endsAt && was("holder", to - 1) : to <= at);
  if (isLost) {
    const fault = HOLDER_FAULTS.find((kind) => was(kind, to - 1));
    return { is: "lost", client, at: to, ...(fault && { fault }) };
  }
  return covers(hold, first.from) && covers(hold, end) ? { is: hasOutlasted ? "kept" : "assigned", client } : null;
}
