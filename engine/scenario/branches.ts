/** Futures of one run: records that begin alike. */
import { isEqual } from "../base/share.ts";
import type { Micros } from "../base/units.ts";
import type { Recorded } from "../sim/command.ts";
import { comparePositions, type Position } from "./position.ts";

export const BRANCH_NAME_MAX = 60;

/** A whole record, and how far it has gone: `n` events, with the clock at `at`. */
export interface Branch {
  readonly name?: string | undefined;
  readonly commands: readonly Recorded[];
  readonly n: number;
  readonly at: Micros;
}

export interface Branches {
  /** Of the one that is shown. */
  readonly name?: string | undefined;
  /** The others, in the order in which they were left. */
  readonly futures?: readonly Branch[] | undefined;
}

/** The last moment that two records have in common; null when they are the same. */
export function divergenceOf(one: readonly Recorded[], other: readonly Recorded[]): Position | null {
  let commands = 0;
  while (isSame(one[commands], other[commands])) commands += 1;
  const next = [one[commands], other[commands]].flatMap((first) =>
    first ? { n: first.n, at: first.at, commands } : [],
  );
  return next.toSorted(comparePositions)[0] ?? null;
}

function isSame(a: Recorded | undefined, b: Recorded | undefined): boolean {
  return a !== undefined && a.n === b?.n && a.at === b.at && isEqual(a.command, b.command);
}

/** After `n` events and the commands up to there. */
export function positionOf({ commands, n, at }: Branch): Position {
  const ahead = commands.findIndex((recorded) => recorded.n > n || recorded.at > at);
  return { n, at, commands: ahead < 0 ? commands.length : ahead };
}
