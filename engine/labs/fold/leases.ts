/** Records the lease history of a hold: each renewal, and how the hold ended. */
import type { Micros } from "../../base/units.ts";
import type { LockLossReason, QueueEntry } from "../../systems/contract/oracle.ts";
import { type Hold, LEASES_SHOWN } from "../../trace/lab-view.ts";

/** Returns the same object if the expiry time has not changed. */
export function withRenewal(hold: Hold, { expiresAt, span }: QueueEntry, from: Micros): Hold {
  const { leases = [] } = hold;
  if (leases.at(-1)?.expiresAt === expiresAt) return hold;
  return { ...hold, leases: [...leases, { from, expiresAt, span }].slice(-LEASES_SHOWN) };
}

export function withEnd(hold: Hold, why: LockLossReason | null, to: Micros): Hold {
  const expiresAt = hold.leases?.findLast((lease) => lease.expiresAt !== null)?.expiresAt ?? null;
  return {
    ...hold,
    to,
    expired: why === "expired" || (why !== "deleted" && expiresAt !== null && expiresAt <= to),
    ...(why === "deleted" && { deleted: true }),
  };
}
