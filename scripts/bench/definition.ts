/** What defines a benchmark: how it is measured, what it is compared with, and its budget. */
import type { Measurement } from "./benchmark.ts";
import type { Build, Log } from "./build.ts";

/** The commit that the budgets of times and rates refer to, unless they refer to a peer. */
export const BASELINE = "bf6303c";

/** A limit on our value divided by the peer's or the baseline's. */
export interface RatioBudget {
  readonly to: "peer" | "baseline";
  readonly limit: number;
  /** Takes the place of `BASELINE`, for something that did not exist there. */
  readonly commit?: string;
}

export const timesBaseline = (limit: number): RatioBudget => ({ to: "baseline", limit });
export const timesCommit = (commit: string, limit: number): RatioBudget => ({ to: "baseline", limit, commit });
export const timesPeer = (limit: number): RatioBudget => ({ to: "peer", limit });

/** The budgets of a time and of a rate that must not regress. A tenth is allowed for noise. */
export const SAME_TIME = timesBaseline(1.1);
export const SAME_RATE = timesBaseline(0.9);

export interface Trial {
  readonly build: Build;
  /** From 0. */
  readonly round: number;
  readonly log: Log;
}

export type Measure = (trial: Trial) => Promise<Measurement>;

/** Another implementation under the same workload. */
export interface PeerImplementation {
  readonly name: string;
  /** What each side does, and what differs. */
  readonly method: readonly string[];
  /** Finds or builds the peer. Returns the reason if it is not available. */
  readonly prepare: (log: Log) => Measure | string;
}

export interface Benchmark {
  readonly name: string;
  readonly unit: string;
  readonly better: "lower" | "higher";
  /** A number is an absolute limit, for values that do not depend on the machine's speed. Null if there is none. */
  readonly budget: number | RatioBudget | null;
  /** The time or rate that users should get. It depends on the machine, so it is reported apart from the budget. */
  readonly target?: number;
  /** Whether `--against` runs it by default. */
  readonly headline?: boolean;
  /**
   * An earlier commit can run this benchmark if it has a benchmark of the given name. Default: the same name. Null if
   * only the working tree can run it.
   */
  readonly requires?: string | null;
  readonly peer?: PeerImplementation;
  readonly measure: Measure;
}

/** Lets several benchmarks report from one experiment, which then runs once per build and round. */
export function shared<T>(experiment: (trial: Trial) => Promise<T>): (trial: Trial) => Promise<T> {
  const results = new Map<string, Promise<T>>();
  return (trial) => {
    const key = `${trial.round} ${trial.build.root}`;
    const result = results.get(key) ?? experiment(trial);
    results.set(key, result);
    return result;
  };
}
