/** Lays out the store's columns: key names, a window of revisions, the next revision, and the leases. */
import type { KeyChange } from "../../../engine/index.ts";

/** In pixels, at a 16 px root font. The last revision's column is wide, because it must fit a value by itself. */
const WIDE = { name: 156, column: 46, last: 146, next: 62, lease: 176 };
const NARROW = { name: 0, column: 46, last: 84, next: 54, lease: 122 };
const NARROW_BELOW = 700;
const COLUMN_MAX = 96;
/** A new store is at revision 1, so this is the revision of the first change. */
const FIRST_CHANGE = 2;

export interface RevisionAxis {
  readonly first: number;
  readonly last: number;
  readonly hasEarlier: boolean;
  /** Key names stand above their bars. */
  readonly isNarrow: boolean;
  readonly scale: number;
  /** The widths of the name column, of all revisions, and of the "next" column, in pixels. */
  readonly name: number;
  readonly width: number;
  readonly next: number;
  /** The left edge of a revision's column, clamped to the axis. */
  readonly xOf: (revision: number) => number;
}

/** @param last the newest revision to show */
export function revisionAxis(last: number, available: number, scale: number): RevisionAxis {
  const isNarrow = available < NARROW_BELOW * scale;
  const sizes = isNarrow ? NARROW : WIDE;
  const width = Math.max(1, available - (sizes.name + sizes.next + sizes.lease) * scale);
  const room = Math.max(0, width - sizes.last * scale);
  const count = Math.max(0, Math.min(last - FIRST_CHANGE, Math.floor(room / (sizes.column * scale))));
  const column = Math.min(COLUMN_MAX * scale, room / Math.max(1, count));
  const first = last - count;
  return {
    first,
    last,
    hasEarlier: first > FIRST_CHANGE,
    isNarrow,
    scale,
    name: sizes.name * scale,
    width,
    next: sizes.next * scale,
    xOf: (revision) => (revision > last ? width : Math.max(0, revision - first) * column),
  };
}

export function revisionsOn({ first, last }: RevisionAxis): number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** A change, from its revision to the key's next change. */
export interface ChangeSpan {
  readonly change: KeyChange;
  readonly left: number;
  readonly width: number;
  readonly isCurrent: boolean;
  /** The change happened before the axis starts. */
  readonly isClipped: boolean;
}

export function changeSpans(changes: readonly KeyChange[], { first, last, xOf }: RevisionAxis): ChangeSpan[] {
  return changes.flatMap((change, i) => {
    const until = changes[i + 1]?.revision ?? Number.POSITIVE_INFINITY;
    if (change.revision > last || until <= first || until === change.revision) return [];
    const left = xOf(change.revision);
    const isCurrent = i === changes.length - 1;
    return [{ change, left, width: xOf(until) - left, isCurrent, isClipped: change.revision < first }];
  });
}
