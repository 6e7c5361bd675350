/** Ids in hexadecimal. */
import type { LeaseId } from "../../api/ids.ts";

/** Go's `%x` of a member or cluster. */
export const hexId = (id = "0"): string => BigInt(id).toString(16);

/** Go's `%016x` of a lease. */
export function lease16(id: LeaseId): string {
  const value = BigInt(id);
  return value < 0n ? `-${(-value).toString(16).padStart(15, "0")}` : value.toString(16).padStart(16, "0");
}
