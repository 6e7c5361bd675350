/** The two figures by which an incident on Lockstep is compared with one on a real etcd. */

export interface Figures {
  /** The steady writer's longest time without a successful write, in seconds. */
  readonly gap: number;
  readonly failed: number;
}

/** A write's end, in seconds. */
export interface WriteEnd {
  readonly at: number;
  readonly hasFailed: boolean;
}

export type Range = readonly [least: number, most: number];
export type Ranges = Readonly<Record<keyof Figures, Range>>;

/** @param ends in order of time */
export function figuresOf(ends: readonly WriteEnd[], from: number, to: number): Figures {
  const within = ends.filter(({ at }) => at > from && at <= to);
  const times = [from, ...within.flatMap(({ at, hasFailed }) => (hasFailed ? [] : at)), to];
  return {
    gap: Math.max(...times.slice(1).map((at, i) => at - (times[i] as number))),
    failed: within.filter(({ hasFailed }) => hasFailed).length,
  };
}

export function rangesOf(runs: readonly Figures[]): Ranges {
  const range = (values: number[]): Range => [Math.min(...values), Math.max(...values)];
  return { gap: range(runs.map(({ gap }) => gap)), failed: range(runs.map(({ failed }) => failed)) };
}

/** The names of the real figures that are further from our range than a fifth, or than 0.2 s for a gap. */
export function misfitsOf(real: Figures, ours: Ranges): (keyof Figures)[] {
  const fits = (value: number, [least, most]: Range, slack: number): boolean =>
    value >= least - Math.max(slack, least / 5) && value <= most + Math.max(slack, most / 5);
  return [
    ...(fits(real.gap, ours.gap, 0.2) ? [] : (["gap"] as const)),
    ...(fits(real.failed, ours.failed, 0) ? [] : (["failed"] as const)),
  ];
}

/** Such as "1.2–1.8 s; 56–61". */
export function rangesText({ gap, failed }: Ranges): string {
  const text = (range: Range, digits: number): string =>
    [...new Set(range.map((value) => value.toFixed(digits)))].join("–");
  return `${text(gap, 1)} s; ${text(failed, 0)}`;
}
