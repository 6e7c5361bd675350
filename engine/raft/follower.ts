/**
 * The follower's handling of leader messages, and forwarding of requests to the leader (Figure 2, receivers).
 *
 * A candidate also uses these handlers, after it has stepped down.
 */
import type { Reason } from "./events.ts";
import { ZERO } from "./log.ts";
import { restoreMembers } from "./membership.ts";
import { noteMatch } from "./progress.ts";
import { dropProposal } from "./proposals.ts";
import { emit, type PeerState, type ReadRequest, send, sendAfterPersist, setLeader } from "./state.ts";
import type {
  AppendEntries,
  EntryId,
  Heartbeat,
  InstallSnapshot,
  LogIndex,
  NodeId,
  Proposal,
  Snapshot,
} from "./types.ts";

/** Handles AppendEntries. Replies with the last matching index, or rejects with a hint (§5.3). */
export function handleAppendEntries(peer: PeerState, append: AppendEntries): void {
  const { prev, entries, from } = append;
  const log = peer.log;
  // Committed entries match every leader's log (§5.4.3), so there is nothing to check or append.
  if (prev.index < log.commit) return acknowledge(peer, from, log.commit);
  const longEnough = peer.broken.has("append-without-matching") && prev.index <= log.lastIndex;
  if (!log.holds(prev) && !longEnough) return refuseAppend(peer, from, prev);
  const keeps = peer.broken.has("keep-conflicting-entries");
  log.mergeEntries(keeps ? entries.filter(({ index }) => index > log.lastIndex) : entries);
  const lastNew = prev.index + entries.length;
  // Commit only up to the last new entry, because later entries may differ (Figure 2 AppendEntries 5).
  log.commitTo(Math.min(append.leaderCommit, lastNew));
  acknowledge(peer, from, lastNew);
}

function acknowledge(peer: PeerState, to: NodeId, index: LogIndex): void {
  sendAfterPersist(peer, {
    type: "AppendEntriesReply",
    from: peer.id,
    to,
    term: peer.term,
    rejected: false,
    index,
    hint: ZERO,
  });
}

function refuseAppend(peer: PeerState, to: NodeId, prev: EntryId): void {
  const log = peer.log;
  if (peer.emit !== null)
    peer.emit({
      type: "append-refused",
      from: to,
      why: {
        rule: "log-matching",
        prev,
        ours: { term: log.termAt(prev.index) ?? 0, index: prev.index },
        last: log.last(),
      },
    });
  // Skip our entries with a higher term than `prev`, which cannot match the leader's.
  const hint = log.lastIndexWithin(Math.min(prev.index, log.lastIndex), prev.term);
  sendAfterPersist(peer, {
    type: "AppendEntriesReply",
    from: peer.id,
    to,
    term: peer.term,
    rejected: true,
    index: prev.index,
    hint,
  });
}

export function handleHeartbeat(peer: PeerState, heartbeat: Heartbeat): void {
  peer.log.commitTo(heartbeat.leaderCommit);
  send(peer, {
    type: "HeartbeatReply",
    from: peer.id,
    to: heartbeat.from,
    term: peer.term,
    context: heartbeat.context,
  });
}

/** Handles InstallSnapshot (§7, Figure 13). */
export function handleSnapshot(peer: PeerState, message: InstallSnapshot): void {
  acknowledge(peer, message.from, restore(peer, message.snapshot) ? peer.log.lastIndex : peer.log.commit);
}

/** Returns false if the snapshot is ignored, for example because the log already contains its last entry. */
function restore(peer: PeerState, snapshot: Snapshot): boolean {
  const { last, conf } = snapshot;
  const log = peer.log;
  const ignore = (why: Reason): false => {
    if (peer.emit !== null)
      peer.emit({ type: "snapshot-ignored", snapshot: last, commit: log.commit, last: log.last(), why });
    return false;
  };
  if (last.index <= log.commit) return ignore({ rule: "behind-commit", index: last.index, commit: log.commit });
  const members = [conf.voters, conf.learners, conf.votersOutgoing];
  if (!members.some((ids) => ids.includes(peer.id))) return ignore({ rule: "not-in-snapshot-conf", conf });
  if (log.holds(last)) {
    const commit = log.commit;
    log.commitTo(last.index);
    return ignore({ rule: "already-in-log", commit });
  }
  log.restore(snapshot);
  restoreMembers(peer, conf);
  const { own } = peer;
  if (own !== null) noteMatch(own, own.next - 1);
  if (peer.emit !== null)
    peer.emit({ type: "snapshot-restored", snapshot: last, commit: log.commit, last: log.last() });
  return true;
}

/** Forwards a proposal to the leader, keeping the original proposer as the sender. */
export function forwardProposal(peer: PeerState, from: NodeId, entries: readonly Proposal[]): Reason | null {
  const to = peer.leader;
  if (to === null) return dropProposal(peer, { rule: "no-leader" });
  if (peer.constants.disableProposalForwarding) return dropProposal(peer, { rule: "forwarding-off", leader: to });
  emit(peer, { type: "proposal-forwarded", to, count: entries.length });
  send(peer, { type: "ForwardProposal", from, to, term: 0, entries });
  return null;
}

export function forwardTransfer(peer: PeerState, target: NodeId): void {
  if (peer.leader === null)
    return emit(peer, { type: "transfer-dropped", term: peer.term, why: { rule: "no-leader" } });
  send(peer, { type: "ForwardTransfer", from: target, to: peer.leader, term: peer.term });
}

export function forwardRead(peer: PeerState, { context, from }: ReadRequest): void {
  if (peer.leader === null) return dropRead(peer, context, { rule: "no-leader" });
  send(peer, { type: "ReadIndex", from, to: peer.leader, term: 0, context });
}

export function dropRead(peer: PeerState, context: string, why: Reason): void {
  emit(peer, { type: "read-index-dropped", context, term: peer.term, why });
}

/**
 * Forgets the leader, so that votes can be granted at once. The election timer keeps running (etcd MsgForgetLeader).
 */
export function forgetLeader(peer: PeerState): void {
  if (peer.readOnly === "lease-based")
    return emit(peer, { type: "forget-refused", term: peer.term, why: { rule: "lease-based-reads" } });
  if (peer.leader === null) return;
  emit(peer, { type: "leader-forgotten", leader: peer.leader, term: peer.term });
  setLeader(peer, null);
}
