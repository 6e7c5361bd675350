/** Derives the keyspace at a revision from each key's changes. */
import type { EtcdView, KeyChange, KeyView } from "../../../../engine/index.ts";

/** The change that a read at `revision` would see; null when there is none, or it was a delete. */
export function changeAt({ changes }: KeyView, revision: number): KeyChange | null {
  const last = changes.findLast((change) => change.revision <= revision);
  return last === undefined || last.type === "delete" ? null : last;
}

/** Sorted by bytes, like a range response. */
export function keysInOrder({ keys }: EtcdView): readonly KeyView[] {
  return [...keys.values()].toSorted((a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0));
}
