/**
 * Orders the cases of a search. Lock code breaks where it assumes that nothing happened between two steps: that the
 * lease is still alive, that the key is still there, or that a request without a reply had no effect.
 */
import type { Site } from "./evidence/calls.ts";

export const DEFAULT_KINDS = [
  "pause",
  "delayed-request",
  "lost-reply",
  "leader-crash",
  "delayed-reply",
  "isolated-connection",
  "isolated-lease",
] as const;
export type Kind = (typeof DEFAULT_KINDS)[number] | "crash" | "lease-expiry";

/** What a call does in a lock program, or `work` for a stretch between calls. */
export type Role = keyof typeof SCORES;

/** Higher runs earlier. A lease cannot be expired before it is granted. */
const SCORES = {
  // The holder reads and writes what the lock protects, which is usually not in etcd.
  work: { pause: 104, "isolated-connection": 50 },
  // The holder's calls come next: what it checked or read may be out of date when it acts.
  "held-renewal": { ...score(100, 74, 46, 48, 84, 96), "isolated-connection": 70, "isolated-lease": 70 },
  "held-read": { ...score(98, 62, 36, 34, 70, 86), "isolated-connection": 97 },
  "held-write": score(72, 90, 92, 52, 82, 80),
  // The lock may be lost before the reply is read, or be taken although the client sees an error.
  acquire: { ...score(96, 78, 88, 50, 76, 94), "delayed-reply": 95, "isolated-connection": 87, "isolated-lease": 87 },
  // The release that a waiter expects may come before its watch, and its place in the queue may expire.
  watch: { ...score(80, 94, 54, 58, 66, 78), "isolated-connection": 60 },
  waiting: score(68, 56, 44, 30, 50, 64),
  write: score(48, 60, 70, 32, 44, 42),
  read: score(64, 40, 24, 20, 30, 40),
  renewal: score(42, 38, 22, 18, 28, 38),
  grant: score(40, 20, 34, 16, 26),
  other: score(10, 14, 12, 8, 6, 4),
} satisfies Record<string, Scores>;

type Scores = Partial<Record<Kind, number | undefined>>;

/** A second client that runs the same code is unlikely to fail where the first did not. */
const SAME_CALL_PENALTY = 35;
/** Each further key with the same role runs later, so that bulk data does not crowd out the other roles. */
const SAME_ROLE_PENALTY = 7;
/** A pause of several workers stops the rivals too. */
const WHOLE_PROCESS_PENALTY = 22;
/** A fault that takes up to this many seconds is cheap. Beyond that, each doubling costs `SLOW_PENALTY`. */
export const CHEAP_SECONDS = 8;
const SLOW_PENALTY = 40;

function score(pause: number, delay: number, reply: number, leader: number, kill: number, expiry?: number): Scores {
  const usual = { pause, "delayed-request": delay, "lost-reply": reply, "leader-crash": leader };
  return { ...usual, crash: kill, "lease-expiry": expiry };
}

export interface RankedSite {
  readonly site: Site;
  readonly role: Role;
  readonly penalty: number;
}

/** @param locks the names of the locks that matter in the clean run */
export function rankSites(sites: readonly Site[], locks: readonly string[]): RankedSite[] {
  const [sameCall, sameRole] = [new Map<string, number>(), new Map<string, number>()];
  const countIn = (seen: Map<string, number>, id: string): number =>
    seen.set(id, (seen.get(id) ?? -1) + 1).get(id) ?? 0;
  return sites.map((site) => {
    const role = roleOf(site, locks);
    const repeats = countIn(sameCall, `${role} ${site.method} ${site.key}`);
    const variants = countIn(sameRole, `${role} ${site.client}`);
    return { site, role, penalty: repeats * SAME_CALL_PENALTY + variants * SAME_ROLE_PENALTY };
  });
}

/** @param seconds how long the fault is expected to last */
export function priorityOf({ site, role, penalty: own }: RankedSite, kind: Kind, seconds: number): number | null {
  const base = (SCORES[role] as Scores)[kind];
  const penalty = own + (kind === "pause" && site.first.workers !== undefined ? WHOLE_PROCESS_PENALTY : 0);
  return base === undefined ? null : base - penalty - SLOW_PENALTY * Math.log2(Math.max(1, seconds / CHEAP_SECONDS));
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
