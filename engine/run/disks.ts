/**
 * Parses the members' WAL and snapshot files for display. Disk buffers are append-only (`sim/disk.ts`), so results are
 * cached per buffer and parsing resumes where it stopped.
 */
import { flatten } from "../base/spliced-bytes.ts";
import type { LogIndex } from "../raft/types.ts";
import { decodeSnapshot, isSnapshotFile } from "../replica/snapshot-file.ts";
import { type DiskState, type FileState, sequenceOf } from "../bus/disk.ts";
import type { Simulator } from "../bus/simulator.ts";
import type { DiskFileView, DiskView, RecordCounts } from "../trace/disk-view.ts";
import { readRecord } from "../wal/record.ts";

interface FileShown extends FileState {
  readonly name: string;
  /** Number of bytes guaranteed to survive a crash. */
  readonly durable: number;
}

/** The contents of a segment up to byte offset `at`. */
interface SegmentRead {
  at: number;
  readonly counts: { -readonly [K in keyof RecordCounts]: number };
  /** Each entry and where its record ends. */
  readonly entries: { readonly index: LogIndex; readonly end: number }[];
}

interface SnapshotRead {
  readonly term: number;
  readonly index: LogIndex;
  readonly sound: boolean;
}

const SEGMENTS = new WeakMap<FileState["buffer"], SegmentRead>();
const SNAPSHOTS = new WeakMap<FileState["buffer"], SnapshotRead & { readonly length: number }>();

/** The disks of all members that have files: those of etcd, ZooKeeper and the register. */
export function showDisks(sim: Simulator): readonly DiskView[] {
  return sim
    .disks()
    .map(({ id, disk }) => ({ member: id, files: showFiles(filesOf(disk)) }))
    .filter(({ files }) => files.length > 0);
}

/** Sorted by name. Omits files whose removal is not yet durable. */
function filesOf({ files, undo }: DiskState): FileShown[] {
  return files
    .map(([name, { buffer, length }]) => {
      const oldest = undo.find(({ file }) => file === name);
      const durable = oldest === undefined ? length : Math.min(length, oldest.before?.length ?? 0);
      return { name, buffer, length, durable };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function showFiles(files: readonly FileShown[]): readonly DiskFileView[] {
  const snapshots: DiskFileView[] = [];
  const segments: DiskFileView[] = [];
  let before: LogIndex = 0;
  for (const file of files) {
    if (isSnapshotFile(file.name)) snapshots.push(showSnapshot(file));
    else if (file.name.startsWith("wal-")) {
      const shown = showSegment(file, before);
      segments.push(shown);
      if (shown.kind === "wal" && shown.lastIndex > 0) before = shown.lastIndex;
    }
  }
  return [...snapshots, ...segments];
}

function showSegment(file: FileShown, before: LogIndex): DiskFileView {
  const { counts, entries, at } = readSegment(file);
  const firstIndex = entries[0]?.index ?? 0;
  // etcd numbers segments from 0. The second half of the name is the index of the next entry at creation.
  const number = Number(file.name.slice(4)) - 1;
  const toCome = number === 0 ? 0 : firstIndex > 0 ? firstIndex : before + 1;
  return {
    kind: "wal",
    name: `${hex16(number)}-${hex16(toCome)}.wal`,
    file: file.name,
    bytes: file.length,
    durableBytes: file.durable,
    badBytes: file.length - at,
    records: { ...counts },
    firstIndex,
    lastIndex: entries.at(-1)?.index ?? 0,
    durableIndex: entries.findLast(({ end }) => end <= file.durable)?.index ?? 0,
  };
}

function readSegment(file: FileState): SegmentRead {
  let read = SEGMENTS.get(file.buffer);
  if (read === undefined || read.at > file.length) {
    read = { at: 0, counts: { metadata: 0, entry: 0, state: 0, snapshot: 0 }, entries: [] };
    SEGMENTS.set(file.buffer, read);
  }
  if (read.at === file.length) return read;
  const bytes = flatten(sequenceOf(file));
  for (;;) {
    const found = recordAt(bytes, read.at);
    if (found === null) return read;
    const { record, next } = found;
    read.counts[record.type] += 1;
    if (record.type === "entry") read.entries.push({ index: record.entry.index, end: next });
    read.at = next;
  }
}

/** Returns null for corrupt bytes, whose length fields cannot be trusted either. */
function recordAt(bytes: Uint8Array, at: number): ReturnType<typeof readRecord> {
  try {
    return readRecord(bytes, at);
  } catch {
    return null;
  }
}

function showSnapshot(file: FileShown): DiskFileView {
  const { term, index, sound } = readSnapshot(file);
  return {
    kind: "snapshot",
    name: `${hex16(term)}-${hex16(index)}.snap`,
    file: file.name,
    bytes: file.length,
    durableBytes: file.durable,
    badBytes: sound ? 0 : file.length,
    term,
    index,
  };
}

function readSnapshot(file: FileShown): SnapshotRead {
  const known = SNAPSHOTS.get(file.buffer);
  if (known?.length === file.length) return known;
  let read: SnapshotRead = { term: 0, index: 0, sound: false };
  try {
    read = { ...decodeSnapshot(file.name, flatten(sequenceOf(file))).last, sound: true };
  } catch {
    // A torn or corrupt snapshot is displayed as invalid.
  }
  SNAPSHOTS.set(file.buffer, { ...read, length: file.length });
  return read;
}

function hex16(value: number): string {
  return value.toString(16).padStart(16, "0");
}
