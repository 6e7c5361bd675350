/** Integer microseconds. Instants count from the start of the run, spans are differences of instants. */
export type Micros = number;

export const MS: Micros = 1_000;
export const SECOND: Micros = 1_000_000;
export const HOUR: Micros = 3_600_000_000;

/** Chances and drifts are counted in millionths. */
export const MILLION = 1_000_000;

export function inMicros(seconds: number): Micros {
  return Math.round(seconds * SECOND);
}
