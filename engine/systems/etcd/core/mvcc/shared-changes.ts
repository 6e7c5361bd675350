/**
 * Lets the members in one thread store one object for the same put. Each member still computes its own change, and gets
 * another member's only if all fields are equal, so a member that diverges keeps its own.
 */
import { SPLICE_MIN } from "../../../../base/spliced-bytes.ts";
import type { MvccChange } from "./history.ts";

/** As large as one batch of entries, so that the last member to apply an entry still finds its change. */
const recent = Array.from({ length: 512 }, (): MvccChange | null => null);

/** Large pairs are not cached, because that would keep them alive and save little. */
export function isSmall({ kv }: MvccChange): boolean {
  return kv.key.length + kv.value.length < SPLICE_MIN;
}

export function sharedChange(change: MvccChange): MvccChange {
  if (!isSmall(change)) return change;
  const slot = (change.main + change.sub) % recent.length;
  const known = recent[slot];
  if (known && isSame(known, change)) return known;
  recent[slot] = change;
  return change;
}

function isSame(a: MvccChange, b: MvccChange): boolean {
  return (
    a.main === b.main &&
    a.sub === b.sub &&
    a.tombstone === b.tombstone &&
    a.kv.key === b.kv.key &&
    a.kv.createRevision === b.kv.createRevision &&
    a.kv.modRevision === b.kv.modRevision &&
    a.kv.version === b.kv.version &&
    a.kv.value === b.kv.value &&
    a.kv.lease === b.kv.lease
  );
}
