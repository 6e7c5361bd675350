/**
 * Election and heartbeat timers, in ticks (§5.2; etcd tickElection, tickHeartbeat).
 *
 * Ticks can be delivered in batches of up to `ticksUntilDue`, so an idle cluster costs one step per heartbeat instead
 * of one per tick.
 */
import { startElection } from "./elections.ts";
import { checkQuorumActive } from "./leader.ts";
import { heartbeatContext } from "./read-index.ts";
import { broadcastHeartbeat } from "./replication.ts";
import { abortTransfer } from "./roles.ts";
import { isPromotable, type PeerState, resetElectionTimer } from "./state.ts";

/** Ticks until a timer fires. Infinity for a peer that cannot campaign, although its timer keeps counting. */
export function ticksUntilDue(peer: PeerState): number {
  const { electionTicks, heartbeatTicks } = peer.constants;
  if (peer.role === "leader")
    return Math.max(1, Math.min(electionTicks - peer.electionElapsed, heartbeatTicks - peer.heartbeatElapsed));
  return isPromotable(peer) ? Math.max(1, peer.electionTimeout - peer.electionElapsed) : Number.POSITIVE_INFINITY;
}

export function tick(peer: PeerState, ticks: number): void {
  peer.electionElapsed += ticks;
  if (peer.role === "leader") return tickLeader(peer, ticks);
  if (peer.electionElapsed < peer.electionTimeout || !isPromotable(peer)) return;
  const waited = peer.electionElapsed;
  resetElectionTimer(peer);
  startElection(peer, { rule: "election-timeout", ticks: waited });
}

function tickLeader(peer: PeerState, ticks: number): void {
  peer.heartbeatElapsed += ticks;
  if (peer.electionElapsed >= peer.constants.electionTicks) {
    peer.electionElapsed = 0;
    if (peer.checkQuorum) checkQuorumActive(peer);
    if (peer.transferee !== null) abortTransfer(peer, { rule: "transfer-timeout" });
    if (peer.role !== "leader") return;
  }
  if (peer.heartbeatElapsed < peer.constants.heartbeatTicks) return;
  peer.heartbeatElapsed = 0;
  if (peer.emit !== null) peer.emit({ type: "heartbeat-timer-reset", timeoutTicks: peer.constants.heartbeatTicks });
  broadcastHeartbeat(peer, heartbeatContext(peer));
}
