/** The create revision of every key. A lock's queue is all keys under its prefix, with or without a lease, at any depth. */
import type { Bytes } from "../core/api/bytes.ts";
import type { MvccChange } from "../core/mvcc/history.ts";
import { newKeyTree } from "../core/mvcc/key-index.ts";

export type CreationsState = ReturnType<typeof newKeyTree<number>>;

export class Creations {
  readonly #keys: CreationsState;

  constructor(state?: CreationsState) {
    this.#keys = state?.clone() ?? newKeyTree();
  }

  /** @returns the create revision that the key had before */
  apply({ kv: { key, createRevision }, main, tombstone }: MvccChange): number | undefined {
    const before = this.#keys.get(key);
    if (tombstone) this.#keys.delete(key);
    else if (before === undefined) this.#keys.set(key, createRevision || main);
    return before;
  }

  clear(): void {
    this.#keys.clear();
  }

  /** A key under the prefix that is older than this revision, and that `counts`. */
  olderThan(revision: number, prefix: Bytes, counts: (key: Bytes) => boolean): Bytes | undefined {
    for (const [key, created] of this.#keys.entries(prefix)) {
      if (!key.startsWith(prefix)) break;
      if (created < revision && counts(key)) return key;
    }
    return undefined;
  }

  /** The trees share their nodes until one changes. */
  state(): CreationsState {
    return this.#keys.clone();
  }
}
