/** Virtual seconds a wall second; `max`: as fast as it goes; `deserved`: slow where something is decided, else fast. */
export type Speed = 0.001 | 0.01 | 0.0333 | 0.1 | 1 | 10 | "max" | "deserved";

/** As the control offers them. */
export const SPEEDS = [0.001, 0.01, 0.0333, 0.1, 1, 10, "max", "deserved"] as const satisfies readonly Speed[];

/** Faster than anybody can follow: the members then run in one thread, which takes a fraction of the time and memory. */
export function isQuick(speed: Speed): boolean {
  return speed === "max" || speed === 10;
}

export const DEFAULT_SPEED: Speed = 0.1;
