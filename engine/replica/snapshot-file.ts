/**
 * The snapshot file format: a CRC-32C of the rest, the file length, the last entry's id, the membership, and the state
 * machine's bytes. The length distinguishes a torn write from corruption.
 */
import { ByteReader, ByteWriter, crc32c } from "../base/bytes.ts";
import type { ByteSequence } from "../base/spliced-bytes.ts";
import type { ConfState, EntryId, NodeId, Snapshot } from "../raft/types.ts";
import type { DiskFile } from "../bus/process.ts";
import { WalCorrupt } from "../wal/wal.ts";

const HEAD_BYTES = 8;
const PREFIX = "snap-";

export function isSnapshotFile(name: string): boolean {
  return name.startsWith(PREFIX);
}

export function snapshotFileName({ index }: EntryId): string {
  return `${PREFIX}${String(index).padStart(12, "0")}`;
}

/** A snapshot whose data may still refer to the service's own large values. */
export interface SnapshotToWrite extends Omit<Snapshot, "data"> {
  readonly data: ByteSequence;
}

export function encodeSnapshot({ last, conf, data }: SnapshotToWrite): ByteSequence {
  const out = new ByteWriter(256, { splicing: true });
  out.u32(0);
  out.u32(0);
  out.varint(last.term);
  out.varint(last.index);
  for (const ids of [conf.voters, conf.votersOutgoing, conf.learners, conf.learnersNext]) {
    out.varint(ids.length);
    for (const id of ids) out.text(id);
  }
  out.u8(conf.autoLeave ? 1 : 0);
  out.sequence(data);
  out.patchU32(4, out.lengthFrom(0));
  out.patchU32(0, out.crc(4));
  return out.takeSequence();
}

/** Whether the file was written completely. A complete file with a bad checksum is corrupt, not torn. */
export function isWholeSnapshot(bytes: Uint8Array): boolean {
  return bytes.length >= HEAD_BYTES && bytes.length >= new ByteReader(bytes, 4).u32();
}

export function decodeSnapshot(name: string, bytes: Uint8Array): Snapshot {
  const reader = new ByteReader(bytes);
  if (bytes.length < HEAD_BYTES || reader.u32() !== crc32c(bytes, 4) || reader.u32() !== bytes.length)
    throw new WalCorrupt(`${name} is damaged: its checksum does not fit`);
  const last = { term: reader.varint(), index: reader.varint() };
  const ids = (): NodeId[] => Array.from({ length: reader.varint() }, () => reader.text() as NodeId);
  const conf: ConfState = {
    voters: ids(),
    votersOutgoing: ids(),
    learners: ids(),
    learnersNext: ids(),
    autoLeave: reader.u8() === 1,
  };
  return { last, conf, data: reader.bytes() };
}

export function hasWholeSnapshot(files: readonly DiskFile[], last: EntryId): boolean {
  const file = files.find(({ name }) => name === snapshotFileName(last));
  return file !== undefined && isWholeSnapshot(file.bytes);
}

export function readSnapshot(files: readonly DiskFile[], last: EntryId): Snapshot | null {
  if (last.index === 0) return null;
  const name = snapshotFileName(last);
  const file = files.find((candidate) => candidate.name === name);
  if (file === undefined) throw new WalCorrupt(`the log names ${name}, which is not on the disk`);
  return decodeSnapshot(name, file.bytes);
}
