/** Dispatches one input: first the term rules common to all roles (§5.1), then the current role's handler. */
import { unreachable } from "../base/assert.ts";
import { confChangeProposal } from "./conf-change.ts";
import { handleRequestVote, ignoredByLease, refuseVote, startElection, tallyVote } from "./elections.ts";
import type { Reason } from "./events.ts";
import {
  dropRead,
  forgetLeader,
  forwardProposal,
  forwardRead,
  forwardTransfer,
  handleAppendEntries,
  handleHeartbeat,
  handleSnapshot,
} from "./follower.ts";
import type { RaftInput, StepError } from "./interface.ts";
import { handleAppendReply, handleHeartbeatReply, noteSnapshotStatus, noteUnreachable, transferTo } from "./leader.ts";
import { ZERO } from "./log.ts";
import { whyBadProposals, whyMalformed } from "./malformed.ts";
import type { Progress } from "./progress.ts";
import { dropProposal, proposeAsLeader } from "./proposals.ts";
import { askReadAsLeader } from "./read-index.ts";
import { becomeFollower } from "./roles.ts";
import { emit, type PeerState, type ReadRequest, resetElectionTimer, sendAfterPersist, setLeader } from "./state.ts";
import {
  isFromLeader,
  type LeaderMessage,
  type Message,
  type NodeId,
  type Proposal,
  type TimeoutNow,
} from "./types.ts";

export function step(peer: PeerState, input: RaftInput): undefined | StepError {
  switch (input.type) {
    case "message":
      return stepMessage(peer, input.message);
    case "campaign":
      startElection(peer, { rule: "campaign-asked" });
      return undefined;
    case "propose":
      return propose(peer, peer.id, input.proposals);
    case "propose-conf-change":
      return propose(peer, peer.id, [confChangeProposal(input.change)]);
    case "read-index":
      askRead(peer, { context: input.context, from: peer.id });
      return undefined;
    case "transfer-leadership":
      transfer(peer, input.to);
      return undefined;
    case "forget-leader":
      if (peer.role === "follower") forgetLeader(peer);
      return undefined;
    case "unreachable":
      withProgress(peer, input.peer, (member) => noteUnreachable(peer, member));
      return undefined;
    case "snapshot-status":
      withProgress(peer, input.peer, (member) => noteSnapshotStatus(peer, member, input.ok));
      return undefined;
    default:
      return unreachable(input);
  }
}

/** Handles a network message. Rejects malformed messages and replies from unknown members. */
function stepMessage(peer: PeerState, message: Message): undefined | StepError {
  const detail = whyMalformed(peer.id, message);
  if (detail !== null) return { error: "malformed-message", why: { rule: "malformed", detail } };
  if (isReply(message) && !peer.progress.has(message.from))
    return { error: "peer-not-found", why: { rule: "unknown-member", id: message.from } };
  return receive(peer, message);
}

function isReply(message: Message): boolean {
  switch (message.type) {
    case "HeartbeatReply":
    case "AppendEntriesReply":
    case "RequestVoteReply":
    case "ReadIndexReply":
      return true;
    default:
      return false;
  }
}

/**
 * Applies the term rules (§5.1) and dispatches by role. Forwarded proposals and reads have term 0 and skip the rules.
 */
export function receive(peer: PeerState, message: Message): undefined | StepError {
  const { term } = message;
  if (term !== peer.term && term !== 0) {
    if (term < peer.term) {
      receiveLowerTerm(peer, message);
      return undefined;
    }
    if (!receiveHigherTerm(peer, message)) return undefined;
  }
  if (message.type === "RequestVote") {
    handleRequestVote(peer, message);
    return undefined;
  }
  if (peer.role === "leader") return stepLeader(peer, message);
  if (peer.role === "follower") return stepFollower(peer, message);
  return stepCandidate(peer, message);
}

/** Steps down for a higher term, except for pre-votes. Returns false if the message must be ignored. */
function receiveHigherTerm(peer: PeerState, message: Message): boolean {
  if (message.type === "RequestVote") {
    if (ignoredByLease(peer, message)) return false;
    if (message.pre) return true;
  }
  if (peer.role === "leader" && peer.broken.has("ignore-higher-term")) return true;
  // A pre-vote is granted with the term that was asked about; nobody has reached it yet.
  if (message.type === "RequestVoteReply" && message.pre && message.granted) return true;
  emit(peer, { type: "higher-term-seen", message, term: peer.term });
  const leader = isFromLeader(message) ? message.from : null;
  const why: Reason = { rule: "higher-term", theirs: message.term, ours: peer.term, message: message.type };
  becomeFollower(peer, message.term, leader, why);
  return true;
}

/**
 * Handles a message from an older term. With CheckQuorum or PreVote, an election might never depose the stale leader,
 * so reply to it with our term (etcd; thesis §9.6).
 */
