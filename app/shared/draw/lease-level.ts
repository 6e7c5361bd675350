import type { HoldLease, Micros } from "../../../engine/index.ts";

/** The remaining fraction of a lease, from 1 to 0. It is 1 if there is no expiry. */
export function leaseLevel(lease: Omit<HoldLease, "from"> | undefined, at: Micros): number {
  const { expiresAt = null, span = null } = lease ?? {};
  if (expiresAt === null || span === null) return 1;
  return expiresAt <= at ? 0 : Math.min(1, (expiresAt - at) / span);
}
