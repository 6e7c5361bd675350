/** Chooses the window of revisions that fits the store's width. */
import { FIRST_CHANGE } from "../../stage/store/axis.ts";
import type { RevisionAxis } from "../../stage/store/model.ts";

/** Column widths in rem, for a store at least `from` wide. The last revision's column must fit a value by itself. */
const LAYOUTS = [
  { from: 43.75, name: 9.75, current: 9.125, next: 3.875, side: 11 },
  { from: 32, name: 9.25, current: 5.25, next: 3.5, side: 8.25 },
];
const NARROW = { name: 0, current: 5.25, next: 3.375, side: 7.625 };
const COLUMN = { min: 2.875, max: 6 };

/**
 * @param last the newest revision to show
 * @param available the store's width in rem
 */
export function revisionAxis(last: number, available: number): RevisionAxis {
  const { name, current, next, side } = LAYOUTS.find(({ from }) => available >= from) ?? NARROW;
  const width = Math.max(1, available - name - next - side);
  const room = Math.max(0, width - current);
  const count = Math.max(0, Math.min(last - FIRST_CHANGE, Math.floor(room / COLUMN.min)));
  const column = Math.min(COLUMN.max, room / Math.max(1, count)) / width;
  const widths = { name: `${name}rem`, next: `${next}rem`, side: `${side}rem` };
  return { first: last - count, last, column, widths, isNarrow: name === 0 };
}
