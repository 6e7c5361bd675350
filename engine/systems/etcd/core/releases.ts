/**
 * The etcd releases that can be simulated, and how their behaviour differs. Each difference is a named rule, listed
 * with the releases that introduced it. To add a release, extend `RELEASES` and add its rules.
 */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

export { lineOf } from "../../../base/releases.ts";

/** Each is exactly one release; servers and console are of the same. The newest is the default. */
export const RELEASES = ["3.7.4", "3.4.23"] as const;
export type EtcdRelease = (typeof RELEASES)[number];
export const NEWEST: EtcdRelease = RELEASES[0];

const INTRODUCED_IN = {
  // ── calls ──
  /** MemberList asks the leader first, when its request says so. */
  linearizableMemberList: ["3.5.0"],
  /** There is a call AuthStatus. */
  authStatusCall: ["3.5.0"],
  /** There is a call Downgrade. */
  downgradeCall: ["3.5.0"],
  /** There is a call RangeStream. */
  rangeStreamCall: ["3.7.0"],
  /** An unknown sort order is rejected. */
  sortOrderChecked: ["3.6.0"],
  /** A deadline that expires inside the server has the code DeadlineExceeded. */
  deadlineCoded: ["3.5.0"],
  /** A learner rejects unsupported calls with FailedPrecondition; before, with Unavailable. */
  learnerRefusesForGood: ["3.6.0"],
  /** Status also reports the quota, the storage version and downgrade info. */
  extendedStatus: ["3.6.0"],
  /** Alarms among Status's errors end without a blank, as Google's protobuf writes them. */
  statusErrorsTrimmed: ["3.7.0"],
  /** A member may be added while others are down, if a quorum is left with the new one; before, all had to run. */
  addNeedsQuorum: ["3.5.30", "3.6.11"],
  /** A learner whose address is changed stays a learner. */
  updateKeepsLearner: ["3.5.31", "3.6.12"],
  /** Promoting an unknown member fails at the leader; before, only when the change was applied. Also in late 3.5 releases. */
  promoteChecksMember: ["3.6.0"],
  /** A paused peer counts as connected however long it is silent; before, reading from it timed out after 5 s. */
  pausedPeerConnected: ["3.5.0"],
  /** An alarm call that times out has the code Unavailable; before, Unknown. */
  alarmErrorsCoded: ["3.5.0"],

  // ── HTTP ──
  /** There are `/livez` and `/readyz`. */
  livezAndReadyz: ["3.4.29", "3.5.11"],
  /** `/health` gives a reason and reads a range; before, it sent a v2 read through the log. Exact for 3.4.23 and from 3.6. */
  healthByRange: ["3.5.0"],
  /** A token may have the prefix `Bearer `. Also in late 3.5 and 3.6 releases. */
  bearerTokens: ["3.7.0"],

  // ── store ──
  /** HashKV answers at the compacted revision itself. */
  hashAtCompacted: ["3.5.10"],
  /** HashKV reports the revision that it hashed. */
  hashRevisionReported: ["3.6.0"],
  /** What HashKV was at a compaction, before it, is remembered and given again, for the last ten. */
  hashOfCompactionKept: ["3.5.5"],
  /** Keys without their values are read from the index, which knows no leases. */
  keysOnlyFromIndex: ["3.7.0"],
  /** A transaction's operations are checked in their order, and a put's lease first; before, all puts and then all ranges. */
  checkedInOrder: ["3.6.0"],
  /** What a nested transaction puts counts for the quota. */
  nestedPutsCounted: ["3.5.33", "3.6.14", "3.7.1"],
  /** With two kinds of alarms raised both hold back requests; before, the one that was raised last. */
  alarmsAddUp: ["3.6.0"],
  /** A compaction keeps a tombstone at its own revision. */
  tombstoneAtCompactedKept: ["3.4.34", "3.5.16"],
  /** Sorting ties fall as Go 1.21 and newer leave them. */
  sortsLikeGo121: ["3.4.28", "3.5.10"],
  /** A snapshot reports its storage version. */
  snapshotVersionReported: ["3.6.0"],
  /** An answer to an alarm has a header. */
  alarmHeader: ["3.5.0"],

  // ── watches ──
  /** A watch from a revision below zero is refused as compacted. */
  negativeWatchRefused: ["3.4.38", "3.5.24", "3.6.6"],
  /** A watch from a key on needs the right to all of it; before, to its first key. */
  openWatchGuarded: ["3.5.33", "3.6.14", "3.7.1"],
  /** Progress notifications are sent only when all watchers of the stream are synced. */
  progressWhenSynced: ["3.4.25", "3.5.8"],
  /** No progress notification is sent to a watcher that starts at a future revision. */
  noProgressAhead: ["3.4.38", "3.5.22", "3.6.2"],

  // ── leases ──
  /** After a pause the leader makes sure that it leads before it ends leases. */
  expiryVerified: ["3.4.31", "3.5.13"],

  // ── users ──
  /** Lease, member, alarm and status calls need an authenticated user, and compaction needs root. */
  anonymousRefused: ["3.5.30", "3.6.9"],
  /** Listing a lease's keys needs read permission for them. */
  leaseKeysGuarded: ["3.5.9"],
  /** A put with a lease needs the same permissions inside a transaction as outside. */
  txnLeasesGuarded: ["3.5.30", "3.6.11"],
  /** A put with `prevKv` needs the same permissions inside a transaction as outside. */
  txnPrevKvGuarded: ["3.5.30", "3.6.11"],
  /** Operations in a nested transaction are checked for permissions. */
  nestedTxnGuarded: ["3.5.28", "3.6.9"],
  /** MoveLeader and Downgrade need root, and Maintenance converts auth errors as the other services do. */
  maintenanceGuarded: ["3.6.0"],
  /** A deleted user gets UserNotFound instead of PermissionDenied. */
  missingUserReported: ["3.5.0"],
  /** RoleGet lists full permissions for the root role. */
  rootPermissionShown: ["3.5.0"],
  /** A permission for a span that ends before it begins is refused. */
  permissionRangeChecked: ["3.5.0"],

  // ── clients ──
  /** A token is asked for once, wherever the balancer says, instead of one endpoint after another. */
  tokenFromBalancer: ["3.5.0"],
  /** A lock waiter rereads its own key before it considers the lock acquired. */
  lockReadsOwnKey: ["3.5.0"],
  /** A mutex can be unlocked once. */
  secondUnlockRefused: ["3.6.0"],
} as const satisfies IntroducedIn;

export type EtcdRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** Which rules a release keeps. */
export const rulesOf: (release: string) => EtcdRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
