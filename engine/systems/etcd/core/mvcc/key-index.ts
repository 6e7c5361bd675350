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

/** A key's changes, oldest first. Most keys have only one, which is stored without an array to save memory. */
type KeyChanges = MvccChange | MvccChange[];

/** The package is CommonJS: Node imports the whole exports object, whereas bundlers import the default export. */
const BTree = (SortedBTree as typeof SortedBTree & { readonly default?: typeof SortedBTree }).default ?? SortedBTree;

/** Compares byte strings in byte order. */
const inOrder = (a: Bytes, b: Bytes): number => (a < b ? -1 : a > b ? 1 : 0);

export const newKeyTree = <Value>() => new BTree<Bytes, Value>(undefined, inOrder);

export class KeyIndex {
  readonly #keys = newKeyTree<KeyChanges>();

  /** The number of indexed keys, including deleted keys that have not been compacted. */
  get size(): number {
    return this.#keys.size;
  }

  add(change: MvccChange): void {
    const { key } = change.kv;
    const known = this.#keys.get(key);
    if (Array.isArray(known)) known.push(change);
    else this.#keys.set(key, known === undefined ? change : [known, change]);
  }

  /** The live change of a key as of a main revision; null when there is none. */
  get(key: Bytes, at: number): MvccChange | null {
    const changes = this.#keys.get(key);
    return changes === undefined ? null : liveAt(changes, at);
  }

  /** Calls `found` for each key in the range that is live at a main revision, in key order. */
  each(span: MvccKeyRange, at: number, found: (change: MvccChange) => void): void {
    const { key, rangeEnd } = span;
    if (rangeEnd === "") {
      const one = this.get(key, at);
      if (one !== null) found(one);
      return;
    }
    const visit = (_key: Bytes, changes: KeyChanges): void => {
      const change = liveAt(changes, at);
      if (change !== null) found(change);
    };
    if (rangeEnd === FROM_KEY) {
      const last = this.#keys.maxKey();
      if (last !== undefined) this.#keys.forRange(key, last, true, visit);
    } else if (key < rangeEnd) {
      this.#keys.forRange(key, rangeEnd, false, visit);
    }
  }

  /** The changes that a later one of the same key has replaced as of a main revision, and whether any key is live. */
  supersededAt(at: number): { readonly superseded: ReadonlySet<MvccChange>; readonly someLive: boolean } {
    const superseded = new Set<MvccChange>();
    let someLive = false;
    this.#keys.forEachPair((_key, changes) => {
      someLive ||= liveAt(changes, at) !== null;
      if (Array.isArray(changes))
        for (let i = countUpTo(changes, at) - 2; i >= 0; i -= 1) superseded.add(changes[i] as MvccChange);
    });
    return { superseded, someLive };
  }

  /**
   * Drops the changes that no read at revision `at` or later needs.
   *
   * @param keepTombstoneAt whether to keep a tombstone at exactly `at`, as etcd does since 3.5.16
   * @returns the dropped changes
   */
  compact(at: number, keepTombstoneAt: boolean): ReadonlySet<MvccChange> {
    const dropped = new Set<MvccChange>();
    const shortened: (readonly [Bytes, MvccChange[]])[] = [];
    this.#keys.forEachPair((key, known) => {
      const changes = Array.isArray(known) ? known : [known];
      const first = firstKept(changes, at, keepTombstoneAt);
      for (let i = 0; i < first; i += 1) dropped.add(changes[i] as MvccChange);
      if (first > 0) shortened.push([key, changes.slice(first)]);
    });
    for (const [key, changes] of shortened) {
      if (changes.length === 0) this.#keys.delete(key);
      else this.#keys.set(key, changes);
    }
    return dropped;
  }

  clear(): void {
    this.#keys.clear();
  }
}

function liveAt(changes: KeyChanges, at: number): MvccChange | null {
  const change = Array.isArray(changes) ? changes[countUpTo(changes, at) - 1] : changes;
  return change === undefined || change.main > at || change.tombstone ? null : change;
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
