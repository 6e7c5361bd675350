/** Derives the keyspace at a revision from each key's changes. */
import type { EtcdView, KeyChange, KeyView } from "../../../../../engine/index.ts";

/** The change that a read at `revision` would see; null when there is none, or it was a delete. */
export function changeAt({ changes }: KeyView, revision: number): KeyChange | null {
  const last = changes.findLast((change) => change.revision <= revision);
  return last === undefined || last.type === "delete" ? null : last;
}

/** Sorted by bytes, like a range response. */
export function keysInOrder({ keys }: EtcdView): readonly KeyView[] {
  return [...keys.values()].toSorted((a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0));
}

/** The number of live keys. The view itself keeps only those that changed last. */
export function keyCount({ members }: EtcdView): number {
  return [...members.values()].sort((a, b) => b.revision - a.revision)[0]?.keys ?? 0;
}
