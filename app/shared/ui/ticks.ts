import { range, tickStep } from "d3-array";

/** The smallest of 1, 2, 5, 10, 20… that is at least `least`. d3 rounds to the nearest, so labels could collide. */
export function roundUp(least: number): number {
  const nearest = tickStep(0, Math.max(1, least), 1);
  return nearest >= least ? nearest : tickStep(0, 2 * nearest, 1);
}

/** Round integers in [from, to], at least `apart` from each other. */
export function ticksApart(from: number, to: number, apart: number): readonly number[] {
  const step = roundUp(apart);
  return range(Math.ceil(from / step) * step, Math.floor(to) + 1, step);
}
