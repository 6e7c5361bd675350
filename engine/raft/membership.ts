/**
 * Activates a configuration, from an applied entry or a snapshot. As in etcd, a change takes effect when it is applied,
 * not when it is appended as in thesis §4.1.
 */
import { byLengthThenCodeUnits } from "../base/compare.ts";
import { type ConfChange, entersJoint, leavesJoint } from "./conf-change.ts";
import {
  applySimpleChange,
  ConfChangeRefused,
  enterJoint,
  isJoint,
  isVoter,
  leaveJoint,
  type RaftMembership,
  membersOf,
} from "./configuration.ts";
import { RaftPanic } from "./events.ts";
import { newProgress, type Progress } from "./progress.ts";
import { proposeAsLeader } from "./proposals.ts";
import { advanceCommit, broadcastAppend, sendAppend } from "./replication.ts";
import { abortTransfer, becomeFollower } from "./roles.ts";
import { emit, type PeerState } from "./state.ts";
import { type ConfState, NO_DATA, type NodeId } from "./types.ts";

export function applyConfChange(peer: PeerState, change: ConfChange): ConfState {
  switchToConfig(peer, membershipAfter(peer, change));
  return peer.conf;
}

function membershipAfter(peer: PeerState, change: ConfChange): RaftMembership {
  const members: RaftMembership = { conf: peer.conf, progress: peer.progress };
  const join = progressFactory(peer);
  try {
    // An empty change with a transition passes proposal validation. etcd would panic here; this leaves the joint
    // configuration instead.
    if (leavesJoint(change) || (change.steps.length === 0 && isJoint(peer.conf))) return leaveJoint(members);
    if (peer.broken.has("change-majority-at-once"))
      return applySimpleChange(members, change.steps, join, Number.POSITIVE_INFINITY);
    if (entersJoint(change)) return enterJoint(members, change.steps, change.transition !== "explicit", join);
    return applySimpleChange(members, change.steps, join);
  } catch (error) {
    if (error instanceof ConfChangeRefused)
      throw new RaftPanic(`a committed change of membership can't be applied: ${error.rule}`, { cause: error });
    throw error;
  }
}

/** Activates the configuration from a snapshot or from disk. */
export function restoreMembers(peer: PeerState, conf: ConfState): void {
  switchToConfig(peer, membersOf(conf, progressFactory(peer)));
}

/** New members are first probed at the end of the log, since they may have it from a snapshot. */
function progressFactory(peer: PeerState): (id: NodeId) => Progress {
  const next = Math.max(peer.log.lastIndex, 1);
  return (id) => newProgress(id, next, peer.constants.limits);
}

/** Stores the membership and its derived fields, with no other effects. */
export function setMembers(peer: PeerState, members: RaftMembership): void {
  peer.conf = members.conf;
  peer.progress = members.progress;
  peer.own = members.progress.get(peer.id) ?? null;
  peer.peers = [...members.progress.values()].sort((a, b) => byLengthThenCodeUnits(a.id, b.id));
  const learners = new Set(members.conf.learners);
  for (const progress of peer.peers) progress.learner = learners.has(progress.id);
  const half = (ids: readonly NodeId[]): Progress[] => peer.peers.filter((progress) => ids.includes(progress.id));
  peer.incoming = half(members.conf.voters);
  peer.outgoing = half(members.conf.votersOutgoing);
}

function switchToConfig(peer: PeerState, members: RaftMembership): void {
  setMembers(peer, members);
  emit(peer, { type: "conf-switched", conf: peer.conf });
  if (peer.role !== "leader") return;
  const { own } = peer;
  if (own === null || own.learner) {
    // A removed leader may keep leading until the change commits, without counting itself (thesis §4.2.2).
    if (peer.constants.stepDownOnRemoval)
      becomeFollower(peer, peer.term, null, { rule: "removed", learner: own?.learner ?? false });
    return;
  }
  // A smaller quorum may commit more entries. Otherwise, start replicating to any new members.
  if (advanceCommit(peer)) broadcastAppend(peer);
  else for (const progress of peer.peers) if (progress.id !== peer.id) sendAppend(peer, progress, false);
  if (peer.transferee !== null && !isVoter(peer.conf, peer.transferee))
    abortTransfer(peer, { rule: "target-removed", to: peer.transferee });
}

/**
 * Advances the applied index. A leader that has applied the entry that entered an auto-leave joint configuration then
 * proposes to leave it (thesis §4.3; etcd AutoLeave).
 */
export function appliedTo(peer: PeerState, index: number, bytes: number): void {
  const log = peer.log;
  log.appliedTo(Math.max(index, log.applied), bytes);
  if (!peer.conf.autoLeave || peer.role !== "leader" || log.applied < peer.pendingConfIndex) return;
  const conf = peer.conf;
  const dropped = proposeAsLeader(peer, [{ type: "conf-change-v2", data: NO_DATA }]);
  emit(peer, { type: "auto-leave", conf, dropped });
}
