/**
 * The state of a Raft peer, and helpers to queue messages and emit events.
 *
 * The other modules are functions over this state. A good reading order is `roles`, `elections`, `replication`,
 * `proposals`, `membership`, `read-index`, `follower`, `leader`, `step` (dispatch by term and role), `ticks` and
 * `ready`. The state is mutated in place, because copying it on each step is a hundred times slower.
 */
import type { BrokenRules } from "./broken.ts";
import type { Emit, RaftEvent } from "./events.ts";
import type { Limits, ReadOnlyMode, ReadState, Sendable } from "./interface.ts";
import type { RaftLog } from "./log.ts";
import type { Progress } from "./progress.ts";
import type { TimerRule } from "./timer-rule.ts";
import type { Ack, ConfState, HardState, LogIndex, NodeId, RaftRole, Snapshot, Term } from "./types.ts";

/** A ReadIndex request. */
export interface ReadRequest {
  readonly context: string;
  /** The peer itself, or the follower that forwarded the request. */
  readonly from: NodeId;
}

/** A read awaiting heartbeat replies. `index` is the commit index when it was served. */
export interface PendingRead extends ReadRequest {
  readonly index: LogIndex;
  /** The members that acknowledged a heartbeat for it, including the leader. */
  readonly acks: Map<NodeId, boolean>;
}

/** Configuration that is fixed for the peer's lifetime. */
export interface Constants {
  readonly electionTicks: number;
  readonly electionSpreadTicks: number;
  readonly timerRule: TimerRule;
  readonly heartbeatTicks: number;
  readonly stepDownOnRemoval: boolean;
  readonly disableProposalForwarding: boolean;
  readonly disableConfChangeValidation: boolean;
  readonly limits: Limits;
  readonly asyncStorage: boolean;
  readonly draw: (n: number) => number;
  readonly snapshot: () => Snapshot | null;
}

export interface PeerState {
  readonly constants: Constants;
  readonly id: NodeId;
  readonly log: RaftLog;
  emit: Emit | null;

  preVote: boolean;
  checkQuorum: boolean;
  readOnly: ReadOnlyMode;
  broken: BrokenRules;

  role: RaftRole;
  term: Term;
  vote: NodeId | null;
  leader: NodeId | null;

  /** The active configuration and each member's progress. The next four fields are derived from them. */
  conf: ConfState;
  progress: ReadonlyMap<NodeId, Progress>;
  /** The peer's own progress, or null if it is not a member. Cached, because every tick and message needs it. */
  own: Progress | null;
  /** In ascending order of id: the order of every broadcast. */
  peers: readonly Progress[];
  incoming: readonly Progress[];
  outgoing: readonly Progress[];

  /** The vote replies that a candidate has received. Only each voter's first reply counts. */
  readonly votes: Map<NodeId, boolean>;

  transferee: NodeId | null;
  /** An upper bound on the index of the last membership change. Only one may be unapplied. */
  pendingConfIndex: LogIndex;
  uncommittedBytes: number;

  /** Ticks since the last message from the leader or, on a leader, since the last quorum check. */
  electionElapsed: number;
  heartbeatElapsed: number;
  electionTimeout: number;

  pendingReads: PendingRead[];
  /** Reads received before the leader's first commit in its term. As in etcd, they survive a change of term. */
  earlyReads: ReadRequest[];
  readStates: ReadState[];

  /** Outgoing messages. A Ready takes these arrays without copying, and an empty one may be a shared constant. */
  send: Sendable[];
  acks: Ack[];
  /** The values in the last Ready, used to report only changes. */
  prevRole: RaftRole;
  prevLeader: NodeId | null;
  prevHardState: HardState;
}

export function emit(peer: PeerState, event: RaftEvent): void {
  if (peer.emit !== null) peer.emit(event);
}

/** Queues a message. The first uses an array literal, because a push to an empty array reserves 17 slots. */
export function send(peer: PeerState, message: Sendable): void {
  if (peer.send.length === 0) peer.send = [message];
  else peer.send.push(message);
}

/** Queues a message that may be sent only after this Ready's write and all earlier ones are durable (thesis §3.8). */
export function sendAfterPersist(peer: PeerState, message: Ack): void {
  if (peer.acks.length === 0) peer.acks = [message];
  else peer.acks.push(message);
}

export function setLeader(peer: PeerState, leader: NodeId | null): void {
  if (peer.leader === leader) return;
  peer.leader = leader;
  if (peer.emit !== null) peer.emit({ type: "leader-changed", leader, term: peer.term });
}

export function resetElectionTimer(peer: PeerState): void {
  peer.electionElapsed = 0;
  emitElectionTimer(peer);
}

/** Traces the election timer's timeout and elapsed ticks. */
export function emitElectionTimer({ emit: listener, electionTimeout, electionElapsed }: PeerState): void {
  if (listener !== null)
    listener({ type: "election-timer-reset", timeoutTicks: electionTimeout, elapsedTicks: electionElapsed });
}

/** Whether the peer may become leader: it is a voter in either half, and is not waiting for a snapshot to be stored. */
export function isPromotable(peer: PeerState): boolean {
  return peer.own !== null && !peer.own.learner && peer.log.pendingSnapshot === null;
}
