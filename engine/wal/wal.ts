/**
 * A member's write-ahead log: segment files of records, written before any acknowledgement and read once at boot.
 *
 * Records are only appended. As in etcd, an entry that overwrites others is appended with its lower index, and recovery
 * truncates there. Old segments are removed once a snapshot covers them.
 */
import { assert } from "../base/assert.ts";
import { ByteWriter } from "../base/bytes.ts";
import type { ByteSequence } from "../base/spliced-bytes.ts";
import type { EntryId, HardState, LogEntry, LogIndex, NodeId } from "../raft/types.ts";
import { readRecord, type WalRecord, writeEntry, writeMetadata, writeSnapshot, writeState } from "./record.ts";

/** The next write starts a new segment once the current one reaches this size. etcd's segments are 64 MB. */
export const SEGMENT_BYTES = 64_000;

/** The disk operations that the WAL uses. The simulator's `Out` implements them. */
export interface WalDisk {
  /** Copies the bytes, except spliced chunks. */
  append(file: string, bytes: ByteSequence): void;
  truncate(file: string, length: number): void;
  remove(file: string): void;
}

export interface WalFile {
  readonly name: string;
  readonly bytes: Uint8Array;
}

export interface WalWrite {
  readonly hardState: HardState | null;
  readonly entries: readonly LogEntry[];
  readonly snapshot: EntryId | null;
}

export interface Recovered {
  readonly hardState: HardState | null;
  /** The position of the newest snapshot record; 0/0 if there is none. */
  readonly snapshot: EntryId;
  /** The contiguous entries after the snapshot. */
  readonly entries: readonly LogEntry[];
  /** Number of bytes truncated from a torn tail. */
  readonly tornBytes: number;
}

/**
 * Corruption, as opposed to a torn tail: valid records follow a bad one, or the records are inconsistent. The member
 * must not start.
 */
export class WalCorrupt extends Error {
  override readonly name = "WalCorrupt";
}

interface Segment {
  readonly name: string;
  bytes: number;
  /** The last entry written to the segment. A snapshot must cover it before the segment can be removed. */
  lastIndex: LogIndex;
}

export interface WalCheckpoint {
  readonly segments: readonly Segment[];
  readonly lastIndex: LogIndex;
  readonly state: HardState | null;
}

export class Wal {
  readonly #node: NodeId;
  readonly #disk: WalDisk;
  readonly #writer = new ByteWriter(4_096, { splicing: true });
  #segments: Segment[] = [];
  #lastIndex: LogIndex = 0;
  #state: HardState | null = null;

  constructor(node: NodeId, disk: WalDisk) {
    this.#node = node;
    this.#disk = disk;
  }

