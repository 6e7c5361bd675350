/**
 * Orders the cases of a search. Lock code breaks where it assumes that nothing happened between two steps: that the
 * lease is still alive, that the key is still there, or that a request without a reply had no effect.
 */
import type { Site } from "./calls.ts";

export const DEFAULT_KINDS = ["pause", "delayed-request", "lost-reply", "leader-crash"] as const;
export type Kind = (typeof DEFAULT_KINDS)[number] | "crash" | "lease-expiry";

/** What a call does in a lock program. */
export type Role = keyof typeof SCORES;

/** Higher runs earlier. A lease cannot be expired before it is granted. */
const SCORES = {
  // The holder's calls come first: what it checked or read may be out of date when it acts.
  "held-renewal": score(100, 74, 46, 48, 84, 96),
  "held-read": score(98, 62, 36, 34, 70, 86),
  "held-write": score(72, 90, 92, 52, 82, 80),
  // The lock may be lost before the reply is read, or be taken although the client sees an error.
  acquire: score(96, 78, 88, 50, 76, 94),
  // The release that a waiter expects may come before its watch, and its place in the queue may expire.
  watch: score(80, 94, 54, 58, 66, 78),
  waiting: score(68, 56, 44, 30, 50, 64),
  write: score(48, 60, 70, 32, 44, 42),
  read: score(64, 40, 24, 20, 30, 40),
  renewal: score(42, 38, 22, 18, 28, 38),
  grant: score(40, 20, 34, 16, 26, null),
  other: score(10, 14, 12, 8, 6, 4),
};

/** A second client that runs the same code is unlikely to fail where the first did not. */
const SAME_CALL_PENALTY = 35;
/** Each further key with the same role runs later, so that bulk data does not crowd out the other roles. */
const SAME_ROLE_PENALTY = 7;
/** A short delay only reorders requests, which a long one usually does too. */
const SHORT_DELAY_PENALTY = 12;

function score(pause: number, delay: number, reply: number, leader: number, kill: number, expiry: number | null) {
  const usual = { pause, "delayed-request": delay, "lost-reply": reply, "leader-crash": leader };
  return { ...usual, crash: kill, "lease-expiry": expiry } satisfies Record<Kind, number | null>;
}

export interface RankedSite {
  readonly site: Site;
  readonly role: Role;
  readonly penalty: number;
  /** Stands for a delay that is too short to expire a lease. */
  readonly isShort: boolean;
}

/** @param locks the names of the locks that were acquired in the clean run */
export function rankSites(sites: readonly Site[], locks: readonly string[]): RankedSite[] {
  const [sameCall, sameRole] = [new Map<string, number>(), new Map<string, number>()];
  const countIn = (seen: Map<string, number>, id: string): number =>
    seen.set(id, (seen.get(id) ?? -1) + 1).get(id) ?? 0;
  return sites.flatMap((site) => {
    const role = roleOf(site, locks);
    const repeats = countIn(sameCall, `${role} ${site.method} ${site.key}`);
    const variants = countIn(sameRole, `${role} ${site.client}`);
    const penalty = repeats * SAME_CALL_PENALTY + variants * SAME_ROLE_PENALTY;
    const short = { site, role, penalty: penalty + SHORT_DELAY_PENALTY, isShort: true };
    return [{ site, role, penalty, isShort: false }, ...(role === "acquire" ? [short] : [])];
  });
}

export function priorityOf({ role, penalty, isShort }: RankedSite, kind: Kind): number | null {
  const base = SCORES[role][kind];
  return base === null || (isShort && kind !== "delayed-request") ? null : base - penalty;
}

/** If no lock was recognized, as with a get followed by a put, any write may be the one that takes the lock. */
function roleOf({ method, key, isWrite, lock }: Site, locks: readonly string[]): Role {
  const isUnknown = locks.length === 0;
  if (method === "LeaseGrant") return "grant";
  if (method === "Watch" || method === "Observe") return "watch";
  if (method === "LeaseKeepAlive")
    return lock === "holds" || isUnknown ? "held-renewal" : lock === "waits" ? "waiting" : "renewal";
  if (method === "Lock" || method === "Campaign") return "acquire";
  if (key === null) return lock === "holds" && isWrite ? "write" : "other";
  if (lock === "holds") return isWrite ? "held-write" : "held-read";
  if (!isWrite) return lock === "waits" ? "waiting" : "read";
  const mayAcquire = method !== "DeleteRange" && (isUnknown || locks.some((name) => key.startsWith(name)));
  return mayAcquire ? "acquire" : "write";
}
