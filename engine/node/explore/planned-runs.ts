/** Plans the runs of `lockstep explore` from its clean run: which fault, at which call, and for how long. */
import { createHash } from "node:crypto";
import { type CallSelector, callTrigger } from "../../gateway/faults/call-trigger.ts";
import { planRuns } from "../../verify/search/plan.ts";
import type { Site } from "./evidence/calls.ts";
import { keyPattern } from "./evidence/patterns.ts";
import type { Evidence } from "./evidence/types.ts";
import { type Kind, priorityOf, type RankedSite, rankSites } from "./priority.ts";

/** The less promising cases beyond this number are left out. */
export const PLANNED_RUNS_MAX = 1_000;
/** A lease with a longer TTL is not waited out. All times in this file are in seconds. */
export const TTL_MAX = 120;
/** etcd raises a shorter TTL to this. It is also assumed for a command without leases. */
const TTL_MIN = 2;
/** The leader looks for expired leases twice a second, and another client needs a moment to act. */
const EXPIRY_MARGIN = 1;
/** Long enough for an election. */
const LEADER_DOWNTIME = 3;
/** Covers an election, reconnecting and the usual deadline of a request. */
const RECOVERY = 10;

/** How much longer than the expiry a fault waits for a rival, which may poll slowly or back off. */
const RIVAL_PATIENCE = 8;
/** A shorter stretch between calls cannot be aimed at, because the next run's timing differs by as much. */
const STRETCH_MIN = 0.02;
/** In a shorter stretch, a fault may miss when it is repeated. One at a call is then tried first. */
const STRETCH_RELIABLE = 0.08;
/** Where in a stretch faults begin, each with a penalty. A short stretch gets only the first. */
const POINTS = [
  [1 / 2, 0],
  [1 / 6, 18],
  [5 / 6, 20],
] as const;
/** For a fault that ends while the rival works, and for a delay that is too short to expire a lease. */
const VARIANT_PENALTY = 12;

export interface CleanRun extends Pick<Evidence, "calls" | "takes" | "locks" | "workers"> {
  /** How long the command took. */
  readonly seconds: number;
}

export interface PlannedRun {
  readonly site: Site;
  readonly kind: Kind;
  /** How long the fault lasts, or with `until` at most. 0 if it is instant. */
  readonly seconds: number;
  /** How long it will probably last. */
  readonly expected: number;
  /** How long after the call the fault begins, in milliseconds. */
  readonly afterMs?: number;
  /** It ends when a rival has taken over the lock, and released it or held it for this many milliseconds. */
  readonly until?: "released" | number;
}

type Variant = RankedSite & Pick<PlannedRun, "afterMs" | "until"> & { readonly isShort?: true };

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

/** @param kinds if they lack a pause, the faults on one worker's connection stand in for it everywhere */
export function plannedRunsOf(clean: CleanRun, kinds: readonly Kind[]): PlannedRun[] {
  const usable = kinds.filter((kind) => kind !== "lease-expiry" || clean.calls.ttls().length > 0);
  const locks = clean.locks.length === 0 ? [] : [...new Set(contendedTakes(clean).map(({ lock }) => keyPattern(lock)))];
  const variants = rankSites(clean.calls.sites, locks).flatMap((ranked) => variantsOf(ranked, clean));
  const priority = (variant: Variant, kind: Kind): number | null => {
    const planned = plannedRunOf(variant, kind, clean, kinds.includes("pause"));
    const usual = planned && priorityOf(variant, kind, planned.expected);
    // A worker that gets its grant late does the most harm while the rival still works.
    const isLateGrant = variant.role === "acquire" && isOnWorker(kind) && typeof variant.until === "number";
    return usual !== null && isLateGrant ? usual + 1.5 * VARIANT_PENALTY : usual;
  };
  return planRuns(variants, usable, priority).flatMap(
    ({ site, kind }) => plannedRunOf(site, kind, clean, kinds.includes("pause")) ?? [],
  );
}

