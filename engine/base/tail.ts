/**
 * A 1-based list that can drop its prefix, like a compacted log.
 *
 * A checkpoint shares the array and stores its length, so truncating checkpointed items copies first. Dropping a prefix
 * only moves an index, and the array is trimmed once half of it is unused, which keeps operations amortized O(1).
 */
export interface TailState<T> {
  /** Shared with the live list. Only the first `length` items belong to the checkpoint. */
  readonly items: readonly T[];
  readonly length: number;
  readonly offset: number;
  readonly start: number;
}

export class Tail<T> {
  #items: T[] = [];
  /** The index of the array's first element. */
  #offset: number;
  /** The first index that has not been dropped. */
  #start: number;
  /** Length of the array prefix that checkpoints share. */
  #shared = 0;

  constructor(start: number) {
    this.#offset = start;
    this.#start = start;
  }

  get start(): number {
    return this.#start;
  }

  /** The last index, or `start - 1` if the list is empty. */
  get last(): number {
    return this.#offset + this.#items.length - 1;
  }

  at(index: number): T | undefined {
    return index < this.#start ? undefined : this.#items[index - this.#offset];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  /** A new array of the items from index `from` on. */
  from(from: number): T[] {
    return this.#items.slice(Math.max(from, this.#start) - this.#offset);
  }

  /** Truncates the list from index `from` on. */
  cut(from: number): void {
    const keep = Math.max(0, from - this.#offset);
    if (keep >= this.#items.length) return;
    if (keep >= this.#shared) this.#items.length = keep;
    else {
      this.#items = this.#items.slice(0, keep);
      this.#shared = 0;
    }
  }

  /** Drops all items up to and including `index`. */
  forget(index: number): void {
    if (index < this.#start) return;
    this.#start = index + 1;
    const dead = this.#start - this.#offset;
    if (dead >= this.#items.length) return this.restart(this.#start);
    if (dead * 2 < this.#items.length) return;
    this.#items = this.#items.slice(dead);
    this.#offset = this.#start;
    this.#shared = 0;
  }

  /** Empties the list. The next item gets index `start`. */
  restart(start: number): void {
    this.#items = [];
    this.#shared = 0;
    this.#offset = start;
    this.#start = start;
  }

  state(): TailState<T> {
    this.#shared = this.#items.length;
    return { items: this.#items, length: this.#items.length, offset: this.#offset, start: this.#start };
  }

  static from<T>({ items, length, offset, start }: TailState<T>): Tail<T> {
    const tail = new Tail<T>(offset);
    tail.#items = items.slice(0, length);
    tail.#start = start;
    return tail;
  }
}
