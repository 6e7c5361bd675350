/** Finds the key of a user's lock in Redis or etcd, and measures its TTL. */
import { present } from "../../../../../base/assert.ts";
import { HOUR, type Micros, MS, SECOND } from "../../../../../base/units.ts";
import { type LabConfig } from "../../../../../labs/config.ts";
import { OWN_TIME_LIMITS } from "../../../../../labs/time-limits.ts";
import { withParams } from "../../../../../labs/form.ts";
import { isHolderShown, type LabSource } from "../../../../../labs/own/source.ts";
import type { SystemRegistry } from "../../../../../run/registry.ts";
import type { TraceEvent } from "../../../../../bus/events.ts";
import { expiriesIn, historyOf, type OwnRun, runBehindHolder, timeToEnter } from "../../runs.ts";
import type { FoundLock } from "../rules.ts";

/** A rival that needs this much longer than when it is alone has waited. */
const WAITED: Micros = 50 * MS;
/** How long a rival's retries are watched, and when a late one first arrives. */
const PATIENCE: Micros = 60 * SECOND;
const LATEST: Micros = HOUR / 2;
/** Faults outlast the TTL by two seconds at most, so even a long one must be measured this closely. */
const PRECISION: Micros = 500 * MS;

export function expiringLockAmong(
  registry: SystemRegistry,
  blank: LabConfig,
  candidates: readonly LabConfig[],
  runs: readonly OwnRun[],
): FoundLock {
  const keyOf = (lateness: Micros): LabConfig | undefined =>
    candidates.find((lab) => runs.every(({ events }) => explains(lab, events, lateness)));
  // A client that does not await its request gets the key just after it has entered.
  const keyed = keyOf(0) ?? (lifetimeOf(registry, blank, runs).holder === "none" ? keyOf(2 * WAITED) : blank) ?? blank;
  return { keyed, ...lifetimeOf(registry, keyed, runs) };
}

/** Whether the oracle grants the lock for each belief, and takes it back. A token counter, for example, stays. */
function explains(lab: LabConfig, events: readonly TraceEvent[], lateness: Micros): boolean {
  const { believed, held } = historyOf(lab, events);
  return (
    believed.every(
      ({ grantedAt, from }) =>
        grantedAt !== undefined || held.some((hold) => from < hold.from && hold.from < from + lateness),
    ) &&
    held.every(({ to, ending, leases }) => (to === null ? leases?.at(-1)?.expiresAt != null : ending !== "overwritten"))
  );
}

/**
 * How long a stopped holder keeps a rival out. If the rival gets in before the servers end the lock, as with an expiry
 * that is kept in the value, the servers do not show the holder.
 */
function lifetimeOf(
  registry: SystemRegistry,
  lab: LabConfig,
  runs: readonly OwnRun[],
): Pick<LabSource, "holder" | "isIgnored"> & { readonly ttl?: Micros | undefined } {
  // An expiry that is set after the critical section is a way to release the lock, and does not bound a holder.
  const ttls = runs.flatMap((run) =>
    expiriesIn(lab, run).flatMap(({ at, ttl }) => (at > (run.history.believed[0]?.to ?? at) ? [] : ttl)),
  );
  const ttl = ttls.length === 0 ? undefined : Math.min(...ttls);
  const [entry = 0, alone = 0] = runs.map((run) => timeToEnter(lab, run));
  // A rival that arrives at 0.8 of this limit comes after the longest TTL that can be tested.
  const limit = Math.min(ttl ?? Infinity, 1.26 * OWN_TIME_LIMITS.ttl);
  /** When a rival that arrives this long after the holder's entry gets in, unless the servers have ended the lock. */
  const takeover = (delay: Micros, patience: Micros): Micros | undefined => {
    // The TTL only decides whether idle time is skipped. The first rival's retries are all simulated.
    const paced = withParams(lab, { ttl: Math.min(Math.max(MS, delay), OWN_TIME_LIMITS.ttl) });
    const { believed, held } = runBehindHolder(registry, paced, entry + delay, alone + patience).history;
    const at = (believed[1]?.from ?? Infinity) - lab.warmUp - entry;
    const hasExpired = held[0]?.ending === "expired" || held[0]?.ending === "revoked";
    // A rival that enters and leaves the holder's key as it is has not taken over. It has run out of retries.
    const hasNoGrant = held[0]?.to === null && held[0].leases?.length === 1 && at > alone + WAITED;
    return hasExpired || hasNoGrant || at >= limit ? undefined : at;
  };
  const first = takeover(MS, Math.min(limit, PATIENCE));
  // If the rival ignores or overwrites a key, following that key shows the line at fault.
  const { holder } = present(lab.source, "a source");
  if (first !== undefined && first <= alone + WAITED)
    return isHolderShown(lab.source) ? { holder, isIgnored: true, ttl } : { holder: "none", ttl };
  // After a real expiry, a newcomer gets in at once. One that has to wait again breaks the lock out of impatience.
  if (first !== undefined && isHolderShown(lab.source) && takeover(first, Math.ceil(first / 2)) === undefined)
    return { holder, ttl };
  // A rival that gives up, or retries seldom, shows the expiry only if it arrives after it.
  let admitted = first ?? takeover(Math.floor(0.8 * Math.min(limit, LATEST)), SECOND);
  if (limit > LATEST) admitted ??= takeover(Math.floor(0.8 * limit), SECOND);
  if (admitted === undefined) return { holder, ttl };
  for (
    let refused = 0, tries = 0;
    admitted > Math.min(1.05 * refused, refused + PRECISION) + alone && tries < 24;
    tries += 1
  ) {
    const delay: Micros = Math.floor((refused + admitted) / 2);
    const at = takeover(delay, SECOND);
    if (at === undefined || at >= admitted) refused = delay;
    else admitted = at;
  }
  const unit = Math.min(SECOND, 10 ** (String(admitted).length - 2));
  // The holder read its clock before it entered, which must not cost a whole second in rounding.
  const lifetime = unit === SECOND ? admitted + entry : admitted;
  return { holder: "unknown", ttl: Math.floor(lifetime / unit) * unit };
}

/** The lock expired during the section, which is reason enough for the release to throw. */
export function hasOutlasted(lab: LabConfig, run: OwnRun): boolean {
  const { history, failure } = run;
  const ends = expiriesIn(lab, run).map(({ at, ttl }) => at + ttl);
  return failure?.isRefusal === false && ends.length > 0 && Math.max(...ends) < (history.believed[0]?.to ?? 0);
}
