/**
 * etcd's 64-bit IDs. They do not fit a JavaScript number, so they are kept as decimal strings.
 *
 * A lease ID is an int64 and may be negative; member and cluster IDs are uint64. etcdctl's output and lock keys show
 * them in hexadecimal.
 */
import { assert } from "../../../../base/assert.ts";
import type { Brand } from "../../../../base/brand.ts";

/** A decimal int64. */
export type LeaseId = Brand<string, "LeaseId">;
/** A decimal uint64. */
export type MemberId = Brand<string, "MemberId">;

export const NO_LEASE = "0" as LeaseId;
export const NO_MEMBER = "0" as MemberId;

/** Formats a lease ID like Go's `%x`, as in lock keys: lower case, unpadded, with a minus sign if negative. */
export function leaseHex(id: LeaseId): string {
  return BigInt(id).toString(16);
}

/** Parses a hexadecimal lease ID as etcdctl does. Returns null if it is malformed or out of range. */
export function leaseFromHex(text: string): LeaseId | null {
  const parts = /^([+-]?)(?:0[xX])?([0-9a-fA-F]+)$/.exec(text);
  if (parts === null) return null;
  const value = BigInt(`0x${parts[2]}`) * (parts[1] === "-" ? -1n : 1n);
  return BigInt.asIntN(64, value) === value ? (value.toString() as LeaseId) : null;
}

export function memberHex(id: MemberId): string {
  return BigInt(id).toString(16);
}

/** Combines two 32-bit halves into an unsigned decimal string. */
export function id64(high: number, low: number): string {
  assert(high >>> 0 === high && low >>> 0 === low, "halves have 32 bits");
  return ((BigInt(high) << 32n) | BigInt(low)).toString();
}
