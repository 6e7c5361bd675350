// Positions in a run, and their order.

import type { Micros } from "../base/units.ts";

/** A position in a run: after `n` events and `commands` commands, at virtual time `at`. */
export interface RunPosition {
  readonly n: number;
  readonly at: Micros;
  readonly commands: number;
}

export const NO_LIMIT = Number.POSITIVE_INFINITY;

export function comparePositions(a: RunPosition, b: RunPosition): number {
  return a.n - b.n || a.commands - b.commands || a.at - b.at;
}

export function isAtOrBefore({ n, at, commands }: RunPosition, target: RunPosition): boolean {
  return n <= target.n && at <= target.at && commands <= target.commands;
}
