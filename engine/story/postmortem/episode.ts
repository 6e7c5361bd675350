/** Chooses the part of a run that a postmortem is about: the worst harm, and the faults around it. */
import { present } from "../../base/assert.ts";
import { type Micros, MS } from "../../base/units.ts";
import type { Account } from "../../trace/account.ts";
import type { TimeSpan } from "../replay.ts";
import { type Fault, faultsOf, type Happening, repairsOf } from "./faults.ts";
import { closedAt, type Harm, harmOf, united, wasHeldUp } from "./harm.ts";
import { electionTimeoutOf, type Subject } from "./subject.ts";

/** The span includes some healthy time at both ends, if the run has that. */
export interface Episode extends TimeSpan {
  /** The fault from which time counts. */
  readonly fault: Fault;
  readonly faults: readonly Fault[];
  readonly repairs: readonly Happening[];
  readonly harm: Harm;
}

/** In election timeouts. A calm that is longer than this and two TTLs ends an episode. */
const CALM = 30;
/** In election timeouts. By then and after one TTL, a fault has had its effect. */
const SETTLING = 6;
/** The healthy time at each end, as a part of the episode. */
const MARGIN = 0.12;

export const ttlOf = ({ spec }: Subject): Micros => spec.config.lab?.params.ttl ?? 0;

/** A fault of a client alone puts neither the leader nor the other clients' writes at risk. */
export const hitsServers = (faults: readonly Fault[], { servers }: Account): boolean =>
  faults.some(({ process }) => process === null || servers.includes(process));

/** A failure that goes on would have recurred in this time. */
export const quietTimeOf = (subject: Subject): Micros => 2 * electionTimeoutOf(subject);

export const writesSettleIn = (subject: Subject): Micros => SETTLING * electionTimeoutOf(subject);

export const settlingTimeOf = (subject: Subject): Micros => writesSettleIn(subject) + ttlOf(subject);

/** All the faults of the subject's span, which an author has chosen. Null if it has none. */
export function wholeEpisode(subject: Subject): Episode | null {
  const { from, to } = subject;
  const faults = faultsOf(subject);
  if (faults.length === 0) return null;
  const harm = harmOf(subject, faults, to);
  const worst = worstMoment(harm, to);
  const before = faults.filter(({ at }) => worst !== undefined && at <= worst);
  // A later fault of the servers only delays the moment at which a faulty holder is replaced.
  const own = before.findLast(({ process }) => process === harm.overlaps[0]?.first);
  const last = present(own ?? before.at(-1) ?? faults[0], "a fault");
  const fault = faults.find(({ at }) => at === last.at) ?? last;
  return { from, to, fault, faults, harm, repairs: repairsOf(subject, faults).filter(({ at }) => at <= to) };
}

/** The series of faults that has done the most harm, or else the last one. Null if the run has no fault. */
export function mainEpisode(subject: Subject): Episode | null {
  const whole = wholeEpisode(subject);
  if (whole === null) return null;
  const timeout = electionTimeoutOf(subject);
  const series = united(activityIn(whole, subject), CALM * timeout + 2 * ttlOf(subject));
  const isHarmless = worstMoment(whole.harm, subject.to) === undefined;
  const { from, to } = present(
    series.findLast((one) => isHarmless || one.from <= whole.fault.at),
    "the fault's series",
  );
  // Only a calm that is shown can prove that the last fault did no more harm.
  const settled = (whole.faults.findLast(({ at }) => at <= to)?.at ?? to) + settlingTimeOf(subject);
  const margin = Math.ceil(MARGIN * (Math.min(subject.to, Math.max(to, settled)) - from));
  const end = Math.min(subject.to, Math.max(to + margin, to + quietTimeOf(subject), settled) + MS);
  return wholeEpisode({ ...subject, from: Math.max(subject.from, from - margin), to: MS * Math.floor(end / MS) });
}

/** Two holders are worse than any stall, and a stall is worse than a failed write or a lost lock. */
function worstMoment(
  { brokenAt, overlaps, stale, outages, failures, losses, idle }: Harm,
  end: Micros,
): Micros | undefined {
  const [longest] = closedAt(end, outages).sort((a, b) => b.to - b.from - (a.to - a.from));
  return (
    brokenAt ?? overlaps[0]?.from ?? stale[0]?.at ?? longest?.from ?? failures[0]?.at ?? losses[0]?.to ?? idle[0]?.from
  );
}

function activityIn({ faults, repairs, harm, to }: Episode, { account }: Subject): TimeSpan[] {
  const { outages, overlaps, beliefs, idle, failures, losses, stale, refused, incident, brokenAt } = harm;
  const grants = losses.flatMap((loss) => account.holds.find(({ from }) => from >= loss.to)?.from ?? []);
  const delayed = account.cost.writes.filter((write) => write.at <= to && wasHeldUp(write, outages));
  const instants = [
    ...[...faults, ...repairs, ...failures, ...delayed, ...stale, ...refused, ...incident.leaderChanges].map(
      ({ at }) => at,
    ),
    ...losses.map((loss) => loss.to),
    ...grants.filter((at) => at <= to),
    ...(brokenAt === undefined ? [] : [brokenAt]),
  ];
  return [
    ...instants.map((at) => ({ from: at, to: at })),
    ...closedAt(to, [...outages, ...overlaps, ...beliefs, ...idle]),
  ];
}
