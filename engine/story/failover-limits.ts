/** The size of the election experiment, and its statistics. The page imports this without the simulator. */
import type { Downtime } from "./story-data.ts";

export const TRIALS = 200;
export const DOWNTIME_MAX_MS = 3_000;

/** The trials' numbers, from the fastest election to those that elected no leader. */
export function ranked(downtimes: readonly Downtime[]): number[] {
  const timeOf = (trial: number): number => downtimes[trial] ?? DOWNTIME_MAX_MS + 1;
  return [...downtimes.keys()].sort((a, b) => timeOf(a) - timeOf(b));
}

export const medianTrial = (downtimes: readonly Downtime[]): number =>
  ranked(downtimes)[Math.floor((downtimes.length - 1) / 2)] ?? 0;
