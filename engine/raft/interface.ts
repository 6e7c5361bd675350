/** The Raft core's API types: configuration, inputs, and the `Ready` that tells the host what to do. */
import type { BrokenRules } from "./broken.ts";
import type { ConfChange } from "./conf-change.ts";
import type { Emit, Reason } from "./events.ts";
import type { TimerRule } from "./timer-rule.ts";
import type {
  Ack,
  ConfState,
  EntryId,
  HardState,
  LogEntry,
  LogIndex,
  Message,
  NodeId,
  Proposal,
  RaftRole,
  Snapshot,
  Term,
} from "./types.ts";

/** The state that a peer recovered from disk. All zero and empty for a new peer. */
export interface Restored {
  readonly hardState: HardState | null;
  /** The membership as of `applied`. */
  readonly conf: ConfState;
  /** The entry just before `entries`: 0/0, or the last one that a snapshot covers. */
  readonly base: EntryId;
  readonly entries: readonly LogEntry[];
  /** The state machine's applied index; never below `base`. */
  readonly applied: LogIndex;
}

/** Sizes in bytes of the protobuf encoding, as etcd counts them; Infinity where there is no limit. */
export interface Limits {
  /** Maximum size of the entries in one append (MaxSizePerMsg). At least one entry is always sent. */
  readonly maxMessageBytes: number;
  /** Limits on appends in flight to one follower (MaxInflightMsgs, MaxInflightBytes). */
  readonly maxInflightMessages: number;
  readonly maxInflightBytes: number;
  /** Data of the leader's uncommitted entries; beyond it proposals are dropped (MaxUncommittedEntriesSize). */
  readonly maxUncommittedBytes: number;
  /** Limit on entries being applied (MaxCommittedSizePerReady). At least one entry is always returned. */
  readonly maxCommittedBytesPerReady: number;
}

/** How a leader confirms its leadership before it serves a read (thesis §6.4, §6.4.1). */
export type ReadOnlyMode = "safe" | "lease-based";

export interface PeerConfig {
  readonly id: NodeId;
  /** The minimum election timeout. Also the leader lease, the CheckQuorum interval and the transfer timeout. */
  readonly electionTicks: number;
  /** The timeout is drawn from [electionTicks, electionTicks + electionSpreadTicks - 1]; electionTicks when left out. */
  readonly electionSpreadTicks?: number;
  /** Default: etcd's. */
  readonly timerRule?: TimerRule;
  readonly heartbeatTicks: number;
  readonly preVote?: boolean;
  readonly checkQuorum?: boolean;
  readonly readOnly?: ReadOnlyMode;
  readonly stepDownOnRemoval?: boolean;
  readonly disableProposalForwarding?: boolean;
  readonly disableConfChangeValidation?: boolean;
  readonly limits?: Partial<Limits>;
  /** Rules to disable. Default: none. */
  readonly broken?: BrokenRules;
  /** If true, several writes and applies may be outstanding. Otherwise the host finishes each Ready before the next. */
  readonly asyncStorage: boolean;
  /** Returns a random integer in [0, n). */
  readonly draw: (n: number) => number;
  /** The newest snapshot of the state machine, for a follower that needs one; null when there is none now. */
  readonly snapshot: () => Snapshot | null;
  readonly emit: Emit | null;
}

/** The inputs for starting a peer: its config and the state recovered from its disk. */
export interface PeerStart extends PeerConfig {
  readonly restored: Restored;
}

export type RaftInput =
  | { readonly type: "message"; readonly message: Message }
  /** MsgHup: stand for election now. */
  | { readonly type: "campaign" }
  | { readonly type: "propose"; readonly proposals: readonly Proposal[] }
  /** Proposes a ConfChangeV2. For a ConfChange, propose `confChangeProposal(change, "conf-change")`. */
  | { readonly type: "propose-conf-change"; readonly change: ConfChange }
  /** Requests the index that a linearizable read must wait for. `context` must be unique in the cluster. */
  | { readonly type: "read-index"; readonly context: string }
  | { readonly type: "transfer-leadership"; readonly to: NodeId }
  | { readonly type: "forget-leader" }
  /** The network could not deliver to this peer. */
  | { readonly type: "unreachable"; readonly peer: NodeId }
  /** Whether a snapshot sent to this peer arrived. */
  | { readonly type: "snapshot-status"; readonly peer: NodeId; readonly ok: boolean };

/** Why an input was rejected. The peer is unchanged. */
export type StepError =
  | { readonly error: "proposal-dropped"; readonly why: Reason }
  | { readonly error: "peer-not-found"; readonly why: Reason }
  | { readonly error: "malformed-message"; readonly why: Reason };

/** Volatile state, which need not be persisted (etcd SoftState). */
export interface SoftState {
  readonly leader: NodeId | null;
  readonly role: RaftRole;
}

/** A report that a write is durable (MsgStorageAppendResp). */
export interface WriteReport {
  readonly term: Term;
  /** The last entry of the log when the write was asked for; null if the log had nothing unstable. */
  readonly last: EntryId | null;
  readonly snapshot: Snapshot | null;
}

/**
 * One disk write. `then` is etcd's msgsAfterAppend: votes and acknowledgements are only available through the write
 * that they depend on (thesis §3.8). Writes must complete in order, including empty ones that only carry `then`.
 */
export interface Persist {
  readonly hardState: HardState | null;
  readonly entries: readonly LogEntry[];
  readonly snapshot: Snapshot | null;
  /** False if neither entries, term nor vote changed. Losing a commit index update is harmless. */
  readonly mustSync: boolean;
  /**
   * Messages to deliver once the write is durable: to other members over the network, and to the peer via `advance`.
   */
  readonly then: readonly Ack[];
  readonly written: WriteReport | null;
}

/** The answer to a read-index request: serve the read when the state machine has applied `index`. */
export interface ReadState {
  readonly context: string;
  readonly index: LogIndex;
}

/** All messages but acknowledgements. They may be sent before the write in the same Ready is durable. */
export type Sendable = Exclude<Message, Ack>;

export interface Ready {
  /** Null when unchanged since the last Ready. */
  readonly soft: SoftState | null;
  readonly persist: Persist | null;
  readonly send: readonly Sendable[];
  /** Committed entries; with async storage only those that are durable here. */
  readonly apply: readonly LogEntry[];
  readonly readStates: readonly ReadState[];
}

export type Completion =
  /** A `Persist` is durable: `{ type: "persisted", ...persist }`. The host sends acks for other members itself. */
  | { readonly type: "persisted"; readonly then: readonly Ack[]; readonly written: WriteReport | null }
  /** Entries of a Ready's `apply` are applied: `{ type: "applied", entries: ready.apply }`. */
  | { readonly type: "applied"; readonly entries: readonly LogEntry[] };

export interface PeerStatus extends HardState {
  readonly id: NodeId;
  readonly role: RaftRole;
  readonly leader: NodeId | null;
  readonly applied: LogIndex;
  readonly firstIndex: LogIndex;
  readonly last: EntryId;
  readonly transferee: NodeId | null;
  readonly conf: ConfState;
}
