/**
 * The etcd releases that can be simulated, and how their behaviour differs. Each difference is a named rule, listed
 * with the releases that introduced it. To add a release, extend `RELEASES` and add its rules.
 */
import { type IntroducedIn, rulesFrom } from "../../../base/releases.ts";

export { lineOf } from "../../../base/releases.ts";

/** The exact releases that can be simulated. Servers and console use the same one; the default is the newest. */
export const RELEASES = ["3.7.4", "3.4.23"] as const;
export type EtcdRelease = (typeof RELEASES)[number];
export const NEWEST: EtcdRelease = RELEASES[0];

const INTRODUCED_IN = {
  // ── calls ──
  /** MemberList can be linearizable, if the request asks for it. */
  linearizableMemberList: ["3.5.0"],
  /** The AuthStatus RPC exists. */
  authStatusCall: ["3.5.0"],
  /** The Downgrade RPC exists. */
  downgradeCall: ["3.5.0"],
  /** The RangeStream RPC exists. */
  rangeStreamCall: ["3.7.0"],
  /** An unknown sort order is rejected. */
  sortOrderChecked: ["3.6.0"],
  /** A deadline that expires inside the server has the code DeadlineExceeded. */
  deadlineCoded: ["3.5.0"],
  /** A learner rejects unsupported calls with FailedPrecondition; before, with Unavailable. */
  learnerRefusesForGood: ["3.6.0"],
  /** Status also reports the quota, the storage version and downgrade info. */
  extendedStatus: ["3.6.0"],
  /** Alarms in Status's errors have no trailing space, as Google's protobuf library formats them. */
  statusErrorsTrimmed: ["3.7.0"],
  /** A member may be added while others are down, if the enlarged cluster has a quorum; before, all had to be up. */
  addNeedsQuorum: ["3.5.30", "3.6.11"],
  /** A learner whose address is changed stays a learner. */
  updateKeepsLearner: ["3.5.31", "3.6.12"],
  /**
   * Promoting an unknown member fails at the leader; before, only when the change was applied. Also in late 3.5
   * releases.
   */
  promoteChecksMember: ["3.6.0"],
  /** A paused peer counts as connected however long it is silent; before, reading from it timed out after 5 s. */
  pausedPeerConnected: ["3.5.0"],
  /** An Alarm call that times out has the code Unavailable; before, Unknown. */
  alarmErrorsCoded: ["3.5.0"],

  // ── HTTP ──
  /** The `/livez` and `/readyz` endpoints exist. */
  livezAndReadyz: ["3.4.29", "3.5.11"],
  /**
   * `/health` gives a reason and reads a range; before, it sent a v2 read through the log. Exact for 3.4.23 and from
   * 3.6.
   */
  healthByRange: ["3.5.0"],
  /** A token may have the prefix `Bearer `. Also in late 3.5 and 3.6 releases. */
  bearerTokens: ["3.7.0"],

  // ── store ──
  /** HashKV accepts the compacted revision itself. */
  hashAtCompacted: ["3.5.10"],
  /** HashKV reports the revision that it hashed. */
  hashRevisionReported: ["3.6.0"],
  /** The hashes computed just before the last ten compactions are retained, and HashKV returns them. */
  hashOfCompactionKept: ["3.5.5"],
  /** Keys-only ranges are served from the index, which has no lease IDs. */
  keysOnlyFromIndex: ["3.7.0"],
  /** A transaction's operations are checked in order, a put's lease first; before, all puts and then all ranges. */
  checkedInOrder: ["3.6.0"],
  /** Puts in nested transactions count towards the quota. */
  nestedPutsCounted: ["3.5.33", "3.6.14", "3.7.1"],
  /** When both alarm types are active, both block requests; before, only the one raised last did. */
  alarmsAddUp: ["3.6.0"],
  /** A compaction keeps a tombstone at its own revision. */
  tombstoneAtCompactedKept: ["3.4.34", "3.5.16"],
  /** Ties in a sorted range are ordered as by Go 1.21 and newer. */
  sortsLikeGo121: ["3.4.28", "3.5.10"],
  /** A snapshot reports its storage version. */
  snapshotVersionReported: ["3.6.0"],
  /** Alarm responses have a header. */
  alarmHeader: ["3.5.0"],

  // ── watches ──
  /** A watch from a negative revision is rejected as compacted. */
  negativeWatchRefused: ["3.4.38", "3.5.24", "3.6.6"],
  /** An open-ended watch needs permission for its whole range; before, only for its first key. */
  openWatchGuarded: ["3.5.33", "3.6.14", "3.7.1"],
  /** Progress notifications are sent only when all watchers of the stream are synced. */
  progressWhenSynced: ["3.4.25", "3.5.8"],
  /** No progress notification is sent to a watcher that starts at a future revision. */
  noProgressAhead: ["3.4.38", "3.5.22", "3.6.2"],

  // ── leases ──
  /** A leader that has not ticked lately confirms its leadership before it renews or expires leases. */
  leadershipEnsured: ["3.4.31", "3.5.13"],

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
  /** A permission whose range ends before it begins is rejected. */
  permissionRangeChecked: ["3.5.0"],

  // ── clients ──
  /** The client requests a token once, through the balancer, instead of trying each endpoint in turn. */
  tokenFromBalancer: ["3.5.0"],
  /** A lock waiter rereads its own key before it considers the lock acquired. */
  lockReadsOwnKey: ["3.5.0"],
  /** Unlocking a mutex twice is an error. */
  secondUnlockRefused: ["3.6.0"],
} as const satisfies IntroducedIn;

export type EtcdRules = Readonly<Record<keyof typeof INTRODUCED_IN, boolean>>;

/** The rules that apply to a release. */
export const rulesOf: (release: string) => EtcdRules = /* @__PURE__ */ rulesFrom(INTRODUCED_IN);