function receiveLowerTerm(peer: PeerState, message: Message): void {
  const why: Reason = { rule: "lower-term", theirs: message.term, ours: peer.term };
  if ((peer.checkQuorum || peer.preVote) && (message.type === "Heartbeat" || message.type === "AppendEntries")) {
    sendAfterPersist(peer, {
      type: "AppendEntriesReply",
      from: peer.id,
      to: message.from,
      term: peer.term,
      rejected: false,
      index: 0,
      hint: ZERO,
    });
  } else if (message.type === "RequestVote" && message.pre) {
    refuseVote(peer, message, why);
  } else {
    emit(peer, { type: "message-ignored", message, term: peer.term, why });
  }
}

function stepLeader(peer: PeerState, message: Message): undefined | StepError {
  if (message.type === "ForwardProposal") return dropped(proposeAsLeader(peer, message.entries));
  if (message.type === "ReadIndex") {
    askReadAsLeader(peer, message);
    return undefined;
  }
  const from = peer.progress.get(message.from);
  if (from === undefined) {
    emit(peer, { type: "member-unknown", id: message.from });
    return undefined;
  }
  if (message.type === "AppendEntriesReply") handleAppendReply(peer, from, message);
  else if (message.type === "HeartbeatReply") handleHeartbeatReply(peer, from, message);
  else if (message.type === "ForwardTransfer") transferTo(peer, from);
  else ignoreInRole(peer, message);
  return undefined;
}

function stepFollower(peer: PeerState, message: Message): undefined | StepError {
  if (isFromLeader(message)) {
    resetElectionTimer(peer);
    setLeader(peer, message.from);
    handleLeaderMessage(peer, message);
  } else if (message.type === "TimeoutNow") handleTimeoutNow(peer, message);
  else if (message.type === "ForwardProposal") return dropped(forwardProposal(peer, message.from, message.entries));
  else if (message.type === "ForwardTransfer") forwardTransfer(peer, message.from);
  else if (message.type === "ReadIndex") forwardRead(peer, message);
  else if (message.type === "ReadIndexReply") peer.readStates.push({ context: message.context, index: message.index });
  else ignoreInRole(peer, message);
  return undefined;
}

function stepCandidate(peer: PeerState, message: Message): undefined | StepError {
  if (isFromLeader(message)) {
    // Another member won this term (§5.2).
    becomeFollower(peer, message.term, message.from, { rule: "leader-exists", leader: message.from });
    handleLeaderMessage(peer, message);
  } else if (message.type === "RequestVoteReply" && message.pre === (peer.role === "pre-candidate"))
    tallyVote(peer, message);
  else if (message.type === "TimeoutNow")
    emit(peer, { type: "timeout-now-ignored", from: message.from, term: peer.term, role: peer.role });
  else if (message.type === "ForwardProposal") return dropped(dropProposal(peer, { rule: "no-leader" }));
  else ignoreInRole(peer, message);
  return undefined;
}

function handleLeaderMessage(peer: PeerState, message: LeaderMessage): void {
  if (message.type === "Heartbeat") handleHeartbeat(peer, message);
  else if (message.type === "AppendEntries") handleAppendEntries(peer, message);
  else handleSnapshot(peer, message);
}

/** Leadership transfer: campaign immediately, skipping the pre-vote (thesis §3.10). */
function handleTimeoutNow(peer: PeerState, { from }: TimeoutNow): void {
  emit(peer, { type: "timeout-now-received", from, term: peer.term });
  startElection(peer, { rule: "leadership-transfer", from });
}

function ignoreInRole(peer: PeerState, message: Message): void {
  emit(peer, { type: "message-ignored", message, term: peer.term, why: { rule: "not-for-role", role: peer.role } });
}

function propose(peer: PeerState, from: NodeId, proposals: readonly Proposal[]): undefined | StepError {
  const detail = whyBadProposals(proposals);
  if (detail !== null) return { error: "malformed-message", why: { rule: "malformed", detail } };
  if (peer.role === "leader") return dropped(proposeAsLeader(peer, proposals));
  if (peer.role === "follower") return dropped(forwardProposal(peer, from, proposals));
  return dropped(dropProposal(peer, { rule: "no-leader" }));
}

function dropped(why: Reason | null): undefined | StepError {
  return why === null ? undefined : { error: "proposal-dropped", why };
}

function askRead(peer: PeerState, request: ReadRequest): void {
  if (peer.role === "leader") askReadAsLeader(peer, request);
  else if (peer.role === "follower") forwardRead(peer, request);
  else dropRead(peer, request.context, { rule: "not-for-role", role: peer.role });
}

function transfer(peer: PeerState, to: NodeId): void {
  if (peer.role === "leader") withProgress(peer, to, (target) => transferTo(peer, target));
  else if (peer.role === "follower") forwardTransfer(peer, to);
  else emit(peer, { type: "transfer-refused", to, term: peer.term, why: { rule: "not-for-role", role: peer.role } });
}

/** Runs `act` with the member's progress. Does nothing unless the peer is the leader. */
function withProgress(peer: PeerState, id: NodeId, act: (member: Progress) => void): void {
  if (peer.role !== "leader") return;
  const member = peer.progress.get(id);
  if (member === undefined) emit(peer, { type: "member-unknown", id });
  else act(member);
}
