/** Role transitions: follower, pre-candidate, candidate and leader (§5.1, Figure 4; PreVote: thesis §9.6). */
import { assert, present } from "../base/assert.ts";
import type { Reason } from "./events.ts";
import { becomeReplicate, resetProgress } from "./progress.ts";
import { emit, type PeerState, resetElectionTimer, setLeader } from "./state.ts";
import type { NodeId, RaftRole, Term } from "./types.ts";

/** Resets per-role state on every transition except to pre-candidate. A new term also clears the vote. */
function reset(peer: PeerState, term: Term, next: RaftRole, keepsTimer = false): void {
  if (peer.term !== term) {
    peer.term = term;
    peer.vote = null;
  }
  peer.heartbeatElapsed = 0;
  if (!keepsTimer) {
    drawElectionTimeout(peer);
    resetElectionTimer(peer);
  }
  if (peer.transferee !== null) abortTransfer(peer, { rule: "role-changed", role: next });
  peer.votes.clear();
  for (const progress of peer.peers)
    resetProgress(progress, progress.id === peer.id ? peer.log.lastIndex : 0, peer.log.lastIndex + 1);
  peer.pendingConfIndex = 0;
  peer.uncommittedBytes = 0;
  peer.pendingReads = [];
}

/** Randomised, so that split votes are rare and resolve (§5.2). */
export function drawElectionTimeout(peer: PeerState): void {
  const { electionTicks, electionSpreadTicks, draw } = peer.constants;
  const spread = peer.broken.has("same-election-timeouts") ? 0 : draw(electionSpreadTicks);
  peer.electionTimeout = electionTicks + spread;
}

function enterRole(peer: PeerState, role: RaftRole, leader: NodeId | null, why: Reason): void {
  const from = peer.role;
  peer.role = role;
  setLeader(peer, leader);
  if (peer.emit !== null) peer.emit({ type: "role-changed", from, role, term: peer.term, why });
}

/** See `TimerRule`. A leader has no election timer to keep. */
function keepsElectionTimer(peer: PeerState, { rule }: Reason): boolean {
  return (
    peer.constants.timerRule === "paper" && peer.role !== "leader" && (rule === "higher-term" || rule === "votes-lost")
  );
}

export function becomeFollower(peer: PeerState, term: Term, leader: NodeId | null, why: Reason): void {
  reset(peer, term, "follower", leader === null && keepsElectionTimer(peer, why));
  enterRole(peer, "follower", leader, why);
}

/** Starts a pre-vote, which changes neither the term nor any other durable state (thesis §9.6). */
export function becomePreCandidate(peer: PeerState, why: Reason): void {
  assert(peer.role !== "leader", "a leader does not campaign");
  peer.votes.clear();
  enterRole(peer, "pre-candidate", null, why);
}

/** Raises the term and votes for itself (§5.2). */
export function becomeCandidate(peer: PeerState, why: Reason): void {
  assert(peer.role !== "leader", "a leader does not campaign");
  reset(peer, peer.term + 1, "candidate");
  peer.vote = peer.id;
  enterRole(peer, "candidate", null, why);
}

/**
 * Becomes leader. Any entry could be an unapplied membership change, so further changes wait until the log is applied.
 *
 * @param appendFirst appends the no-op entry that lets entries of older terms commit (§5.4.2, §8)
 */
export function becomeLeader(peer: PeerState, why: Reason, appendFirst: () => void): void {
  assert(peer.role !== "follower", "a follower has to be elected first");
  const from = peer.role;
  reset(peer, peer.term, "leader");
  peer.role = "leader";
  setLeader(peer, peer.id);
  const own = present(peer.own, "the progress of a leader");
  becomeReplicate(own);
  own.active = true;
  peer.pendingConfIndex = peer.log.lastIndex;
  appendFirst();
  emit(peer, { type: "role-changed", from, role: "leader", term: peer.term, why });
}

export function abortTransfer(peer: PeerState, why: Reason): void {
  if (peer.transferee === null) return;
  emit(peer, { type: "transfer-aborted", to: peer.transferee, term: peer.term, why });
  peer.transferee = null;
}
