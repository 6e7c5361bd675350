/** Simulated seconds per wall second. `max` is as fast as possible, and `auto` slows down for notable events. */
export type Speed = 0.001 | 0.01 | 0.0333 | 0.1 | 1 | 10 | "max" | "auto";

/** In the order of the speed menu. */
export const SPEEDS = [0.001, 0.01, 0.0333, 0.1, 1, 10, "max", "auto"] as const satisfies readonly Speed[];

/** At these speeds all members run in one thread, which takes a fraction of the time and memory. */
export function isFastSpeed(speed: Speed): boolean {
  return speed === "max" || speed === 10;
}

export const DEFAULT_SPEED: Speed = 0.1;
