/**
 * ReadIndex: linearizable reads that bypass the log (thesis §6.4; lease-based: §6.4.1).
 *
 * "safe": the leader notes its commit index and confirms its leadership with a round of heartbeats that carry the
 * request's context. A reply counts for that request and all earlier ones.
 * "lease-based": the leader assumes that a quorum it heard from within the election timeout has elected no other
 * leader, which depends on the clocks.
 */
import { jointVoteResult } from "./quorum.ts";
import { broadcastHeartbeat, committedInOwnTerm } from "./replication.ts";
import { emit, type PeerState, type ReadRequest, send } from "./state.ts";
import type { HeartbeatReply, LogIndex, NodeId } from "./types.ts";

/** Handles a read on the leader. It waits until an entry of the leader's term is committed (§8, §5.4.2). */
export function askReadAsLeader(peer: PeerState, request: ReadRequest): void {
  if (!committedInOwnTerm(peer) && !peer.broken.has("read-before-first-commit")) {
    emit(peer, {
      type: "read-index-waits",
      context: request.context,
      from: request.from,
      why: { rule: "commit-own-term-first", term: peer.term, commit: peer.log.commit },
    });
    peer.earlyReads.push(request);
    return;
  }
  serveRead(peer, request);
}

/** Whether there is a single voter. etcd then replies even before the term's first commit, which can be stale. */
function isSingleVoter({ incoming, outgoing }: PeerState): boolean {
  return outgoing.length === 0 && incoming.length === 1;
}

function serveRead(peer: PeerState, request: ReadRequest): void {
  const index = peer.log.commit;
  if (isSingleVoter(peer)) return confirm(peer, request, index);
  emit(peer, { type: "read-index-asked", context: request.context, from: request.from, index });
  if (peer.readOnly === "lease-based" || peer.broken.has("read-without-quorum")) return confirm(peer, request, index);
  const { context, from } = request;
  // Ignore a duplicate request.
  if (peer.pendingReads.some((read) => read.context === context)) return;
  const acks = new Map<NodeId, boolean>();
  acks.set(peer.id, true);
  peer.pendingReads.push({ context, from, index, acks });
  broadcastHeartbeat(peer, context);
}

/** Serves the reads that were waiting for the first commit of this term. */
export function serveEarlyReads(peer: PeerState): void {
  if (peer.earlyReads.length === 0 || !committedInOwnTerm(peer)) return;
  const requests = peer.earlyReads;
  peer.earlyReads = [];
  for (const request of requests) serveRead(peer, request);
}

/** The context for heartbeats: that of the newest read, which also confirms the older ones. */
export function heartbeatContext(peer: PeerState): string | null {
  return peer.pendingReads.length === 0 ? null : (peer.pendingReads.at(-1)?.context ?? null);
}

export function noteHeartbeatAnswer(peer: PeerState, reply: HeartbeatReply): void {
  if (reply.context === null) return;
  const { pendingReads, conf } = peer;
  const answered = pendingReads.findIndex((read) => read.context === reply.context);
  for (const read of pendingReads.slice(0, answered + 1)) read.acks.set(reply.from, true);
  const waits = pendingReads.findIndex(
    (read) => jointVoteResult(conf.voters, conf.votersOutgoing, read.acks) !== "won",
  );
  for (const read of pendingReads.splice(0, waits < 0 ? pendingReads.length : waits)) confirm(peer, read, read.index);
}

function confirm(peer: PeerState, request: ReadRequest, index: LogIndex): void {
  const { context, from } = request;
  emit(peer, { type: "read-index-confirmed", context, to: from, index });
  if (from === peer.id) peer.readStates.push({ context, index });
  else send(peer, { type: "ReadIndexReply", from: peer.id, to: from, term: peer.term, context, index });
}
