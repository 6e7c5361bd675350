/** Keeps each lease's lifetime and countdowns for the timeline, which needs them long after the lease has ended. */
import type { Micros } from "../../../base/units.ts";
import type { TrackedMap } from "../../../trace/tracked-map.ts";
import type { LeaseSpan, LeaseView } from "../view.ts";

const SPANS_KEPT = 200;
const COUNTDOWNS_KEPT = 64;

/** Brings the lease's span up to date after a change at `at`. */
export function recordLease(spans: TrackedMap<string, LeaseSpan>, lease: LeaseView, at: Micros): void {
  const { id, grantedTo: client, expiresAt, endedAt: to, state } = lease;
  const known = spans.get(id);
  // A client can choose its lease's id, and so reuse that of an ended lease.
  const { from, countdowns } = known?.to === null ? known : { from: at, countdowns: [] };
  const countdown = { at, left: expiresAt === null ? null : expiresAt - at };
  const isSame = to !== null || (countdowns.at(-1)?.at === at && countdowns.at(-1)?.left === countdown.left);
  spans.put({
    id,
    client,
    from,
    to,
    isExpired: state === "expired",
    countdowns: isSame ? countdowns : [...countdowns, countdown].slice(-COUNTDOWNS_KEPT),
  });
  spans.limit(SPANS_KEPT);
}
