/** Integer microseconds: either a time since the start of the run, or a duration. */
export type Micros = number;

export const MS: Micros = 1_000;
export const SECOND: Micros = 1_000_000;
export const HOUR: Micros = 3_600_000_000;
export const WEEK: Micros = 604_800_000_000;

/** Probabilities and clock drift are in millionths. */
export const MILLION = 1_000_000;

export function inMicros(seconds: number): Micros {
  return Math.round(seconds * SECOND);
}
