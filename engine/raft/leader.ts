/** The leader's handling of replies, reports and requests (Figure 2, rules for leaders; etcd stepLeader). */
import { RaftPanic, type Reason } from "./events.ts";
import {
  becomeProbe,
  becomeReplicate,
  canBumpCommit,
  freeInflight,
  noteMatch,
  noteRefused,
  type Progress,
  viewOf,
} from "./progress.ts";
import { noteHeartbeatAnswer, serveEarlyReads } from "./read-index.ts";
import { advanceCommit, broadcastAppend, changeProgress, sendAppend, sendTimeoutNow } from "./replication.ts";
import { abortTransfer, becomeFollower } from "./roles.ts";
import { emit, type PeerState, resetElectionTimer } from "./state.ts";
import type { AppendEntriesReply, HeartbeatReply, NodeId } from "./types.ts";

export function handleAppendReply(peer: PeerState, from: Progress, reply: AppendEntriesReply): void {
  from.active = true;
  if (reply.rejected) return handleRejection(peer, from, reply);
  if (reply.index > peer.log.lastIndex)
    throw new RaftPanic(
      `${reply.from} acknowledges ${reply.index}, beyond the leader's last entry ${peer.log.lastIndex}`,
    );
  const moved = noteMatch(from, reply.index);
  if (!moved && !(from.match === reply.index && from.state === "probe")) return;
  if (peer.emit !== null) peer.emit({ type: "match-advanced", peer: from.id, match: from.match, next: from.next });
  if (from.state === "probe") {
    changeProgress(peer, from, "replicating", () => becomeReplicate(from));
  } else if (from.state === "replicate") {
    freeInflight(from, reply.index);
  } else if (from.match + 1 >= peer.log.firstIndex) {
    // The follower's log reaches ours again, whether or not the snapshot arrived.
    changeProgress(peer, from, "recovered", () => {
      becomeProbe(from);
      becomeReplicate(from);
    });
  }
  if (advanceCommit(peer)) {
    serveEarlyReads(peer);
    broadcastAppend(peer);
  } else if (from.id !== peer.id && canBumpCommit(from, peer.log.commit)) {
    sendAppend(peer, from, true);
  }
  if (from.id === peer.id) return;
  while (sendAppend(peer, from, false)); // refill the flow-control window
  if (from.id === peer.transferee && from.match === peer.log.lastIndex) {
    emit(peer, { type: "timeout-now-sent", to: from.id, after: "caught-up" });
    sendTimeoutNow(peer, from.id);
  }
}

/** Handles a rejected append by moving the next index back, a whole term at a time (§5.3). */
function handleRejection(peer: PeerState, from: Progress, reply: AppendEntriesReply): void {
  const { hint, index } = reply;
  emit(peer, { type: "append-refusal-received", from: from.id, index, hint });
  const mayMatch = hint.term > 0 ? peer.log.lastIndexWithin(hint.index, hint.term).index : hint.index;
  if (!noteRefused(from, index, mayMatch)) return;
  if (peer.emit !== null)
    peer.emit({ type: "progress-changed", peer: from.id, cause: "decreased", before: null, after: viewOf(from) });
  if (from.state === "replicate") changeProgress(peer, from, "probing", () => becomeProbe(from));
  sendAppend(peer, from, true);
}

/** A heartbeat reply unpauses the follower: one more append may be sent, even if its window is full. */
export function handleHeartbeatReply(peer: PeerState, from: Progress, reply: HeartbeatReply): void {
  if (from.paused || !from.active)
    changeProgress(peer, from, "heartbeat-answered", () => {
      from.active = true;
      from.paused = false;
    });
  if (from.match < peer.log.lastIndex || from.state === "probe") sendAppend(peer, from, true);
  noteHeartbeatAnswer(peer, reply);
}

/** Appends may have been lost, so go back to probing. */
export function noteUnreachable(peer: PeerState, member: Progress): void {
  changeProgress(peer, member, "unreachable", () => {
    if (member.state === "replicate") becomeProbe(member);
  });
}

/** A snapshot arrived or failed. The next append waits for an append reply or a heartbeat reply. */
export function noteSnapshotStatus(peer: PeerState, member: Progress, ok: boolean): void {
  if (member.state !== "snapshot") return;
  changeProgress(peer, member, ok ? "snapshot-succeeded" : "snapshot-failed", () => {
    if (!ok) member.pendingSnapshot = 0;
    becomeProbe(member);
  });
  member.paused = true;
}

/** Transfers leadership once the target has the whole log (thesis §3.10). */
export function transferTo(peer: PeerState, target: Progress): void {
  const to = target.id;
  const refuse = (why: Reason): void => emit(peer, { type: "transfer-refused", to, term: peer.term, why });
  if (target.learner) return refuse({ rule: "learner", id: to });
  if (peer.transferee === to) return refuse({ rule: "same-target", to });
  if (peer.transferee !== null) abortTransfer(peer, { rule: "new-target", to });
  if (to === peer.id) return refuse({ rule: "to-self" });
  emit(peer, { type: "transfer-started", to, term: peer.term });
  resetElectionTimer(peer); // the transfer must finish within one election timeout
  peer.transferee = to;
  if (target.match < peer.log.lastIndex) {
    sendAppend(peer, target, true);
    return;
  }
  emit(peer, { type: "timeout-now-sent", to, after: "request" });
  sendTimeoutNow(peer, to);
}

/** CheckQuorum, run once per election timeout: steps down unless a quorum has responded (thesis §6.2). */
export function checkQuorumActive(peer: PeerState): void {
  const silent = (half: readonly Progress[]): boolean => {
    let active = 0;
    for (const member of half) if (member.active || member.id === peer.id) active += 1;
    return half.length > 0 && active < Math.floor(half.length / 2) + 1;
  };
  if (silent(peer.incoming) || silent(peer.outgoing)) stepDown(peer);
  for (const member of peer.peers) if (member.id !== peer.id) member.active = false;
}

function stepDown(peer: PeerState): void {
  const voters: readonly NodeId[] = peer.peers.filter((member) => !member.learner).map((member) => member.id);
  const active = voters.filter((id) => id === peer.id || peer.progress.get(id)?.active === true);
  const why = { rule: "quorum-inactive", active, voters } as const;
  emit(peer, { type: "step-down", term: peer.term, why });
  becomeFollower(peer, peer.term, null, why);
}
