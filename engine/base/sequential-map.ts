/**
 * A map for short-lived items with increasing integer ids, such as messages in flight or pending requests.
 *
 * It avoids `Map` for memory reasons. When a `Map` grows or fills with deleted keys, V8 allocates a new table and links
 * the old one to it. Once an old table reaches the old generation, the whole chain and its contents survive until the
 * next full collection. This class reuses two arrays instead.
 */
/** Number of empty slots that are always tolerated before compaction. */
const EMPTY_MAX = 32;

export class SequentialMap<T> {
  /** Ascending. */
  readonly #ids: number[] = [];
  /** Undefined for a removed item. */
  readonly #items: (T | undefined)[] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** @param id must be larger than every id in the map */
  add(id: number, item: T): void {
    this.#ids.push(id);
    this.#items.push(item);
    this.#size += 1;
  }

  get(id: number): T | undefined {
    const at = this.#find(id);
    return at < 0 ? undefined : this.#items[at];
  }

  /** @param id must be in the map */
  replace(id: number, item: T): void {
    this.#items[this.#find(id)] = item;
  }

  /** Removes and returns an item, or returns undefined if it is absent. */
  take(id: number): T | undefined {
    const at = this.#find(id);
    if (at < 0) return undefined;
    const item = this.#items[at];
    if (item === undefined) return undefined;
    this.#items[at] = undefined;
    this.#size -= 1;
    if (this.#items.length > 2 * this.#size + EMPTY_MAX) this.#compact();
    return item;
  }

  /** A new array of all items, in id order. */
  values(): T[] {
    return this.#items.filter((item) => item !== undefined);
  }

  /** Binary search. Returns the position of `id`, or -1. */
  #find(id: number): number {
    const ids = this.#ids;
    let low = 0;
    let high = ids.length - 1;
    while (low <= high) {
      const middle = (low + high) >> 1;
      const found = ids[middle] as number;
      if (found === id) return middle;
      if (found < id) low = middle + 1;
      else high = middle - 1;
    }
    return -1;
  }

  #compact(): void {
    const ids = this.#ids;
    const items = this.#items;
    let to = 0;
    for (let from = 0; from < items.length; from += 1) {
      const item = items[from];
      if (item === undefined) continue;
      ids[to] = ids[from] as number;
      items[to] = item;
      to += 1;
    }
    while (items.length > to) {
      items.pop();
      ids.pop();
    }
  }
}
