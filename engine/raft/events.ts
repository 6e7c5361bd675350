/**
 * The trace events of a Raft peer.
 *
 * The peer emits them in order, as immutable plain data. They hold enough to reproduce go.etcd.io/raft's log lines and
 * to draw the cluster, but no text. Every rejection, wait or step-down has a `why`.
 */
import type { ConfChange } from "./conf-change.ts";
import type { ConfState, EntryId, LogEntry, LogIndex, Message, MessageType, NodeId, RaftRole, Term } from "./types.ts";

/** A snapshot of one member's `Progress` (etcd tracker.Progress). */
export interface ProgressView {
  readonly state: ProgressState;
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly learner: boolean;
  /** Whether sending appends is paused. */
  readonly paused: boolean;
  /** The index of the snapshot in flight, or 0. */
  readonly pendingSnapshot: LogIndex;
  /** Whether the member has responded since the last quorum check. */
  readonly active: boolean;
  /** Number of appends in flight, and whether the flow-control window is full. */
  readonly inflight: number;
  readonly full: boolean;
}

/** How a leader replicates to a follower: one append at a time, pipelined, or paused while a snapshot is in flight. */
export type ProgressState = "probe" | "replicate" | "snapshot";

/** Why a leader's view of a follower changed. */
export type ProgressCause =
  | "replicating" // a probe found the match index
  | "decreased" // a rejection lowered the next index
  | "probing" // a pipelined append was rejected
  | "recovered" // an acknowledgement showed that the snapshot arrived or is not needed
  | "snapshot-succeeded"
  | "snapshot-failed"
  | "unreachable"
  | "heartbeat-answered";

/**
 * Why the peer rejected something, waited or changed role. `rule` names the Raft rule, and the other fields hold the
 * values that it was applied to.
 */
