/** Summarises a benchmark's rounds and checks its budget. `--json` prints these results. */
import { type Measurement, median, rounded } from "./benchmark.ts";
import { BASELINE, type Benchmark, type RatioBudget } from "./definition.ts";

export interface Summary {
  /** The median. */
  readonly value: number;
  readonly min: number;
  readonly max: number;
}

/** The other side of a comparison: its measurements, or the reason that there are none. */
export interface OtherSide {
  readonly name: string;
  readonly samples: readonly Measurement[] | string;
}

export type Comparison =
  | { readonly name: string; readonly skipped: string }
  | (Summary & {
      readonly name: string;
      readonly note: string;
      /** Our value divided by theirs, round by round. Null if one of theirs is 0. */
      readonly ratio: Summary | null;
    });

export interface BenchmarkResult extends Summary {
  readonly name: string;
  readonly unit: string;
  readonly better: Benchmark["better"];
  /** The absolute budget. */
  readonly budget: number | null;
  readonly ratioBudget: RatioBudget | null;
  /** True without a budget. Null if the ratio that the budget limits was not measured. */
  readonly ok: boolean | null;
  readonly target: number | null;
  readonly targetMet: boolean | null;
  readonly rounds: number;
  /** The conditions of the last round. */
  readonly note: string;
  readonly peer: Comparison | null;
  readonly against: Comparison | null;
}

export function resultOf(
  { name, unit, better, budget, target }: Benchmark,
  ours: readonly Measurement[],
  others: { readonly peer?: OtherSide; readonly against?: OtherSide } = {},
): BenchmarkResult {
  const summary = summarise(ours.map(({ value }) => value));
  const within = (value: number, limit: number): boolean => (better === "lower" ? value <= limit : value >= limit);
  const peer = others.peer === undefined ? null : compare(ours, others.peer);
  const against = others.against === undefined ? null : compare(ours, others.against);
  const meetsRatio = ({ to, limit, commit = BASELINE }: RatioBudget): boolean | null => {
    const other = to === "peer" ? peer : against?.name.startsWith(commit.slice(0, 7)) ? against : null;
    return other === null || "skipped" in other || other.ratio === null ? null : within(other.ratio.value, limit);
  };
  const isAbsolute = typeof budget === "number";
  return {
    name,
    ...summary,
    unit,
    budget: isAbsolute ? budget : null,
    better,
    ok: budget === null || (isAbsolute ? within(summary.value, budget) : meetsRatio(budget)),
    ratioBudget: isAbsolute ? null : budget,
    target: target ?? null,
    targetMet: target === undefined ? null : within(summary.value, target),
    rounds: ours.length,
    note: ours.at(-1)?.note ?? "",
    peer,
    against,
  };
}

/** Divides within each round before taking the median, because the machine's speed drifts between rounds. */
function compare(ours: readonly Measurement[], { name, samples }: OtherSide): Comparison {
  if (typeof samples === "string") return { name, skipped: samples };
  const ratios = ours.map(({ value }, round) => value / (samples[round]?.value ?? Number.NaN));
  return {
    name,
    ...summarise(samples.map(({ value }) => value)),
    note: samples.at(-1)?.note ?? "",
    ratio: ratios.every((ratio) => Number.isFinite(ratio)) ? summarise(ratios) : null,
  };
}

function summarise(values: readonly number[]): Summary {
  return { value: rounded(median(values)), min: rounded(Math.min(...values)), max: rounded(Math.max(...values)) };
}
