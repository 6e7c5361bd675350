/** Where the figures of an axis stand. */
import { range, tickStep } from "d3-array";

/** The least of 1, 2, 5, 10, 20 … that is no less than `least`. d3 gives the nearest, with which figures may collide. */
export function roundUp(least: number): number {
  const nearest = tickStep(0, Math.max(1, least), 1);
  return nearest >= least ? nearest : tickStep(0, 2 * nearest, 1);
}

/** Round, whole numbers of [from, to], at least `apart` from each other. */
export function ticksApart(from: number, to: number, apart: number): readonly number[] {
  const step = roundUp(apart);
  return range(Math.ceil(from / step) * step, Math.floor(to) + 1, step);
}
