/** Places revisions and changes on the axis. Positions are percentages, so that drawing needs no measurement. */
import type { Change, RevisionAxis, StoreModel } from "./model.ts";

/** A new store is at revision 1, so this is the revision of the first change. */
export const FIRST_CHANGE = 2;

export function revisionsOn({ first, last }: RevisionAxis): number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** The position of the columns from revision `from` up to, but not including, `until`. It is clamped to the axis. */
export function extent({ first, last, column }: RevisionAxis, from: number, until = from + 1) {
  const x = (revision: number): number => (revision > last ? 100 : 100 * column * Math.max(0, revision - first));
  return { left: `${x(from)}%`, width: `${x(until) - x(from)}%` };
}

/** Each visible change, from its revision to the key's next change. Compaction keeps the value that was then current. */
export function changeSpans(
  changes: readonly Change[],
  { axis, revision, compactRevision }: Pick<StoreModel, "axis" | "revision" | "compactRevision">,
) {
  return changes.flatMap((change, i) => {
    const until = changes[i + 1]?.revision ?? revision + 1;
    const from = Math.max(change.revision, axis.first);
    if (from > axis.last || until <= Math.max(from, compactRevision)) return [];
    const isCurrent = i === changes.length - 1;
    return [{ change, style: extent(axis, from, until), isCurrent, isClipped: change.revision < from }];
  });
}
