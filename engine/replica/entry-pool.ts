/**
 * Deduplicates log entries in checkpoints that come from workers. Each worker sends its own copy of every entry, and a
 * run keeps dozens of checkpoints.
 */
import { sameBytes } from "../base/bytes.ts";
import type { LogEntry, LogIndex } from "../raft/types.ts";
import type { ReplicaCheckpoint } from "./replica.ts";

/** Number of compacted entries that may accumulate before the pool is pruned. */
const STALE_MAX = 4_096;

export class EntryPool {
  #pool = new Map<LogIndex, LogEntry>();
  #lookedThrough: LogIndex = 0;
  /** Number of items already pooled in each append-only list. */
  readonly #done = new WeakMap<readonly LogEntry[], number>();

  /** Replaces each entry in these checkpoints, in place, with its pooled equal. */
  share(checkpoints: readonly unknown[]): void {
    let lowest = Number.POSITIVE_INFINITY;
    for (const checkpoint of checkpoints) {
      const { peer } = checkpoint as Partial<ReplicaCheckpoint>;
      if (peer === undefined) continue; // a client has no log
      const { entries, offset } = peer.log;
      const list = entries.appendOnly as LogEntry[];
      for (let i = this.#done.get(list) ?? 0; i < list.length; i += 1) list[i] = this.#pooled(list[i] as LogEntry);
      this.#done.set(list, list.length);
      lowest = Math.min(lowest, offset);
    }
    if (lowest < this.#lookedThrough + STALE_MAX || lowest === Number.POSITIVE_INFINITY) return;
    this.#lookedThrough = lowest;
    this.#pool = new Map([...this.#pool].filter(([index]) => index >= lowest));
  }

  /** Compares contents too, because entries with the same index and term can differ when a Raft rule is disabled. */
  #pooled(entry: LogEntry): LogEntry {
    const known = this.#pool.get(entry.index);
    if (known !== undefined && isSame(known, entry)) return known;
    this.#pool.set(entry.index, entry);
    return entry;
  }
}

function isSame(a: LogEntry, b: LogEntry): boolean {
  return a.term === b.term && a.type === b.type && sameBytes(a.data, b.data);
}
