/**
 * Indexes watchers by key, so that a change finds its watchers without a scan (etcd
 * server/storage/mvcc/watcher_group.go). Single keys are in a map, and ranges in an interval tree.
 */
import { type Bytes, FROM_KEY } from "../api/bytes.ts";
import type { MvccKeyRange } from "../mvcc/span.ts";

export class WatcherGroup<T extends MvccKeyRange> {
  readonly #byKey = new Map<Bytes, Set<T>>();
  readonly #spans = new Set<T>();
  /** The interval tree over `#spans`; null when it must be rebuilt. */
  #tree: IntervalTree<T> | null = null;

  add(watcher: T): void {
    if (watcher.rangeEnd !== "") {
      this.#spans.add(watcher);
      this.#tree = null;
      return;
    }
    const same = this.#byKey.get(watcher.key);
    if (same === undefined) this.#byKey.set(watcher.key, new Set([watcher]));
    else same.add(watcher);
  }

  delete(watcher: T): void {
    if (watcher.rangeEnd !== "") {
      if (this.#spans.delete(watcher)) this.#tree = null;
      return;
    }
    const same = this.#byKey.get(watcher.key);
    same?.delete(watcher);
    if (same?.size === 0) this.#byKey.delete(watcher.key);
  }

  /** Calls `found` for each watcher of a key, in no particular order. */
  each(key: Bytes, found: (watcher: T) => void): void {
    for (const watcher of this.#byKey.get(key) ?? []) found(watcher);
    if (this.#spans.size === 0) return;
    this.#tree ??= new IntervalTree([...this.#spans]);
    this.#tree.stab(key, found);
  }
}

/**
 * An interval tree stored as an array sorted by start key: the middle element is the root, and each root records the
 * largest end in its subtree. It is rebuilt after a change, which is cheap compared with the rest of a watch.
 */
class IntervalTree<T extends MvccKeyRange> {
  readonly #items: readonly T[];
  /** The largest range end in each subtree; null means unbounded. */
  readonly #maxEnds: (Bytes | null)[];

  constructor(items: readonly T[]) {
    this.#items = items.toSorted((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
    this.#maxEnds = Array.from(items, () => "");
    this.#computeMaxEnds(0, items.length);
  }

  /** Calls `found` for each range that contains the key. */
  stab(key: Bytes, found: (item: T) => void): void {
    this.#stab(0, this.#items.length, key, found);
  }

  #computeMaxEnds(from: number, to: number): Bytes | null {
    if (from === to) return "";
    const root = (from + to) >>> 1;
    const { rangeEnd } = this.#items[root] as T;
    const own = rangeEnd === FROM_KEY ? null : rangeEnd;
    const furthest = laterEnd(own, laterEnd(this.#computeMaxEnds(from, root), this.#computeMaxEnds(root + 1, to)));
    this.#maxEnds[root] = furthest;
    return furthest;
  }

  #stab(from: number, to: number, key: Bytes, found: (item: T) => void): void {
    if (from === to) return;
    const root = (from + to) >>> 1;
    const furthest = this.#maxEnds[root] as Bytes | null;
    if (furthest !== null && furthest <= key) return;
    this.#stab(from, root, key, found);
    const item = this.#items[root] as T;
    // The right subtree's ranges start even later.
    if (item.key > key) return;
    if (item.rangeEnd === FROM_KEY || key < item.rangeEnd) found(item);
    this.#stab(root + 1, to, key, found);
  }
}

function laterEnd(a: Bytes | null, b: Bytes | null): Bytes | null {
  if (a === null || b === null) return null;
  return a > b ? a : b;
}
