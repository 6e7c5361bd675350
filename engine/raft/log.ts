/**
 * A peer's in-memory log, with its stable, commit and applied indexes (§5.3; etcd raftLog and unstable).
 *
 * ```
 *   before │ first … applied … applying … commit … unstableFrom … inProgressTo … last
 *  compacted│        done      handed out   agreed   not known       not handed
 *           │                  to apply              durable         to the disk yet
 * ```
 *
 * The indexes advance independently: `unstableFrom` when a write is reported durable, `inProgressTo` when a write is
 * passed to storage, and `commit` when the leader commits. With asynchronous storage `commit` may be unstable.
 *
 * Entries are kept in one append-only array. A checkpoint shares it and stores its length, so truncating checkpointed
 * entries copies first. Compaction only moves an index, and the array is trimmed once half of it is unused, so the
 * amortized cost of an operation does not grow with the log.
 */
import { appendOnly, copyOf } from "../base/append-only.ts";
import { pushAll } from "../base/lists.ts";
import { type Emit, RaftPanic } from "./events.ts";
import { entriesBytes, entryBytes } from "./size.ts";
import type { EntryId, LogEntry, LogIndex, Snapshot, Term } from "./types.ts";

export const ZERO: EntryId = { term: 0, index: 0 };
export const NO_ENTRIES: readonly LogEntry[] = [];

/** Negative when `a` is older: the last term counts first, then the length (§5.4.1). */
export function compareEntryId(a: EntryId, b: EntryId): number {
  return a.term !== b.term ? a.term - b.term : a.index - b.index;
}

export class RaftLog {
  emit: Emit | null = null;
  readonly maxApplyingBytes: number;

  /** The backing array and the index of its first element. Compacted entries stay until the array is trimmed. */
  private entries: LogEntry[];
  private offset: LogIndex;
  /** Length of the prefix of `entries` that checkpoints share. */
  private shared = 0;
  /** The last batch appended. Storage, replication and apply usually ask for exactly this slice, which saves a copy. */
  private newest: readonly LogEntry[] = NO_ENTRIES;

  /** The last entry that is compacted away or covered by a snapshot; 0/0 at first. */
  before: EntryId;
  lastIndex: LogIndex;

  unstableFrom: LogIndex;
  inProgressTo: LogIndex;
  /** A received snapshot that is not yet durable. The log already starts after it. */
  pendingSnapshot: Snapshot | null = null;
  snapshotInProgress = false;

  commit: LogIndex;
  applying: LogIndex;
  applied: LogIndex;
  /** Encoded size of the entries being applied, and whether that has reached the limit. */
  applyingBytes = 0;
  applyingPaused = false;

  /** Copies `entries`. */
  constructor(before: EntryId, entries: readonly LogEntry[], maxApplyingBytes: number) {
    this.before = before;
    this.offset = before.index + 1;
    this.entries = [...entries];
    this.lastIndex = before.index + entries.length;
    this.unstableFrom = this.lastIndex + 1;
    this.inProgressTo = this.unstableFrom;
    this.commit = before.index;
    this.applying = before.index;
    this.applied = before.index;
    this.maxApplyingBytes = maxApplyingBytes;
    let previous = before;
    for (const entry of this.entries) {
      if (entry.index !== previous.index + 1 || entry.term < previous.term)
        throw new RaftPanic(
          `the restored log has ${entry.term}/${entry.index} after ${previous.term}/${previous.index}`,
        );
      previous = entry;
    }
  }

