/**
 * The entry point of the Raft core: `Peer` (like etcd's RawNode), with functions to create and restore one.
 *
 * A peer is a deterministic state machine with no clock, disk, network or RNG of its own. The host calls `tick` and
 * `step`, then takes the resulting writes and messages from `ready()`. Calling it once per batch gives group commit.
 */
import { assert } from "../base/assert.ts";
import { type BrokenRules, NO_BROKEN_RULES } from "./broken.ts";
import type { ConfChange } from "./conf-change.ts";
import { allVoters, isCoherent, NO_CONF } from "./configuration.ts";
import { type ProgressView, RaftPanic } from "./events.ts";
import type {
  Completion,
  Limits,
  PeerConfig,
  PeerStart,
  PeerStatus,
  RaftInput,
  ReadOnlyMode,
  Ready,
  StepError,
} from "./interface.ts";
import { RaftLog } from "./log.ts";
import { appliedTo, applyConfChange, restoreMembers, setMembers } from "./membership.ts";
import { copyOfProgress, viewOf } from "./progress.ts";
import { advance, hasReady, takeReady } from "./ready.ts";
import { becomeFollower, drawElectionTimeout } from "./roles.ts";
import { type Constants, emitElectionTimer, type PeerState } from "./state.ts";
import { step } from "./step.ts";
import { tick, ticksUntilDue } from "./ticks.ts";
import type { ConfState, HardState, LogEntry, LogIndex, NodeId, RaftRole, Term } from "./types.ts";

export type {
  Completion,
  RaftInput,
  Limits,
  PeerConfig,
  PeerStart,
  PeerStatus,
  Persist,
  ReadOnlyMode,
  ReadState,
  Ready,
  Sendable,
  StepError,
  WriteReport,
} from "./interface.ts";

export interface Peer {
  /** Handles one input. A rejected input returns an error and changes nothing. */
  step(input: RaftInput): undefined | StepError;
  /** Advances time by at most `ticksUntilDue()` ticks. Equivalent to that many calls with 1. */
  tick(ticks: number): void;
  /** Ticks until the next timer fires; Infinity if none will. */
  ticksUntilDue(): number;

  hasReady(): boolean;
  /** Returns the pending work, or null. Each item is returned only once. */
  ready(): Ready | null;
  /** Reports that work from a Ready is done. The peer receives its own acknowledgements here, not over the network. */
  advance(done: Completion): void;

  /** To be called when an entry that changes the membership is applied; returns the membership now in force. */
  applyConfChange(change: ConfChange): ConfState;
  /** Discards entries up to `index`, which a snapshot of the host covers. */
  compact(index: LogIndex): void;
  /** Returns the peer's state. Cheap, because the log is shared and copied only on truncation. */
  checkpoint(): PeerCheckpoint;

  readonly id: NodeId;
  readonly role: RaftRole;
  readonly term: Term;
  readonly leader: NodeId | null;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** The membership in force. */
  readonly conf: ConfState;
  status(): PeerStatus;
  entry(index: LogIndex): LogEntry | null;
  /** The replication progress of each member, in id order. Meaningful only on a leader. */
  progress(): readonly { readonly id: NodeId; readonly progress: ProgressView }[];

  setPreVote(on: boolean): void;
  setCheckQuorum(on: boolean): void;
  setReadOnly(mode: ReadOnlyMode): void;
  /** Disables these rules and enables all others. */
  setBroken(rules: BrokenRules): void;
  /** Overrides the randomized timeout until the next role change. */
  setElectionTimeout(ticks: number): void;
}

export class PeerConfigInvalid extends Error {
  override readonly name = "PeerConfigInvalid";
}

/** Creates a peer from its persisted state, as a follower with no known leader. */
export function createPeer(config: PeerStart): Peer {
  const { restored } = config;
  if (!isCoherent(restored.conf)) throw new PeerConfigInvalid("the restored membership contradicts itself");
  const constants = constantsOf(config);
  const { maxCommittedBytesPerReady } = constants.limits;
  const peer = newState(config, constants, new RaftLog(restored.base, restored.entries, maxCommittedBytesPerReady));
  restoreMembers(peer, restored.conf);
  if (restored.hardState !== null) loadHardState(peer, restored.hardState);
  if (restored.applied > peer.log.applied) appliedTo(peer, restored.applied, 0);
  const why = { rule: "started" } as const;
  becomeFollower(peer, peer.term, null, why);
  peer.prevHardState = { term: peer.term, vote: peer.vote, commit: peer.log.commit };
  if (peer.emit !== null)
    peer.emit({
      type: "started",
      voters: allVoters(peer.conf),
      term: peer.term,
      commit: peer.log.commit,
      applied: peer.log.applied,
      last: peer.log.last(),
    });
  return new RaftPeer(peer);
}

