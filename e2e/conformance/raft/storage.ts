/**
 * A node's log in an interaction test. Like go.etcd.io/raft's MemoryStorage, it starts with a dummy entry that holds
 * the index and term of the last compacted entry.
 */
import { NO_CONF } from "../../../engine/raft/configuration.ts";
import type { EntryId, HardState, LogEntry, LogIndex, Snapshot } from "../../../engine/raft/types.ts";
import { TranscriptError } from "./transcript.ts";

/** A command failed. The message becomes part of its output. */
export class CommandError extends Error {
  override readonly name = "CommandError";
}

export const EMPTY_SNAPSHOT: Snapshot = { last: { term: 0, index: 0 }, conf: NO_CONF, data: new Uint8Array(0) };

export class MemoryStorage {
  hardState: HardState = { term: 0, vote: null, commit: 0 };
  snapshot: Snapshot = EMPTY_SNAPSHOT;
  #dummy: EntryId = { term: 0, index: 0 };
  #entries: readonly LogEntry[] = [];

  get entries(): readonly LogEntry[] {
    return this.#entries;
  }

  get firstIndex(): LogIndex {
    return this.#dummy.index + 1;
  }

  get lastIndex(): LogIndex {
    return this.#dummy.index + this.#entries.length;
  }

  /** Skips compacted entries, and overwrites the log from the first new entry on. */
  append(entries: readonly LogEntry[]): void {
    const fresh = entries.filter((entry) => entry.index > this.#dummy.index);
    const first = fresh[0];
    if (first === undefined) return;
    if (first.index > this.lastIndex + 1)
      throw new TranscriptError(`the storage misses entries between ${this.lastIndex} and ${first.index}`);
    this.#entries = [...this.#entries.slice(0, first.index - this.firstIndex), ...fresh];
  }

  applySnapshot(snapshot: Snapshot): void {
    const { index } = this.snapshot.last;
    if (index !== 0 && index >= snapshot.last.index)
      throw new CommandError("requested index is older than the existing snapshot");
    this.snapshot = snapshot;
    this.#dummy = snapshot.last;
    this.#entries = [];
  }

  compact(index: LogIndex): void {
    if (index <= this.#dummy.index) throw new CommandError("requested index is unavailable due to compaction");
    const entry = this.#entries[index - this.firstIndex];
    if (entry === undefined)
      throw new TranscriptError(`can't compact at ${index}: the last entry is ${this.lastIndex}`);
    this.#entries = this.#entries.slice(index - this.#dummy.index);
    this.#dummy = { term: entry.term, index };
  }
}
