/** A cluster's own timers, as etcd's `--heartbeat-interval` and `--election-timeout` set them. */

export interface FreeTimers {
  readonly heartbeatMs: number;
  /** The shortest timeout. As in etcd, it is rounded down to whole heartbeats, and each member draws up to twice that. */
  readonly electionMs: number;
}

/** etcd's limits (Validate in embed/config.go). */
const ELECTION_MS_MAX = 50_000;
const HEARTBEATS_MIN = 5;

export interface TimerOutOfRange {
  readonly field: keyof FreeTimers;
  readonly min: number;
  readonly max: number;
  readonly given: number;
}

export function timerOutOfRange({ heartbeatMs, electionMs }: FreeTimers): TimerOutOfRange | undefined {
  const ranges = [
    { field: "heartbeatMs", given: heartbeatMs, min: 1, max: ELECTION_MS_MAX / HEARTBEATS_MIN },
    { field: "electionMs", given: electionMs, min: HEARTBEATS_MIN * heartbeatMs, max: ELECTION_MS_MAX },
  ] as const;
  return ranges.find(({ given, min, max }) => !Number.isInteger(given) || given < min || given > max);
}

/** @param names what the user calls each field */
export function timersProblem(timers: FreeTimers, names?: Readonly<Record<keyof FreeTimers, string>>): string | null {
  const bad = timerOutOfRange(timers);
  if (bad === undefined) return null;
  const reason = bad.field === "electionMs" ? ` (${HEARTBEATS_MIN} heartbeat intervals)` : "";
  return `${names?.[bad.field] ?? bad.field} is ${bad.given}, and must be a whole number of milliseconds from ${bad.min}${reason} to ${bad.max}`;
}
