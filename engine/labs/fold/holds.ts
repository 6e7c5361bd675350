/** Follows what the servers have granted: each hold's renewals, and why it ended. */
import type { Micros } from "../../base/units.ts";
import { isDown } from "../../bus/sim-process.ts";
import type { LockLossReason, QueueEntry } from "../../systems/contract/oracle.ts";
import type { Hold, HoldEnding, LabClientView } from "../../trace/lab-view.ts";

/** Returns the same object if the expiry time has not changed. */
export function withRenewal(hold: Hold, { expiresAt, span }: QueueEntry, from: Micros, kept: number): Hold {
  const { leases = [] } = hold;
  if (leases.at(-1)?.expiresAt === expiresAt) return hold;
  return { ...hold, leases: [...leases, { from, expiresAt, span }].slice(-kept) };
}

const LOSSES: Readonly<Record<LockLossReason, HoldEnding>> = {
  expired: "expired",
  deleted: "deleted",
  "lease-ended": "revoked",
  "session-ended": "revoked",
  released: "revoked",
  overwritten: "overwritten",
  "same-session": "overwritten",
  forgotten: "forgotten",
};

/** @param owner the holder's client just before the end, if the hold has one */
export function endingOf(
  hold: Pick<Hold, "leases">,
  why: LockLossReason | null,
  owner: LabClientView | undefined,
  at: Micros,
): HoldEnding {
  const expiresAt = hold.leases?.findLast((lease) => lease.expiresAt !== null)?.expiresAt ?? null;
  if (why !== "deleted" && expiresAt !== null && expiresAt <= at) return "expired";
  const loss = LOSSES[why ?? "released"];
  const isDone =
    owner === undefined || (!isDown(owner.liveness) && ["releasing", "abandoned", "manual"].includes(owner.standing));
  return isDone && (loss === "deleted" || loss === "revoked") ? "released" : loss;
}