/** `forget-vote` drops the vote on load, not on write, or the invariant checks would fail at the first vote. */
function loadHardState(peer: PeerState, { term, vote, commit }: HardState): void {
  if (commit > peer.log.lastIndex)
    throw new RaftPanic(
      `the restored commit ${commit} is beyond the restored log, which ends at ${peer.log.lastIndex}`,
    );
  peer.term = term;
  peer.vote = peer.broken.has("forget-vote") ? null : vote;
  peer.log.commit = Math.max(commit, peer.log.commit); // a snapshot's entries are committed even if the hard state lags
}

function constantsOf(config: PeerConfig): Constants {
  const { electionTicks, heartbeatTicks } = config;
  if (!Number.isSafeInteger(heartbeatTicks) || heartbeatTicks < 1)
    throw new PeerConfigInvalid("the heartbeat interval must be a tick at least");
  if (!Number.isSafeInteger(electionTicks) || electionTicks <= heartbeatTicks)
    throw new PeerConfigInvalid("the election timeout must be longer than the heartbeat interval");
  const spread = config.electionSpreadTicks ?? electionTicks;
  if (!Number.isSafeInteger(spread) || spread < 1)
    throw new PeerConfigInvalid("the spread of the election timeout must be a tick at least");
  const no = Number.POSITIVE_INFINITY;
  const limits: Limits = {
    maxMessageBytes: no,
    maxInflightMessages: no,
    maxInflightBytes: no,
    maxUncommittedBytes: no,
    maxCommittedBytesPerReady: no,
    ...config.limits,
  };
  for (const [name, limit] of Object.entries(limits))
    if (!(limit > 0) && name !== "maxMessageBytes") throw new PeerConfigInvalid(`${name} must be more than zero`);
  return {
    electionTicks,
    electionSpreadTicks: spread,
    timerRule: config.timerRule ?? "etcd",
    heartbeatTicks,
    stepDownOnRemoval: config.stepDownOnRemoval ?? false,
    disableProposalForwarding: config.disableProposalForwarding ?? false,
    disableConfChangeValidation: config.disableConfChangeValidation ?? false,
    limits,
    asyncStorage: config.asyncStorage,
    draw: config.draw,
    snapshot: config.snapshot,
  };
}

function newState(config: PeerConfig, constants: Constants, log: RaftLog): PeerState {
  const peer: PeerState = {
    constants,
    id: config.id,
    log,
    emit: config.emit,
    preVote: config.preVote ?? false,
    checkQuorum: config.checkQuorum ?? false,
    readOnly: config.readOnly ?? "safe",
    broken: config.broken ?? NO_BROKEN_RULES,
    role: "follower",
    term: 0,
    vote: null,
    leader: null,
    conf: NO_CONF,
    progress: new Map(),
    own: null,
    peers: [],
    incoming: [],
    outgoing: [],
    votes: new Map(),
    transferee: null,
    pendingConfIndex: 0,
    uncommittedBytes: 0,
    electionElapsed: 0,
    heartbeatElapsed: 0,
    electionTimeout: config.electionTicks,
    pendingReads: [],
    earlyReads: [],
    readStates: [],
    send: [],
    acks: [],
    prevRole: "follower",
    prevLeader: null,
    prevHardState: { term: 0, vote: null, commit: 0 },
  };
  log.emit = config.emit;
  checkLease(peer.readOnly, peer.checkQuorum);
  return peer;
}

/** CheckQuorum renews the lease; without it the lease would never end (thesis §6.4.1). */
function checkLease(readOnly: ReadOnlyMode, checkQuorum: boolean): void {
  if (readOnly === "lease-based" && !checkQuorum)
    throw new PeerConfigInvalid("lease-based reads need the quorum check");
}

class RaftPeer implements Peer {
  readonly #peer: PeerState;

  constructor(peer: PeerState) {
    this.#peer = peer;
  }

