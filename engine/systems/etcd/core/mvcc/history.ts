/**
 * The history of all key changes in revision order, like the key bucket of etcd's backend.
 *
 * A revision is a pair: `main` counts write transactions, and `sub` the changes within one. Records are only appended,
 * so a checkpoint shares the array and stores its length. Compaction creates a new array.
 */
import { type AppendOnly, appendOnly } from "../../../../base/append-only.ts";
import type { KeyValue } from "../api/messages.ts";

export interface Revision {
  readonly main: number;
  readonly sub: number;
}

/** One change: a put with its resulting key-value pair, or a tombstone (a deletion), which has only the key. */
export interface MvccChange extends Revision {
  readonly tombstone: boolean;
  readonly kv: KeyValue;
}

export class RevisionHistory {
  #changes: MvccChange[] = [];

  get length(): number {
    return this.#changes.length;
  }

  get all(): readonly MvccChange[] {
    return this.#changes;
  }

  append(change: MvccChange): void {
    this.#changes.push(change);
  }

  /** The index of the first change with a main revision of at least `main`. */
  firstAt(main: number): number {
    let low = 0;
    let high = this.#changes.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#changes[middle] as MvccChange).main < main) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Replaces the entire history. */
  replace(changes: MvccChange[]): void {
    this.#changes = changes;
  }

  /** Shares the array. Later appends are safe, because a checkpoint reads only up to its recorded length. */
  checkpoint(): AppendOnly<MvccChange> {
    return appendOnly(this.#changes);
  }
}