  get firstIndex(): LogIndex {
    return this.before.index + 1;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex) ?? 0;
  }

  last(): EntryId {
    return { term: this.lastTerm, index: this.lastIndex };
  }

  get hasUnstable(): boolean {
    return this.lastIndex >= this.unstableFrom;
  }

  /** Null if the index is compacted or beyond the end. */
  termAt(index: LogIndex): Term | null {
    if (index <= this.before.index) return index === this.before.index ? this.before.term : null;
    return index > this.lastIndex ? null : this.at(index).term;
  }

  entryAt(index: LogIndex): LogEntry | null {
    return index > this.before.index && index <= this.lastIndex ? this.at(index) : null;
  }

  /** Log matching (§5.3): equal index and term mean equal logs up to there. */
  holds(id: EntryId): boolean {
    return this.termAt(id.index) === id.term;
  }

  /** The entries from `from` on that fit in `maxBytes`, but at least one if any exist. */
  entriesFrom(from: LogIndex, maxBytes: number): readonly LogEntry[] {
    return this.slice(from, this.lastIndex, maxBytes);
  }

  /**
   * The last entry up to `from` whose term is at most `term`. Entries of higher terms cannot match (§5.3; etcd
   * findConflictByTerm). Stops at an index whose term is unknown.
   */
  lastIndexWithin(from: LogIndex, term: Term): EntryId {
    for (let index = from; index > 0; index -= 1) {
      const ours = this.termAt(index);
      if (ours === null) return { term: 0, index };
      if (ours <= term) return { term: ours, index };
    }
    return ZERO;
  }

  /**
   * Merges a leader's entries (Figure 2 AppendEntries 3 to 5): skips those present, truncates at a conflict, and
   * appends the rest.
   */
  mergeEntries(entries: readonly LogEntry[]): void {
    const known = entries.findIndex((entry) => !this.holds(entry));
    const first = known < 0 ? undefined : entries[known];
    if (first === undefined) return;
    if (first.index <= this.commit)
      throw new RaftPanic(
        `entry ${first.term}/${first.index} conflicts with a committed entry (commit ${this.commit})`,
      );
    if (this.emit !== null && first.index <= this.lastIndex)
      this.emit({
        type: "conflict-found",
        index: first.index,
        existing: this.termAt(first.index) ?? 0,
        conflicting: first.term,
      });
    this.append(known === 0 ? entries : entries.slice(known));
  }

  /** Appends entries, first truncating any existing ones from the same index on. */
  append(entries: readonly LogEntry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    if (first.index <= this.commit || first.index > this.lastIndex + 1)
      throw new RaftPanic(`append at ${first.index} outside (commit ${this.commit}, last ${this.lastIndex}]`);
    if (first.index <= this.lastIndex) this.truncate(first.index);
    pushAll(this.entries, entries);
    this.lastIndex += entries.length;
    this.newest = entries;
    if (this.emit !== null) this.emit({ type: "entries-appended", entries });
  }

  commitTo(index: LogIndex): void {
    if (index <= this.commit) return;
    if (index > this.lastIndex)
      throw new RaftPanic(`commit ${index} is beyond the last entry ${this.lastIndex}: was the log lost?`);
    if (this.emit !== null) this.emit({ type: "commit-advanced", from: this.commit, to: index });
    this.commit = index;
  }

  /** Whether a committed membership change is still unapplied, in which case the voters are uncertain. */
  hasUnappliedConfChange(): boolean {
    for (let index = this.applied + 1; index <= this.commit; index += 1)
      if (this.at(index).type !== "normal") return true;
    return false;
  }

  // ── storage ──

  get hasNextUnstable(): boolean {
    return this.lastIndex >= this.inProgressTo;
  }

  get hasNextSnapshot(): boolean {
    return this.pendingSnapshot !== null && !this.snapshotInProgress;
  }

  /** Returns the entries not yet passed to storage, and marks them as in progress. */
  takeUnstable(): readonly LogEntry[] {
    if (!this.hasNextUnstable) return NO_ENTRIES;
    const entries = this.slice(this.inProgressTo, this.lastIndex, Number.POSITIVE_INFINITY);
    this.inProgressTo = this.lastIndex + 1;
    return entries;
  }

  takeSnapshot(): Snapshot | null {
    if (!this.hasNextSnapshot) return null;
    this.snapshotInProgress = true;
    return this.pendingSnapshot;
  }

  /** Marks entries up to `id` as durable. Ignored if that entry was replaced after the write began. */
  stableTo(id: EntryId): void {
    const known = id.index >= this.unstableFrom && id.index <= this.lastIndex;
    if (!known || this.at(id.index).term !== id.term) {
      if (this.emit !== null) this.emit(this.staleWrite(id, known));
      return;
    }
    if (this.emit !== null) this.emit({ type: "stable-advanced", from: this.unstableFrom - 1, to: id.index });
    this.unstableFrom = id.index + 1;
    this.inProgressTo = Math.max(this.inProgressTo, this.unstableFrom);
  }

  snapshotStable(index: LogIndex): void {
    if (this.pendingSnapshot?.last.index !== index) return;
    this.pendingSnapshot = null;
    this.snapshotInProgress = false;
  }

  /** Replaces the log with a received snapshot. */
  restore(snapshot: Snapshot): void {
    if (this.emit !== null)
      this.emit({
        type: "snapshot-restoring",
        snapshot: { term: snapshot.last.term, index: snapshot.last.index },
        commit: this.commit,
        applied: this.applied,
        applying: this.applying,
        unstableFrom: this.unstableFrom,
        inProgressTo: this.inProgressTo,
        unstableCount: this.lastIndex - this.unstableFrom + 1,
      });
    const index = snapshot.last.index;
    this.entries = [];
    this.newest = NO_ENTRIES;
    this.shared = 0;
    this.offset = index + 1;
    this.before = { term: snapshot.last.term, index };
    this.lastIndex = index;
    this.unstableFrom = index + 1;
    this.inProgressTo = index + 1;
    this.pendingSnapshot = snapshot;
    this.snapshotInProgress = false;
    this.commit = index;
  }

  // ── applying ──

  /** The last index that may be applied. Unstable entries qualify only if the host writes synchronously. */
  private appliableTo(unstableToo: boolean): LogIndex {
    return unstableToo ? this.commit : Math.min(this.commit, this.unstableFrom - 1);
  }

  hasNextToApply(unstableToo: boolean): boolean {
    return !this.applyingPaused && this.pendingSnapshot === null && this.applying < this.appliableTo(unstableToo);
  }

  /** Returns the next committed entries, and marks them as being applied. */
  takeToApply(unstableToo: boolean): readonly LogEntry[] {
    if (!this.hasNextToApply(unstableToo)) return NO_ENTRIES;
    const end = this.appliableTo(unstableToo);
    const entries = this.slice(this.applying + 1, end, this.maxApplyingBytes - this.applyingBytes);
    const to = this.applying + entries.length;
    if (this.emit !== null) this.emit({ type: "apply-handed-out", from: this.applying, to });
    this.applying = to;
    if (this.maxApplyingBytes !== Number.POSITIVE_INFINITY) this.applyingBytes += entriesBytes(entries);
    this.applyingPaused = this.applyingBytes >= this.maxApplyingBytes || to < end;
    return entries;
  }

  appliedTo(index: LogIndex, bytes: number): void {
    if (index > this.commit || index < this.applied)
      throw new RaftPanic(`applied ${index} is outside [${this.applied}, commit ${this.commit}]`);
    if (this.emit !== null && index > this.applied) this.emit({ type: "applied", from: this.applied, to: index });
    this.applied = index;
    this.applying = Math.max(this.applying, index);
    this.applyingBytes = Math.max(0, this.applyingBytes - bytes);
    this.applyingPaused = this.applyingBytes >= this.maxApplyingBytes;
  }

  /** Discards entries up to `index`, which the host has snapshotted. A received snapshot may already cover more. */
  compact(index: LogIndex): void {
    if (index <= this.before.index) return;
    const term = this.termAt(index);
    if (term === null || index > this.commit)
      throw new RaftPanic(`can't compact at ${index}: the log is (${this.before.index}, ${this.lastIndex}]`);
    this.before = { term, index };
    // Keep compacted entries in the array until they have been written and applied.
    const dead = Math.min(index, this.applied, this.unstableFrom - 1) - this.offset + 1;
    if (dead * 2 >= this.entries.length && dead > 0) {
      this.entries = this.entries.slice(dead);
      this.shared = 0;
      this.offset += dead;
    }
    if (this.emit !== null) this.emit({ type: "log-compacted", upTo: this.before });
  }

  // ── the backing array ──

  private at(index: LogIndex): LogEntry {
    const entry = this.entries[index - this.offset];
    if (entry === undefined) throw new RaftPanic(`no entry ${index} in (${this.before.index}, ${this.lastIndex}]`);
    return entry;
  }

  private slice(from: LogIndex, to: LogIndex, maxBytes: number): readonly LogEntry[] {
    if (to < from) return NO_ENTRIES;
    const start = from - this.offset;
    let end = to - this.offset + 1;
    if (maxBytes !== Number.POSITIVE_INFINITY) {
      let bytes = 0;
      for (let i = start; i < end; i += 1) {
        bytes += entryBytes(this.at(this.offset + i));
        if (bytes > maxBytes && i > start) end = i;
      }
    }
    const { newest } = this;
    return newest.length === end - start && newest[0]?.index === from ? newest : this.entries.slice(start, end);
  }

  private truncate(from: LogIndex): void {
    const replaced = from <= this.unstableFrom;
    if (this.emit !== null)
      this.emit({ type: "entries-truncated", from, last: this.last(), unstable: replaced ? "replaced" : "truncated" });
    if (replaced) this.unstableFrom = from;
    this.inProgressTo = replaced ? from : Math.min(this.inProgressTo, from);
    const keep = from - this.offset;
    if (keep < this.shared) {
      this.entries = this.entries.slice(0, keep);
      this.shared = 0;
    } else this.entries.length = keep;
    this.lastIndex = from - 1;
  }

  private staleWrite(id: EntryId, known: boolean): Parameters<Emit>[0] {
    const snapshot = this.pendingSnapshot !== null && this.pendingSnapshot.last.index === id.index;
    return {
      type: "write-ignored",
      last: id,
      why: {
        rule: "write-overtaken",
        found: known ? "mismatch" : snapshot ? "snapshot" : "missing",
        ours: { term: known ? this.at(id.index).term : 0, index: id.index },
      },
    };
  }

  // ── checkpoints ──

  save() {
    this.shared = Math.max(this.shared, this.entries.length);
    return {
      entries: appendOnly(this.entries),
      offset: this.offset,
      before: this.before,
      lastIndex: this.lastIndex,
      unstableFrom: this.unstableFrom,
      inProgressTo: this.inProgressTo,
      pendingSnapshot: this.pendingSnapshot,
      snapshotInProgress: this.snapshotInProgress,
      commit: this.commit,
      applying: this.applying,
      applied: this.applied,
      applyingBytes: this.applyingBytes,
      applyingPaused: this.applyingPaused,
    };
  }

  static load(saved: LogCheckpoint, maxApplyingBytes: number): RaftLog {
    const log = new RaftLog(saved.before, NO_ENTRIES, maxApplyingBytes);
    return Object.assign(log, saved, { entries: copyOf(saved.entries) });
  }
}

export type LogCheckpoint = Readonly<ReturnType<RaftLog["save"]>>;
