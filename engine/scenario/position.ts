// Positions in a run, and their order.

import type { Micros } from "../base/units.ts";

/** A position in a run: after `n` events and `commands` commands, at virtual time `at`. */
export interface Position {
  readonly n: number;
  readonly at: Micros;
  readonly commands: number;
}

export const NO_LIMIT = Number.POSITIVE_INFINITY;

export function comparePositions(a: Position, b: Position): number {
  return a.n - b.n || a.commands - b.commands || a.at - b.at;
}

export function isOnTheWay({ n, at, commands }: Position, target: Position): boolean {
  return n <= target.n && at <= target.at && commands <= target.commands;
}
