/** The size and conditions of the election experiment, and its statistics. The page imports this without the simulator. */
import type { Downtime, Downtimes } from "./story.ts";

export const TRIALS = 200;
export const DOWNTIME_MAX_MS = 3_000;
/** A LAN, in microseconds. */
export const FAILOVER_LATENCY = { latencyMin: 100, latencyMax: 200 };
/**
 * The paper states no fsync time, so this one is fitted to its median of 287 ms at timeouts of 150 to 155 ms. The
 * paper's broadcast time of 15 ms is too long for one fsync, because its implementation made several for each append.
 */
export const FAILOVER_FSYNC = { fsyncMin: 3_000, fsyncMax: 4_000 };
export const NO_DOWNTIMES: Downtimes = { paper: [], etcd: [] };

/** The trials' numbers, from the fastest election to those that elected no leader. */
export function ranked(downtimes: readonly Downtime[]): number[] {
  const timeOf = (trial: number): number => downtimes[trial] ?? DOWNTIME_MAX_MS + 1;
  return [...downtimes.keys()].sort((a, b) => timeOf(a) - timeOf(b));
}

export const medianTrial = (downtimes: readonly Downtime[]): number =>
  ranked(downtimes)[Math.floor((downtimes.length - 1) / 2)] ?? 0;
