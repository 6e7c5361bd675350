/**
 * The encoding of the store's history in a snapshot. Most of a snapshot equals the previous one and those of the other
 * members, so the history is encoded in blocks, which the snapshot files share.
 */
import type { ByteReader } from "../../../../base/bytes.ts";
import { NestedWriter } from "../../../../base/nested-writer.ts";
import { KeyValue } from "../api/messages.ts";
import { decodeFrom, encodeInto } from "../api/proto.ts";
import type { MvccChange } from "./history.ts";
import { isSmall } from "./shared-changes.ts";

/** A block spans a fixed range of revisions, so that a compaction elsewhere does not move its boundaries. */
const BLOCK_REVISIONS = 256;

/** The encoded blocks, by their first change. */
const blocks = new WeakMap<MvccChange, { readonly changes: readonly MvccChange[]; readonly bytes: Uint8Array }>();

export function writeChanges(history: readonly MvccChange[], out: NestedWriter): void {
  const blockAt = (i: number): number => Math.floor((history[i] as MvccChange).main / BLOCK_REVISIONS);
  out.varint(history.length);
  for (let from = 0, to = 0; from < history.length; from = to) {
    while (to < history.length && blockAt(to) === blockAt(from)) to += 1;
    const changes = history.slice(from, to);
    // The writer shares a large value by itself, and a block would copy it.
    if (changes.every(isSmall)) out.chunk(encodedBlock(changes));
    else writeEach(changes, out);
  }
}

export function readChanges(reader: ByteReader): MvccChange[] {
  const changes: MvccChange[] = [];
  for (let left = reader.varint(); left > 0; left -= 1) {
    const main = reader.varint();
    const sub = reader.varint();
    const tombstone = reader.u8() === 1;
    changes.push({ main, sub, tombstone, kv: decodeFrom(KeyValue, reader) });
  }
  return changes;
}

function encodedBlock(changes: readonly MvccChange[]): Uint8Array {
  const first = changes[0] as MvccChange;
  const known = blocks.get(first);
  if (known?.changes.length === changes.length && known.changes.every((change, i) => change === changes[i]))
    return known.bytes;
  const out = new NestedWriter();
  writeEach(changes, out);
  const bytes = out.take();
  blocks.set(first, { changes, bytes });
  return bytes;
}

function writeEach(changes: readonly MvccChange[], out: NestedWriter): void {
  for (const { main, sub, tombstone, kv } of changes) {
    out.varint(main);
    out.varint(sub);
    out.u8(tombstone ? 1 : 0);
    encodeInto(KeyValue, kv, out);
  }
}
