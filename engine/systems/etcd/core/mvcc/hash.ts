/**
 * HashKV: a hash of the store up to a revision, equal on members with the same data (etcd mvcc/hash.go). It is the
 * CRC-32C of the bucket name `key`, followed by each change's backend key and protobuf.
 */
import type { ByteWriter } from "../../../../base/bytes.ts";
import { NestedWriter } from "../../../../base/nested-writer.ts";
import { KeyValue } from "../api/messages.ts";
import { create, encodeFields } from "../api/proto.ts";
import type { MvccChange } from "./history.ts";
import { KeyIndex } from "./key-index.ts";

/** @param index the index of `changes`, if the caller has one */
export function hashOf(
  changes: readonly MvccChange[],
  upTo: number,
  compacted: number,
  index = indexOf(changes),
): number {
  const out = new NestedWriter(4_096, { splicing: true });
  out.raw(Uint8Array.of(0x6b, 0x65, 0x79));
  let crc = out.crc(0);
  // etcd filters out superseded changes only if at least one key is live. Otherwise it hashes them too.
  const { superseded, someLive } = index.supersededAt(upTo);
  for (const change of changes) {
    const { main, sub, tombstone, kv } = change;
    if (main > upTo) break;
    // At or below the compacted revision, only a key's newest change as of `upTo` counts, and tombstones never do.
    if (main <= compacted && (tombstone || (someLive && superseded.has(change)))) continue;
    // Every compaction hashes the whole store, so the changes are encoded one at a time.
    out.clear();
    bigEndian(out, main);
    out.u8(0x5f);
    bigEndian(out, sub);
    if (tombstone) out.u8(0x74);
    encodeFields(KeyValue, tombstone ? create(KeyValue, { key: kv.key }) : kv, out);
    crc = out.crc(0, crc);
  }
  return crc;
}

function indexOf(changes: readonly MvccChange[]): KeyIndex {
  const index = new KeyIndex();
  for (const change of changes) index.add(change);
  return index;
}

/** Writes an eight-byte big-endian integer. */
function bigEndian(out: ByteWriter, value: number): void {
  for (let shift = 2 ** 56; shift >= 1; shift /= 256) out.u8(Math.floor(value / shift) % 256);
}
