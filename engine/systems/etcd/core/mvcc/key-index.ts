/**
 * The key index: keys in order, each with its generations of changes (etcd mvcc/index.go, key_index.go).
 *
 * A generation starts when a key is created and ends with its tombstone. Compaction drops the changes that no read at
 * or after the compacted revision can see.
 */
import SortedBTree from "sorted-btree";
import { type Bytes, FROM_KEY } from "../api/bytes.ts";
import type { MvccChange } from "./history.ts";
import type { MvccKeyRange } from "./span.ts";

/** A key's changes, oldest first. */
export interface KeyEntry {
  readonly key: Bytes;
  changes: MvccChange[];
}

/** The package is CommonJS: Node imports the whole exports object, whereas bundlers import the default export. */
const BTree = (SortedBTree as typeof SortedBTree & { readonly default?: typeof SortedBTree }).default ?? SortedBTree;

/** Compares byte strings in byte order. */
const inOrder = (a: Bytes, b: Bytes): number => (a < b ? -1 : a > b ? 1 : 0);

export class KeyIndex {
  readonly #byKey = new Map<Bytes, KeyEntry>();
  readonly #ordered = new BTree<Bytes, KeyEntry>(undefined, inOrder);

  /** The number of indexed keys, including deleted keys that have not been compacted. */
  get size(): number {
    return this.#byKey.size;
  }

  add(change: MvccChange): void {
    const { key } = change.kv;
    const known = this.#byKey.get(key);
    if (known !== undefined) {
      known.changes.push(change);
      return;
    }
    const entry = { key, changes: [change] };
    this.#byKey.set(key, entry);
    this.#ordered.set(key, entry);
  }

  /** The live change of a key as of a main revision; null when there is none. */
  get(key: Bytes, at: number): MvccChange | null {
    const entry = this.#byKey.get(key);
    return entry === undefined ? null : liveAt(entry, at);
  }

  /** Calls `found` for each key in the range that is live at a main revision, in key order. */
  each(span: MvccKeyRange, at: number, found: (change: MvccChange) => void): void {
    const { key, rangeEnd } = span;
    if (rangeEnd === "") {
      const one = this.get(key, at);
      if (one !== null) found(one);
      return;
    }
    const visit = (_key: Bytes, entry: KeyEntry): void => {
      const change = liveAt(entry, at);
      if (change !== null) found(change);
    };
    if (rangeEnd === FROM_KEY) {
      const last = this.#ordered.maxKey();
      if (last !== undefined) this.#ordered.forRange(key, last, true, visit);
    } else if (key < rangeEnd) {
      this.#ordered.forRange(key, rangeEnd, false, visit);
    }
  }

  /**
   * Drops the changes that no read at revision `at` or later needs.
   *
   * @param keepTombstoneAt whether to keep a tombstone at exactly `at`, as etcd does since 3.5.16
   * @returns the retained changes up to `at`
   */
  compact(at: number, keepTombstoneAt: boolean): ReadonlySet<MvccChange> {
    const kept = new Set<MvccChange>();
    const gone: Bytes[] = [];
    for (const entry of this.#byKey.values()) {
      const first = firstKept(entry.changes, at, keepTombstoneAt);
      if (first > 0) entry.changes = entry.changes.slice(first);
      if (entry.changes.length === 0) gone.push(entry.key);
      for (const change of entry.changes) {
        if (change.main > at) break;
        kept.add(change);
      }
    }
    for (const key of gone) {
      this.#byKey.delete(key);
      this.#ordered.delete(key);
    }
    return kept;
  }

  clear(): void {
    this.#byKey.clear();
    this.#ordered.clear();
  }
}

function liveAt({ changes }: KeyEntry, at: number): MvccChange | null {
  const change = changes[countUpTo(changes, at) - 1];
  return change === undefined || change.tombstone ? null : change;
}

/** Counts the changes with a main revision of at most `at`. Usually that is all of them, so this is checked first. */
function countUpTo(changes: readonly MvccChange[], at: number): number {
  let high = changes.length;
  if (high === 0 || (changes[high - 1] as MvccChange).main <= at) return high;
  let low = 0;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((changes[middle] as MvccChange).main > at) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * The index of the first change that survives compaction. The newest change up to `at` is kept, unless it is a
 * tombstone; a tombstone is kept only if it is at exactly `at` and `keepTombstoneAt` is set.
 */
function firstKept(changes: readonly MvccChange[], at: number, keepTombstoneAt: boolean): number {
  const upTo = countUpTo(changes, at);
  const newest = changes[upTo - 1];
  if (newest === undefined) return 0;
  if (keepTombstoneAt && newest.main === at) {
    // If one transaction deleted and recreated the key, keep everything from the tombstone on.
    for (let i = countUpTo(changes, at - 1); i < upTo; i += 1) if ((changes[i] as MvccChange).tombstone) return i;
  }
  return newest.tombstone ? upTo : upTo - 1;
}
