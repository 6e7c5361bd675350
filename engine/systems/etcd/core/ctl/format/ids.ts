/** Hexadecimal formatting of IDs. */
import type { LeaseId } from "../../api/ids.ts";

/** Formats a member or cluster ID like Go's `%x`. */
export const hexId = (id = "0"): string => BigInt(id).toString(16);

/** Formats a lease ID like Go's `%016x`. */
export function lease16(id: LeaseId): string {
  const value = BigInt(id);
  return value < 0n ? `-${(-value).toString(16).padStart(15, "0")}` : value.toString(16).padStart(16, "0");
}
