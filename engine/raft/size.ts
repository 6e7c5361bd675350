/**
 * Computes the sizes of entries in etcd's protobuf encoding, without encoding them.
 *
 * Flow control counts these bytes (etcd entsSize and payloadsSize, as of raft 3.7). An entry always encodes its term
 * and index, its type only if one was set (normal proposals have none), and its data if there is any.
 */
import type { LogEntry } from "./types.ts";

/** Bytes of a protobuf varint: seven bits each. */
export function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) bytes += 1;
  return bytes;
}

export function entryBytes(entry: LogEntry): number {
  const data = entry.data.length;
  const withData = data === 0 ? 0 : 1 + varintBytes(data) + data;
  const withType = entry.type === "normal" && entry.refused !== true ? 0 : 2;
  return 2 + varintBytes(entry.term) + varintBytes(entry.index) + withType + withData;
}

export function entriesBytes(entries: readonly LogEntry[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += entryBytes(entry);
  return bytes;
}

/** The size of the data alone, which the limits on uncommitted and in-flight bytes count. */
export function payloadBytes(entries: readonly { readonly data: Uint8Array }[]): number {
  let bytes = 0;
  for (const entry of entries) bytes += entry.data.length;
  return bytes;
}
