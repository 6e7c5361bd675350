/** Decides which leases are in danger of expiring. */
import { type LeaseView, type Micros, SECOND } from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { memoized } from "../../../shared/memoized.ts";
import { faultOf } from "./clients.ts";

/** An expiry that is further away than this is not announced. */
const HORIZON: Micros = 30 * SECOND;
/** Client libraries send the first keep-alive right after the grant. */
const FIRST_KEEP_ALIVE: Micros = 1.5 * SECOND;

/** Null if the lease has ended, or if no leader is counting it down. */
export function timeLeft({ expiresAt }: LeaseView, at: Micros): Micros | null {
  return expiresAt === null ? null : Math.max(0, expiresAt - at);
}

/** Rounds up, so that a countdown shows 0 only when the time is over. */
export const wholeSeconds = (span: Micros): Micros => Math.ceil(span / SECOND) * SECOND;

export const silentSince = ({ keptAliveAt, grantedAt }: LeaseView): Micros => keptAliveAt ?? grantedAt;

/** Whether keep-alives have stopped. A healthy client sends one after every third of the TTL. */
export function isUnrenewed(lease: LeaseView, view: Mirror): boolean {
  if (lease.expiresAt === null) return false;
  const patience = lease.renewals === 0 ? FIRST_KEEP_ALIVE : (lease.ttl * SECOND) / 2;
  return view.at - lease.renewedAt > patience || faultOf(view, lease.grantedTo) !== null;
}

/** Each lease's keys are deleted in a revision of their own, so only one lease can be next. That takes a quorum. */
export const nextToExpire = memoized((view: Mirror) =>
  view.status.leader === null ? undefined : expiringLeases(view).find(({ keys }) => keys.length > 0)?.id,
);

/** The unrenewed leases that expire soon, the earliest first. */
export function expiringLeases(view: Mirror): LeaseView[] {
  return [...(view.etcd?.leases.values() ?? [])]
    .filter((lease) => isUnrenewed(lease, view) && (timeLeft(lease, view.at) ?? 0) <= HORIZON)
    .sort((a, b) => (a.expiresAt ?? 0) - (b.expiresAt ?? 0));
}
