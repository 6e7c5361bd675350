/** Branches of a run: command logs that share a prefix. */
import { isEqual } from "../base/share.ts";
import type { Micros } from "../base/units.ts";
import type { Recorded } from "../bus/command.ts";
import { comparePositions, type RunPosition } from "./position.ts";

export const BRANCH_NAME_MAX = 60;

/** A complete command log and how far it has run: `n` events, up to time `at`. */
export interface Branch {
  readonly name?: string | undefined;
  readonly commands: readonly Recorded[];
  readonly n: number;
  readonly at: Micros;
}

export interface Branches {
  /** The name of the current branch. */
  readonly name?: string | undefined;
  /** The other branches, in the order in which they were left. Links store them under this field name. */
  readonly futures?: readonly Branch[] | undefined;
}

/** The last position that two command logs share, or null if they are identical. */
export function divergenceOf(one: readonly Recorded[], other: readonly Recorded[]): RunPosition | null {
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

/** The position after `n` events and the commands recorded up to then. */
export function positionOf({ commands, n, at }: Branch): RunPosition {
  const ahead = commands.findIndex((recorded) => recorded.n > n || recorded.at > at);
  return { n, at, commands: ahead < 0 ? commands.length : ahead };
}