export type Reason =
  /** One vote a term; and none while a leader of the term is known (§5.2, Figure 2 RequestVote 2). */
  | { readonly rule: "one-vote-a-term"; readonly vote: NodeId | null; readonly leader: NodeId | null }
  /** A candidate's log must hold all that may be committed: compare last term, then last index (§5.4.1). */
  | { readonly rule: "log-up-to-date"; readonly theirs: EntryId; readonly ours: EntryId }
  /** A leader was heard from within the election timeout: it is not voted out (thesis §4.2.3, §6.4.1; CheckQuorum). */
  | {
      readonly rule: "leader-lease";
      readonly leader: NodeId;
      readonly elapsedTicks: number;
      readonly electionTicks: number;
    }
  /** The message is from an older term (§5.1). */
  | { readonly rule: "lower-term"; readonly theirs: Term; readonly ours: Term }
  /** A higher term makes the peer a follower (§5.1). */
  | { readonly rule: "higher-term"; readonly theirs: Term; readonly ours: Term; readonly message: MessageType }
  /** An append or heartbeat in this term shows that another member won it (§5.2). */
  | { readonly rule: "leader-exists"; readonly leader: NodeId }
  /** A leader that did not hear from a majority within an election timeout may be cut off (thesis §6.2; CheckQuorum). */
  | { readonly rule: "quorum-inactive"; readonly active: readonly NodeId[]; readonly voters: readonly NodeId[] }
  | { readonly rule: "votes-won"; readonly granted: number; readonly refused: number }
  | { readonly rule: "votes-lost"; readonly granted: number; readonly refused: number }
  /** The randomized election timeout elapsed (§5.2). */
  | { readonly rule: "election-timeout"; readonly ticks: number }
  /** The host requested an election (etcd MsgHup). */
  | { readonly rule: "campaign-asked" }
  /** The leader is transferring leadership to this peer (thesis §3.10). */
  | { readonly rule: "leadership-transfer"; readonly from: NodeId }
  /** A majority granted the pre-vote, so the real election can start (thesis §9.6). */
  | { readonly rule: "pre-votes-won"; readonly granted: number; readonly refused: number }
  | { readonly rule: "started" }
  | { readonly rule: "already-leader" }
  /** Not in the configuration, a learner (thesis §4.2.1), or waiting for a snapshot to be stored. */
  | { readonly rule: "not-promotable"; readonly member: boolean; readonly learner: boolean; readonly snapshot: boolean }
  /** A committed change of membership must be applied before we count voters (etcd). */
  | { readonly rule: "unapplied-conf-change"; readonly applied: LogIndex; readonly commit: LogIndex }
  /** No leader is known (§8). */
  | { readonly rule: "no-leader" }
  | { readonly rule: "forwarding-off"; readonly leader: NodeId }
  /** Proposals are dropped during a leadership transfer, so that the target can catch up (thesis §3.10). */
  | { readonly rule: "transfer-in-progress"; readonly to: NodeId }
  /** A leader that left the configuration appends no more (thesis §4.2.2). */
  | { readonly rule: "not-a-member" }
  /** The uncommitted entries would exceed the size limit (etcd MaxUncommittedEntriesSize). */
  | {
      readonly rule: "uncommitted-limit";
      readonly bytes: number;
      readonly uncommitted: number;
      readonly limit: number;
    }
  /** One change of membership at a time (thesis §4.1). */
  | { readonly rule: "conf-change-pending"; readonly index: LogIndex; readonly applied: LogIndex }
  /** The change would remove the last voter, so the application rejects it on apply, as etcd does. */
  | { readonly rule: "last-voter" }
  /** In a joint configuration the only change is to leave it (thesis §4.3). */
  | { readonly rule: "leave-joint-first" }
  | { readonly rule: "not-joint" }
  /** The log holds no entry of that index and term: appending behind it would break log matching (§5.3). */
  | { readonly rule: "log-matching"; readonly prev: EntryId; readonly ours: EntryId; readonly last: EntryId }
  /** The message's index is already committed here. */
  | { readonly rule: "behind-commit"; readonly index: LogIndex; readonly commit: LogIndex }
  /** The log already holds the snapshot's last entry: only the commit moves. */
  | { readonly rule: "already-in-log"; readonly commit: LogIndex }
  | { readonly rule: "not-in-snapshot-conf"; readonly conf: ConfState }
  /** A completed write is stale: its entry is no longer unstable, or was replaced (etcd unstable). */
  | { readonly rule: "write-overtaken"; readonly found: "missing" | "snapshot" | "mismatch"; readonly ours: EntryId }
  /** Lease-based reads rely on followers not forgetting the leader (etcd ReadOnlyLeaseBased). */
  | { readonly rule: "lease-based-reads" }
  /** Snapshots are sent only to members that have responded recently. */
  | { readonly rule: "not-recently-active" }
  /** The host has no snapshot to give now. */
  | { readonly rule: "snapshot-unavailable" }
  | { readonly rule: "same-target"; readonly to: NodeId }
  | { readonly rule: "new-target"; readonly to: NodeId }
  | { readonly rule: "to-self" }
  /** A learner cannot lead (thesis §4.2.1). */
  | { readonly rule: "learner"; readonly id: NodeId }
  /** The successor did not take over within an election timeout (thesis §3.10). */
  | { readonly rule: "transfer-timeout" }
  /** A role change aborts a leadership transfer. */
  | { readonly rule: "role-changed"; readonly role: RaftRole }
  /** The transfer target is no longer a voter. */
  | { readonly rule: "target-removed"; readonly to: NodeId }
  /** Removed from the configuration, or made a learner, while leading (thesis §4.2.2; etcd StepDownOnRemoval). */
  | { readonly rule: "removed"; readonly learner: boolean }
  /** The leader has not committed an entry in its term, so its commit index may be stale (thesis §6.4, §5.4.2). */
  | { readonly rule: "commit-own-term-first"; readonly term: Term; readonly commit: LogIndex }
  /** The sender is not in the configuration. */
  | { readonly rule: "unknown-member"; readonly id: NodeId }
  /** The message has no meaning in this role. */
  | { readonly rule: "not-for-role"; readonly role: RaftRole }
  /** The message is inconsistent or addressed to another member. */
  | { readonly rule: "malformed"; readonly detail: string };

/** The inputs to a vote decision. */
export interface VoteDetails {
  readonly candidate: NodeId;
  readonly pre: boolean;
  readonly theirs: EntryId;
  readonly ours: EntryId;
  readonly voteBefore: NodeId | null;
  /** The voter's term, and the term in the request, which is later for a pre-vote. */
  readonly term: Term;
  readonly askedTerm: Term;
}