/** The faults that are most likely to make clients compete: they hold up one client, if possible until a rival acts. */
export function stallsOf(cases: readonly PlannedRun[]): PlannedRun[] {
  const stalls = cases.filter(({ kind, seconds }) => seconds > 0 && kind !== "leader-crash");
  return stalls.toSorted((a, b) => Number(b.until === "released") - Number(a.until === "released"));
}

/** The takes of the locks that several workers took, or else all. A library may also lease keys of its own. */
export function contendedTakes({ takes }: Pick<CleanRun, "takes">): CleanRun["takes"] {
  const first = new Map(takes.map(({ lock, worker }) => [lock, worker]));
  const contended = new Set(takes.flatMap(({ lock, worker }) => (first.get(lock) === worker ? [] : lock)));
  return contended.size === 0 ? takes : takes.filter(({ lock }) => contended.has(lock));
}

/** The call itself and points in the stretch after it, each with the ways in which a fault there can end. */
function variantsOf(ranked: RankedSite, clean: CleanRun): Variant[] {
  const { site, role, penalty } = ranked;
  const [from = 0, to = 0] = site.first.quiet ?? [];
  const isHolding = contendedTakes(clean).some(
    ({ client, time, releasedAt }) => client === site.first.client && time <= to && (releasedAt ?? to) >= to,
  );
  const points = POINTS.slice(0, Math.floor((to - from) / STRETCH_MIN)).map(
    ([share, own]): Variant => ({
      site,
      role: "work",
      penalty:
        penalty + own + (isHolding ? 0 : 4 * VARIANT_PENALTY) + (to - from < STRETCH_RELIABLE ? VARIANT_PENALTY : 0),
      afterMs: Math.ceil(1_000 * (from + share * (to - from) - site.time)),
    }),
  );
  const early = (variant: Variant): Variant => ({
    ...variant,
    penalty: variant.penalty + VARIANT_PENALTY,
    until: Math.floor(500 * Math.min(holdsOf(clean)[0] ?? 0, TTL_MIN)),
  });
  const short: Variant[] = role === "acquire" ? [{ ...ranked, penalty: penalty + VARIANT_PENALTY, isShort: true }] : [];
  return [ranked, early(ranked), ...short, ...points, ...points.slice(0, 1).map(early)];
}

const isOnWorker = (kind: Kind): boolean =>
  kind === "delayed-reply" || kind === "isolated-connection" || kind === "isolated-lease";

/** Null if the fault does not apply to this variant. */
function plannedRunOf(variant: Variant, kind: Kind, clean: CleanRun, canPause: boolean): PlannedRun | null {
  const { site, role, afterMs, until, isShort } = variant;
  const { workers, keepsKey, worker, client } = site.first;
  if (isOnWorker(kind) && canPause && workers === undefined) return null;
  if (kind === "isolated-connection" && workers === "leases") return null;
  if (kind === "isolated-lease" && (workers !== "leases" || !site.first.lease)) return null;
  if (isShort && kind !== "delayed-request") return null;
  const seconds = durationOf(variant, kind, clean);
  const planned = { site, kind, seconds, expected: seconds, ...(afterMs !== undefined && { afterMs }) };
  // A pause stops every worker of the process, so only another process can go ahead.
  const hasRival = contendedTakes(clean).some(
    (take) => take.time > site.time && (kind === "pause" ? take.client !== client : take.worker !== worker),
  );
  const losesLock =
    keepsKey === true &&
    site.lock !== "waits" &&
    ["work", "acquire", "held-renewal", "held-read", "held-write"].includes(role);
  if (!(hasRival && losesLock && (kind === "pause" || isOnWorker(kind)))) return until === undefined ? planned : null;
  const hold = Math.ceil(holdOf(clean));
  return { ...planned, seconds: seconds + RIVAL_PATIENCE + hold, until: until ?? "released" };
}

/** Shortest first. The first holder's is often longer than a rival's, because its process has just started. */
export function holdsOf(clean: CleanRun): number[] {
  return contendedTakes(clean)
    .flatMap(({ time, releasedAt }) => (releasedAt === null ? [] : releasedAt - time))
    .sort((a, b) => a - b);
}

