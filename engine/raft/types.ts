/**
 * The Raft core's data types: entries, snapshots, hard state and messages.
 *
 * Names follow the Raft paper (Ongaro and Ousterhout, extended version, Figures 2 and 13), and each message's comment
 * gives its name in go.etcd.io/raft. Everything is plain data, so it can be posted to a worker, traced and replayed.
 */
import { assert } from "../base/assert.ts";
import type { Brand } from "../base/brand.ts";

/** A member. Peers order ids by length, then by code unit: numeric order for hexadecimal ids, and n2 before n10. */
export type NodeId = Brand<string, "NodeId">;

function isNodeId(text: string): text is NodeId {
  return text.length > 0;
}

/** Converts any non-empty string to a member id. */
export function nodeId(text: string): NodeId {
  assert(isNodeId(text), "a member id must not be empty");
  return text;
}

export const NO_DATA: Uint8Array = new Uint8Array(0);

export type Term = number;
export type LogIndex = number;

/** Uniquely identifies an entry: two logs that share an id are equal up to it (§5.3, Log Matching). */
export interface EntryId {
  readonly term: Term;
  readonly index: LogIndex;
}

/** `conf-change` is etcd's old form (one change), `conf-change-v2` the one that can be joint. */
export type EntryType = "normal" | "conf-change" | "conf-change-v2";

export interface LogEntry extends EntryId {
  readonly type: EntryType;
  /** The command for the state machine; empty for the entry that a new leader appends (§8). */
  readonly data: Uint8Array;
  /** Marks an empty entry that replaced a rejected membership change. etcd encodes its type, which affects its size. */
  readonly refused?: true;
}

/** A peer's role (§5.1). A pre-candidate is running a pre-vote (thesis §9.6). */
export type RaftRole = "follower" | "pre-candidate" | "candidate" | "leader";

/** The persistent state besides the log (Figure 2). `commit` may lag, because storing it is only an optimization. */
export interface HardState {
  readonly term: Term;
  readonly vote: NodeId | null;
  readonly commit: LogIndex;
}

/** The membership as a snapshot keeps it. */
export interface ConfState {
  readonly voters: readonly NodeId[];
  readonly votersOutgoing: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly learnersNext: readonly NodeId[];
  readonly autoLeave: boolean;
}

/** The state machine as of entry `last`, inclusive. */
export interface Snapshot {
  readonly last: EntryId;
  readonly conf: ConfState;
  readonly data: Uint8Array;
}

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
}

/** MsgVote, and MsgPreVote when `pre` (thesis §9.6). */
export interface RequestVote extends Envelope {
  readonly type: "RequestVote";
  readonly pre: boolean;
  readonly last: EntryId;
  /** Set for a leadership transfer, which overrides the leader lease (thesis §3.10). */
  readonly transfer: boolean;
}
/** MsgVoteResp, MsgPreVoteResp. */
export interface RequestVoteReply extends Envelope {
  readonly type: "RequestVoteReply";
  readonly pre: boolean;
  readonly granted: boolean;
}
/** MsgApp. */
export interface AppendEntries extends Envelope {
  readonly type: "AppendEntries";
  /** The entry just before `entries`; a follower that lacks it refuses (§5.3). */
  readonly prev: EntryId;
  readonly entries: readonly LogEntry[];
  readonly leaderCommit: LogIndex;
}
/** MsgAppResp. Accepted: `index` is the last entry that is now known to match. Refused: `index` is the refused prev. */
export interface AppendEntriesReply extends Envelope {
  readonly type: "AppendEntriesReply";
  readonly rejected: boolean;
  readonly index: LogIndex;
  /** The last entry that might match, so that probing skips a term at a time; 0/0 when accepted. */
  readonly hint: EntryId;
}
/** MsgHeartbeat. `context` carries a ReadIndex request's id. */
export interface Heartbeat extends Envelope {
  readonly type: "Heartbeat";
  readonly leaderCommit: LogIndex;
  readonly context: string | null;
}
/** MsgHeartbeatResp. */
export interface HeartbeatReply extends Envelope {
  readonly type: "HeartbeatReply";
  readonly context: string | null;
}
/** MsgSnap. */
export interface InstallSnapshot extends Envelope {
  readonly type: "InstallSnapshot";
  readonly snapshot: Snapshot;
}
/** MsgTimeoutNow: the leader asks its successor to campaign at once (thesis §3.10). */
export interface TimeoutNow extends Envelope {
  readonly type: "TimeoutNow";
}
/** MsgProp that a follower forwards. Its term is 0: it belongs to none until a leader appends it. */
export interface ForwardProposal extends Envelope {
  readonly type: "ForwardProposal";
  readonly entries: readonly Proposal[];
}
/** MsgTransferLeader, forwarded by a follower. `from` is the transfer target. */
export interface ForwardTransfer extends Envelope {
  readonly type: "ForwardTransfer";
}
/** MsgReadIndex, forwarded by a follower (thesis §6.4). */
export interface ReadIndex extends Envelope {
  readonly type: "ReadIndex";
  readonly context: string;
}
/** MsgReadIndexResp. */
export interface ReadIndexReply extends Envelope {
  readonly type: "ReadIndexReply";
  readonly context: string;
  readonly index: LogIndex;
}

/** Replies that depend on durable state. They are sent only through `Persist.then`. */
export type Ack = RequestVoteReply | AppendEntriesReply;

export type Message =
  | RequestVote
  | AppendEntries
  | Heartbeat
  | HeartbeatReply
  | InstallSnapshot
  | TimeoutNow
  | ForwardProposal
  | ForwardTransfer
  | ReadIndex
  | ReadIndexReply
  | Ack;

export type MessageType = Message["type"];

/** Messages that only a leader sends, and that therefore identify the term's leader (§5.2). */
export type LeaderMessage = AppendEntries | Heartbeat | InstallSnapshot;

export function isFromLeader(message: Message): message is LeaderMessage {
  return message.type === "AppendEntries" || message.type === "Heartbeat" || message.type === "InstallSnapshot";
}

/** An entry that has no term and index yet. */
export type Proposal = Omit<LogEntry, keyof EntryId>;