  /** Appends to the newest segment. Durable after the disk's next sync. */
  write({ hardState, entries, snapshot }: WalWrite): void {
    if (hardState !== null) this.#state = hardState;
    const out = this.#writer;
    if (this.#segments.length === 0 || (this.#segments.at(-1) as Segment).bytes >= SEGMENT_BYTES) this.#startSegment();
    if (snapshot !== null) writeSnapshot(out, snapshot);
    for (const entry of entries) writeEntry(out, entry);
    if (hardState !== null) writeState(out, hardState);
    if (snapshot !== null && snapshot.index > this.#lastIndex) this.#lastIndex = snapshot.index;
    const last = entries.at(-1);
    if (last !== undefined) this.#lastIndex = last.index;
    const segment = this.#segments.at(-1) as Segment;
    segment.lastIndex = this.#lastIndex;
    if (out.length === 0) return;
    const bytes = out.takeSequence();
    segment.bytes += bytes.length;
    this.#disk.append(segment.name, bytes);
  }

  /** Removes the segments that end at or before `index`, but never the newest. */
  release(index: LogIndex): void {
    let keepFrom = 0;
    while (keepFrom < this.#segments.length - 1 && (this.#segments[keepFrom] as Segment).lastIndex <= index)
      keepFrom += 1;
    for (const segment of this.#segments.slice(0, keepFrom)) this.#disk.remove(segment.name);
    this.#segments = this.#segments.slice(keepFrom);
  }

  /**
   * Reads the log at boot and truncates a torn tail, so that writing can continue.
   *
   * A snapshot file and its WAL record become durable in the same sync, so a crash may keep one and tear the other. A
   * snapshot record with an incomplete file was therefore never durable, and it and everything after it count as torn.
   * (The file of a superseded snapshot record may have been removed.)
   *
   * @param isWhole whether the snapshot file for a record is complete
   */
  recover(files: readonly WalFile[], isWhole: (last: EntryId) => boolean = () => true): Recovered {
    assert(this.#segments.length === 0, "the WAL must be recovered before it is written");
    const segments = files.filter(({ name }) => name.startsWith("wal-"));
    const read = readSegments(segments);
    const newest = read.records.findLastIndex(({ record }) => record.type === "snapshot" && isWhole(record.last));
    const torn = read.records.findIndex(({ record }, i) => i > newest && record.type === "snapshot");
    const end = read.records[torn]?.at ?? read.end;
    this.#truncateFrom(segments, end);
    let hardState: HardState | null = null;
    let snapshot: EntryId = { term: 0, index: 0 };
    let entries: LogEntry[] = [];
    for (const { record, at } of torn < 0 ? read.records : read.records.slice(0, torn)) {
      const { name } = segments[at.segment] as WalFile;
      switch (record.type) {
        case "metadata":
          if (record.node !== this.#node)
            throw new WalCorrupt(`${name} belongs to ${record.node}, not to ${this.#node}`);
          break;
        case "entry":
          entries = appendRecovered(entries, snapshot, record.entry, name);
          break;
        case "state":
          hardState = record.state;
          break;
        case "snapshot":
          snapshot = record.last;
          entries = entriesAfter(entries, snapshot);
          break;
      }
      this.#lastIndex = entries.at(-1)?.index ?? snapshot.index;
      (this.#segments[at.segment] as Segment).lastIndex = this.#lastIndex;
    }
    const first = entries[0]?.index ?? snapshot.index + 1;
    if (first > snapshot.index + 1) throw new WalCorrupt(`entry ${first} does not follow ${snapshot.index}`);
    this.#state = hardState;
    const all = segments.reduce((sum, { bytes }) => sum + bytes.length, 0);
    const kept = this.#segments.reduce((sum, { bytes }) => sum + bytes, 0);
    return { hardState, snapshot, entries, tornBytes: all - kept };
  }

  /** Discards everything from position `end` on. */
  #truncateFrom(segments: readonly WalFile[], end: Place): void {
    for (const [k, { name, bytes }] of segments.entries()) {
      if (k > end.segment) this.#disk.remove(name);
      else {
        const length = k === end.segment ? end.offset : bytes.length;
        if (length < bytes.length) this.#disk.truncate(name, length);
        this.#segments.push({ name, bytes: length, lastIndex: 0 });
      }
    }
  }

  checkpoint(): WalCheckpoint {
    return {
      segments: this.#segments.map((segment) => ({ ...segment })),
      lastIndex: this.#lastIndex,
      state: this.#state,
    };
  }

  restore({ segments, lastIndex, state }: WalCheckpoint): void {
    this.#segments = segments.map((segment) => ({ ...segment }));
    this.#lastIndex = lastIndex;
    this.#state = state;
  }

  /** Starts a segment with the metadata and hard state, so that it can be read without earlier segments. */
  #startSegment(): void {
    const number = this.#segments.length === 0 ? 1 : Number((this.#segments.at(-1) as Segment).name.slice(4)) + 1;
    this.#segments.push({ name: `wal-${String(number).padStart(8, "0")}`, bytes: 0, lastIndex: this.#lastIndex });
    writeMetadata(this.#writer, this.#node);
    if (this.#state !== null && number > 1) writeState(this.#writer, this.#state);
  }
}

interface Place {
  readonly segment: number;
  readonly offset: number;
}

interface Placed {
  readonly record: WalRecord;
  readonly at: Place;
}

/** Reads all valid records and the position at which they end. */
function readSegments(segments: readonly WalFile[]): { readonly records: readonly Placed[]; readonly end: Place } {
  const records: Placed[] = [];
  for (const [segment, { name, bytes }] of segments.entries()) {
    let offset = 0;
    while (offset < bytes.length) {
      const read = readRecord(bytes, offset);
      if (read === null) {
        if (segment < segments.length - 1 || hasValidRecordAfter(bytes, offset))
          throw new WalCorrupt(`${name}: the record at byte ${offset} is damaged and sound ones follow it`);
        return { records, end: { segment, offset } };
      }
      records.push({ record: read.record, at: { segment, offset } });
      offset = read.next;
    }
  }
  return { records, end: { segment: segments.length - 1, offset: segments.at(-1)?.bytes.length ?? 0 } };
}

/**
 * A torn write leaves a prefix, so a valid record after a bad one means corruption. Every offset is tried, because a
 * damaged length field cannot locate the next record.
 */
function hasValidRecordAfter(bytes: Uint8Array, badAt: number): boolean {
  for (let at = badAt + 1; at < bytes.length; at += 1) if (readRecordOrNull(bytes, at) !== null) return true;
  return false;
}

function readRecordOrNull(bytes: Uint8Array, at: number): WalRecord | null {
  try {
    return readRecord(bytes, at)?.record ?? null;
  } catch {
    return null;
  }
}

function appendRecovered(entries: LogEntry[], snapshot: EntryId, entry: LogEntry, file: string): LogEntry[] {
  if (entry.index <= snapshot.index) return entries;
  // The oldest remaining segment may start at any index. `recover` checks that a snapshot covers the gap.
  const first = entries[0]?.index ?? entry.index;
  const at = entry.index - first;
  if (at < 0 || at > entries.length) {
    throw new WalCorrupt(`${file}: entry ${entry.index} does not follow ${entries.at(-1)?.index ?? snapshot.index}`);
  }
  if (at < entries.length) entries.length = at;
  entries.push(entry);
  return entries;
}

/** The entries after a snapshot at `last`, or none if the log conflicts with the snapshot. */
function entriesAfter(entries: readonly LogEntry[], last: EntryId): LogEntry[] {
  if (entries[0]?.index === last.index + 1) return [...entries];
  const at = entries.findIndex((entry) => entry.index === last.index);
  return at >= 0 && entries[at]?.term === last.term ? entries.slice(at + 1) : [];
}