/** A warning, if the holds are too short for a fault between calls to fall into them reliably. */
export function shortHoldWarning(clean: CleanRun): string | null {
  const holds = holdsOf(clean);
  const usual = holds[holds.length >> 1] ?? Infinity;
  if (clean.locks.length === 0 || usual >= STRETCH_RELIABLE) return null;
  return `the lock is held for about ${Math.round(1_000 * usual)} ms, which is too short to aim a pause at reliably; add a sleep of 200 ms to the test's critical section`;
}

/** How long the first holder kept its lock. */
function holdOf(clean: CleanRun): number {
  const { time = 0, releasedAt = null } = contendedTakes(clean)[0] ?? {};
  return (releasedAt ?? time) - time;
}

/**
 * The hash leaves out the client and the key. They can differ between machines, for example in which worker wins the
 * lock, and a case would then belong to a different shard on each.
 */
export function isInShard({ site, kind }: PlannedRun, { index, count }: Shard): boolean {
  return (
    createHash("sha256").update(`${site.method} ${site.lock} ${kind}`).digest().readUInt32BE() % count === index - 1
  );
}

export function faultLine({ kind, seconds, afterMs, until }: PlannedRun, selector: CallSelector): string {
  const effects: Record<Kind, string> = {
    pause: `pause the caller for ${seconds}s`,
    "delayed-request": `delay the request by ${seconds}s`,
    "delayed-reply": `delay the reply by ${seconds}s`,
    "isolated-connection": `isolate the caller's connection for ${seconds}s`,
    "isolated-lease": `isolate the caller's lease for ${seconds}s`,
    "lost-reply": "drop the reply",
    "leader-crash": `crash the leader for ${seconds}s`,
    crash: "kill the caller",
    "lease-expiry": "expire the lease of the caller",
  };
  const rival = until === "released" ? "releases the lock" : `has held the lock for ${until}ms`;
  const ending = until === undefined ? "" : ` or until another client ${until === 0 ? "acquires the lock" : rival}`;
  return `${callTrigger(selector, afterMs)}, ${effects[kind]}${ending}`;
}

/** The time limit without the fault's duration. A correct program may wait out an abandoned lease and start over. */
export function defaultTimeout({ calls, seconds }: CleanRun): number {
  return Math.ceil(2 * seconds + Math.max(TTL_MIN, ...calls.ttls().filter((ttl) => ttl <= TTL_MAX)) + RECOVERY);
}

/**
 * The TTL of the lease on the lock's key: the client's own, or else anyone's. If no key has a lease, any lease counts.
 *
 * @param client default: every client
 */
export function lockTtl(clean: CleanRun, client?: string): number {
  const takes = contendedTakes(clean);
  const choices = [takes.filter((take) => take.client === client), takes].map((some) => some.map(({ ttl }) => ttl));
  const ttls = [...choices, clean.calls.ttls(client), clean.calls.ttls()].find(({ length }) => length > 0) ?? [];
  return ttls.reduce((longest, ttl) => (ttl <= TTL_MAX ? Math.max(longest, ttl) : longest), TTL_MIN);
}

function durationOf({ site, role, isShort }: Variant, kind: Kind, clean: CleanRun): number {
  if (kind === "leader-crash") return LEADER_DOWNTIME;
  if (kind === "lost-reply" || kind === "crash" || kind === "lease-expiry") return 0;
  const ttl = lockTtl(clean, site.first.client);
  // Another client should overtake the request, and still be working when it arrives.
  if (isShort) return Math.max(1, Math.round((10 * Math.min(ttl, clean.seconds)) / 4)) / 10;
  if (kind !== "delayed-request" || role !== "watch") return ttl + EXPIRY_MARGIN;
  // A delayed watch must miss the release that it waits for, however short or long the TTL is.
  const release = contendedTakes(clean).find(({ releasedAt }) => (releasedAt ?? 0) > site.time)?.releasedAt;
  return Math.max(release ? TTL_MIN : ttl, Math.ceil((release ?? 0) - site.time)) + EXPIRY_MARGIN;
}
