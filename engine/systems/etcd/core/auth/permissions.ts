/** Checks whether a key range lies within the union of a user's permissions (etcd range_perm_cache.go). */
import { type Bytes, FROM_KEY } from "../api/bytes.ts";
import type { Permission } from "../api/messages.ts";
import type { MvccKeyRange } from "../mvcc/span.ts";

/** A half-open interval. A null `to` means no upper bound. */
interface Interval {
  readonly from: Bytes;
  readonly to: Bytes | null;
}

/** A single key becomes the interval that ends at the next possible key. */
export function intervalOf({ key, rangeEnd }: MvccKeyRange): Interval {
  if (rangeEnd === "") return { from: key, to: `${key}\0` };
  return { from: key, to: rangeEnd === FROM_KEY ? null : rangeEnd };
}

export function allows(permissions: readonly Permission[], type: "READ" | "WRITE", span: MvccKeyRange): boolean {
  const granted = permissions
    .filter(({ permType }) => permType === type || permType === "READWRITE")
    .map(intervalOf)
    .sort((a, b) => (a.from < b.from ? -1 : a.from > b.from ? 1 : 0));
  const wanted = intervalOf(span);
  let covered = wanted.from;
  for (const { from, to } of granted) {
    // A permission that ends before the requested range grants nothing, even if that range is empty.
    if (to !== null && to <= wanted.from) continue;
    if (from > covered) return false;
    if (to === null) return true;
    if (to > covered) covered = to;
    if (wanted.to !== null && covered >= wanted.to) return true;
  }
  return false;
}

/** Whether the key is non-empty and sorts before the range end, if there is one. */
export function isValidRange({ key, rangeEnd }: MvccKeyRange): boolean {
  return key !== "" && (rangeEnd === "" || rangeEnd === FROM_KEY || key < rangeEnd);
}
