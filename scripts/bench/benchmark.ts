/** The result of one measurement, and shared timing and statistics helpers. */

/** A measured value, with a note on the conditions under which it was measured. */
export interface Measurement {
  readonly value: number;
  readonly note: string;
}

/** Rounds to four significant digits, because measurements are not repeatable beyond that. */
export function rounded(value: number): number {
  return Number(value.toPrecision(4));
}

/** @returns a function that gives the milliseconds elapsed since this call */
export function stopwatch(): () => number {
  const from = performance.now();
  return () => performance.now() - from;
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/**
 * Interpolates linearly between the two nearest values.
 *
 * @param fraction from 0 to 1
 */
export function quantile(values: readonly number[], fraction: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (sorted.length - 1) * fraction;
  const below = sorted[Math.floor(at)] ?? Number.NaN;
  const above = sorted[Math.ceil(at)] ?? Number.NaN;
  return below + (above - below) * (at - Math.floor(at));
}

/** Describes the spread of the values, which shows how noisy the machine was. */
export function spread(values: readonly number[], digits = 0): string {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  return `${values.length} runs, ${low.toFixed(digits)} to ${high.toFixed(digits)}`;
}