  step(input: RaftInput): undefined | StepError {
    return step(this.#peer, input);
  }

  tick(ticks: number): void {
    assert(ticks >= 1 && ticks <= ticksUntilDue(this.#peer), "ticks must be between 1 and ticksUntilDue()");
    tick(this.#peer, ticks);
  }

  ticksUntilDue(): number {
    return ticksUntilDue(this.#peer);
  }

  hasReady(): boolean {
    return hasReady(this.#peer);
  }

  ready(): Ready | null {
    return takeReady(this.#peer);
  }

  advance(done: Completion): void {
    advance(this.#peer, done);
  }

  applyConfChange(change: ConfChange): ConfState {
    return applyConfChange(this.#peer, change);
  }

  compact(index: LogIndex): void {
    this.#peer.log.compact(index);
  }

  checkpoint(): PeerCheckpoint {
    return save(this.#peer);
  }

  get id(): NodeId {
    return this.#peer.id;
  }

  get role(): RaftRole {
    return this.#peer.role;
  }

  get term(): Term {
    return this.#peer.term;
  }

  get leader(): NodeId | null {
    return this.#peer.leader;
  }

  get commit(): LogIndex {
    return this.#peer.log.commit;
  }

  get applied(): LogIndex {
    return this.#peer.log.applied;
  }

  get firstIndex(): LogIndex {
    return this.#peer.log.firstIndex;
  }

  get lastIndex(): LogIndex {
    return this.#peer.log.lastIndex;
  }

  get conf(): ConfState {
    return this.#peer.conf;
  }

  status(): PeerStatus {
    const peer = this.#peer;
    return {
      id: peer.id,
      role: peer.role,
      term: peer.term,
      vote: peer.vote,
      leader: peer.leader,
      commit: peer.log.commit,
      applied: peer.log.applied,
      firstIndex: peer.log.firstIndex,
      last: peer.log.last(),
      transferee: peer.transferee,
      conf: peer.conf,
    };
  }

  entry(index: LogIndex): LogEntry | null {
    return this.#peer.log.entryAt(index);
  }

  progress(): readonly { readonly id: NodeId; readonly progress: ProgressView }[] {
    return this.#peer.peers.map((progress) => ({ id: progress.id, progress: viewOf(progress) }));
  }

  setPreVote(on: boolean): void {
    this.#peer.preVote = on;
  }

  setCheckQuorum(on: boolean): void {
    checkLease(this.#peer.readOnly, on);
    this.#peer.checkQuorum = on;
  }

  setReadOnly(mode: ReadOnlyMode): void {
    checkLease(mode, this.#peer.checkQuorum);
    this.#peer.readOnly = mode;
  }

  setBroken(rules: BrokenRules): void {
    const peer = this.#peer;
    const same = peer.broken.has("same-election-timeouts");
    peer.broken = rules;
    if (rules.has("same-election-timeouts") === same) return;
    drawElectionTimeout(peer);
    emitElectionTimer(peer);
  }

  setElectionTimeout(ticks: number): void {
    assert(Number.isSafeInteger(ticks) && ticks > 0, "the election timeout must be a positive integer");
    this.#peer.electionTimeout = ticks;
  }
}

/**
 * A peer's complete state as plain data, except its config and the host's RNG. `restorePeer` resumes from it exactly.
 */
export type PeerCheckpoint = Readonly<ReturnType<typeof save>>;

function save(peer: PeerState) {
  return {
    id: peer.id,
    log: peer.log.save(),
    preVote: peer.preVote,
    checkQuorum: peer.checkQuorum,
    readOnly: peer.readOnly,
    broken: [...peer.broken],
    role: peer.role,
    term: peer.term,
    vote: peer.vote,
    leader: peer.leader,
    conf: peer.conf,
    progress: peer.peers.map(copyOfProgress),
    votes: [...peer.votes],
    transferee: peer.transferee,
    pendingConfIndex: peer.pendingConfIndex,
    uncommittedBytes: peer.uncommittedBytes,
    electionElapsed: peer.electionElapsed,
    heartbeatElapsed: peer.heartbeatElapsed,
    electionTimeout: peer.electionTimeout,
    pendingReads: peer.pendingReads.map((read) => ({ ...read, acks: [...read.acks] })),
    earlyReads: peer.earlyReads.slice(),
    readStates: peer.readStates.slice(),
    send: peer.send.slice(),
    acks: peer.acks.slice(),
    prevRole: peer.prevRole,
    prevLeader: peer.prevLeader,
    prevHardState: peer.prevHardState,
  };
}

export function restorePeer(config: PeerConfig, saved: PeerCheckpoint): Peer {
  assert(config.id === saved.id, "the checkpoint belongs to another peer");
  const constants = constantsOf(config);
  const log = RaftLog.load(saved.log, constants.limits.maxCommittedBytesPerReady);
  const peer = newState(config, constants, log);
  Object.assign(peer, {
    ...saved,
    log,
    broken: new Set(saved.broken),
    progress: new Map(saved.progress.map((one) => [one.id, copyOfProgress(one)])),
    votes: new Map(saved.votes),
    pendingReads: saved.pendingReads.map((read) => ({ ...read, acks: new Map(read.acks) })),
    earlyReads: saved.earlyReads.slice(),
    readStates: saved.readStates.slice(),
    send: saved.send.slice(),
    acks: saved.acks.slice(),
  } satisfies Partial<PeerState>);
  setMembers(peer, peer);
  return new RaftPeer(peer);
}