export type RaftEvent =
  /** The peer has been created. */
  | {
      readonly type: "started";
      readonly voters: readonly NodeId[];
      readonly term: Term;
      readonly commit: LogIndex;
      readonly applied: LogIndex;
      readonly last: EntryId;
    }
  | {
      readonly type: "role-changed";
      readonly from: RaftRole;
      readonly role: RaftRole;
      readonly term: Term;
      readonly why: Reason;
    }
  /** The known leader changed. Null means none is known. */
  | { readonly type: "leader-changed"; readonly leader: NodeId | null; readonly term: Term }
  /**
   * The timer is reset by a granted vote, a leader's message or a role change (§5.2). `elapsedTicks` is 0 unless only
   * the timeout changed.
   */
  | { readonly type: "election-timer-reset"; readonly timeoutTicks: number; readonly elapsedTicks: number }
  | { readonly type: "heartbeat-timer-reset"; readonly timeoutTicks: number }

  // Elections
  | {
      readonly type: "election-started";
      readonly term: Term;
      readonly pre: boolean;
      readonly last: EntryId;
      readonly why: Reason;
    }
  | { readonly type: "campaign-refused"; readonly term: Term; readonly why: Reason }
  | {
      readonly type: "vote-asked";
      readonly to: NodeId;
      readonly pre: boolean;
      readonly last: EntryId;
      /** The candidate's current term. A pre-vote message carries the next one. */
      readonly term: Term;
    }
  | (VoteDetails & { readonly type: "vote-cast" })
  | (VoteDetails & { readonly type: "vote-refused"; readonly why: Reason })
  /** The request gets no reply, because the leader's lease is still valid. */
  | (VoteDetails & { readonly type: "vote-ignored"; readonly why: Reason & { readonly rule: "leader-lease" } })
  /** A vote reply arrived. The counts include it. */
  | {
      readonly type: "votes-tallied";
      readonly from: NodeId;
      readonly answer: boolean;
      readonly pre: boolean;
      readonly term: Term;
      readonly granted: number;
      readonly refused: number;
      readonly answers: readonly { readonly id: NodeId; readonly granted: boolean | null }[];
    }

  // Terms
  | { readonly type: "higher-term-seen"; readonly message: Message; readonly term: Term }
  /** A leader received a message from or about a member outside its configuration. */
  | { readonly type: "member-unknown"; readonly id: NodeId }
  | { readonly type: "message-ignored"; readonly message: Message; readonly term: Term; readonly why: Reason }
  | {
      readonly type: "step-down";
      readonly term: Term;
      readonly why: Reason & { readonly rule: "quorum-inactive" };
    }

  // The log
  | { readonly type: "entries-appended"; readonly entries: readonly LogEntry[] }
  | { readonly type: "conflict-found"; readonly index: LogIndex; readonly existing: Term; readonly conflicting: Term }
  /** The log was truncated from `from` on. `unstable` gives the effect on the part not yet known to be durable. */
  | {
      readonly type: "entries-truncated";
      readonly from: LogIndex;
      readonly last: EntryId;
      readonly unstable: "replaced" | "truncated";
    }
  | { readonly type: "commit-advanced"; readonly from: LogIndex; readonly to: LogIndex }
  | { readonly type: "apply-handed-out"; readonly from: LogIndex; readonly to: LogIndex }
  | { readonly type: "applied"; readonly from: LogIndex; readonly to: LogIndex }
  | { readonly type: "log-compacted"; readonly upTo: EntryId }
  /** The host reported that entries up to `to` are durable. */
  | { readonly type: "stable-advanced"; readonly from: LogIndex; readonly to: LogIndex }
  | {
      readonly type: "write-ignored";
      readonly last: EntryId;
      readonly why: Reason & { readonly rule: "write-overtaken" };
    }
  /** A report about a write of an older term; its entries may have been replaced since. */
  | {
      readonly type: "write-of-lower-term";
      readonly term: Term;
      readonly why: Reason & { readonly rule: "lower-term" };
    }

  // Replication
  | { readonly type: "append-refused"; readonly from: NodeId; readonly why: Reason & { readonly rule: "log-matching" } }
  | {
      readonly type: "append-refusal-received";
      readonly from: NodeId;
      readonly index: LogIndex;
      readonly hint: EntryId;
    }
  /** A reply advanced a member's match index. By far the most frequent progress change, so the event is small. */
  | { readonly type: "match-advanced"; readonly peer: NodeId; readonly match: LogIndex; readonly next: LogIndex }
  | {
      readonly type: "progress-changed";
      readonly peer: NodeId;
      readonly cause: ProgressCause;
      /** Set only for the cause "recovered". Otherwise earlier events imply it. */
      readonly before: ProgressView | null;
      readonly after: ProgressView;
    }

  // Snapshots
  | {
      readonly type: "snapshot-sent";
      readonly to: NodeId;
      readonly snapshot: EntryId;
      readonly firstIndex: LogIndex;
      readonly commit: LogIndex;
      readonly before: ProgressView;
      readonly after: ProgressView;
    }
  | { readonly type: "snapshot-not-sent"; readonly to: NodeId; readonly why: Reason }
  | {
      readonly type: "snapshot-restoring";
      readonly snapshot: EntryId;
      readonly commit: LogIndex;
      readonly applied: LogIndex;
      readonly applying: LogIndex;
      readonly unstableFrom: LogIndex;
      readonly inProgressTo: LogIndex;
      readonly unstableCount: number;
    }
  | {
      readonly type: "snapshot-restored";
      readonly snapshot: EntryId;
      readonly commit: LogIndex;
      readonly last: EntryId;
    }
  | {
      readonly type: "snapshot-ignored";
      readonly snapshot: EntryId;
      readonly commit: LogIndex;
      readonly last: EntryId;
      readonly why: Reason;
    }

  // Proposals
  | { readonly type: "proposal-dropped"; readonly term: Term; readonly why: Reason }
  | { readonly type: "proposal-forwarded"; readonly to: NodeId; readonly count: number }
  | {
      readonly type: "conf-change-refused";
      readonly change: ConfChange;
      readonly conf: ConfState;
      readonly why: Reason;
    }

  // Membership
  | { readonly type: "conf-switched"; readonly conf: ConfState }
  | { readonly type: "auto-leave"; readonly conf: ConfState; readonly dropped: Reason | null }

  // Leadership transfer
  | { readonly type: "transfer-started"; readonly to: NodeId; readonly term: Term }
  | { readonly type: "transfer-refused"; readonly to: NodeId; readonly term: Term; readonly why: Reason }
  | { readonly type: "transfer-aborted"; readonly to: NodeId; readonly term: Term; readonly why: Reason }
  /** `after`: whether the target was up to date at the request, or had to catch up first. */
  | { readonly type: "timeout-now-sent"; readonly to: NodeId; readonly after: "request" | "caught-up" }
  | { readonly type: "timeout-now-received"; readonly from: NodeId; readonly term: Term }
  | { readonly type: "timeout-now-ignored"; readonly from: NodeId; readonly term: Term; readonly role: RaftRole }
  | { readonly type: "transfer-dropped"; readonly term: Term; readonly why: Reason }

  // ForgetLeader and ReadIndex
  | { readonly type: "leader-forgotten"; readonly leader: NodeId; readonly term: Term }
  | { readonly type: "forget-refused"; readonly term: Term; readonly why: Reason }
  | { readonly type: "read-index-asked"; readonly context: string; readonly from: NodeId; readonly index: LogIndex }
  | { readonly type: "read-index-waits"; readonly context: string; readonly from: NodeId; readonly why: Reason }
  | { readonly type: "read-index-confirmed"; readonly context: string; readonly to: NodeId; readonly index: LogIndex }
  | { readonly type: "read-index-dropped"; readonly context: string; readonly term: Term; readonly why: Reason };

export type Emit = (event: RaftEvent) => void;

/** The peer reached a state that Raft rules out, because of data loss or a faulty member. It must stop. */
export class RaftPanic extends Error {
  override readonly name = "RaftPanic";
}
