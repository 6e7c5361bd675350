/** The leader's handling of proposals (§8), including validation of membership changes (thesis §4.1). */
import { assert } from "../base/assert.ts";
import { type ConfChange, decodeConfChange } from "./conf-change.ts";
import { isJoint } from "./configuration.ts";
import type { Reason } from "./events.ts";
import { appendOwn, broadcastAppend } from "./replication.ts";
import { emit, type PeerState } from "./state.ts";
import { NO_DATA, type Proposal } from "./types.ts";

const REFUSED: Proposal = { type: "normal", data: NO_DATA, refused: true };

/**
 * Appends and broadcasts the proposals, or drops them all.
 *
 * @returns null, or why they were dropped
 */
export function proposeAsLeader(peer: PeerState, proposals: readonly Proposal[]): Reason | null {
  assert(peer.role === "leader", "only a leader appends");
  const why = whyDrop(peer);
  if (why !== null) return dropProposal(peer, why);
  const dropped = appendOwn(peer, replaceInvalidConfChanges(peer, proposals));
  if (dropped !== null) return dropProposal(peer, dropped);
  broadcastAppend(peer);
  return null;
}

function whyDrop(peer: PeerState): Reason | null {
  if (peer.own === null) return { rule: "not-a-member" };
  if (peer.transferee !== null) return { rule: "transfer-in-progress", to: peer.transferee };
  return null;
}

export function dropProposal(peer: PeerState, why: Reason): Reason {
  emit(peer, { type: "proposal-dropped", term: peer.term, why });
  return why;
}

/**
 * Replaces each invalid membership change with an empty entry. Validation uses the applied configuration, which may
 * lag, so `disableConfChangeValidation` can turn it off.
 */
function replaceInvalidConfChanges(peer: PeerState, proposals: readonly Proposal[]): readonly Proposal[] {
  if (proposals.every((proposal) => proposal.type === "normal")) return proposals;
  return proposals.map((proposal, i) => {
    if (proposal.type === "normal") return proposal;
    const change = decodeConfChange(proposal.type, proposal.data);
    const why = whyRefuseChange(peer, change);
    if (why !== null && !peer.constants.disableConfChangeValidation) {
      emit(peer, { type: "conf-change-refused", change, conf: peer.conf, why });
      return REFUSED;
    }
    peer.pendingConfIndex = peer.log.lastIndex + i + 1;
    return proposal;
  });
}

function whyRefuseChange(peer: PeerState, change: ConfChange): Reason | null {
  if (peer.pendingConfIndex > peer.log.applied)
    return { rule: "conf-change-pending", index: peer.pendingConfIndex, applied: peer.log.applied };
  const leaves = change.steps.length === 0;
  if (isJoint(peer.conf) && !leaves) return { rule: "leave-joint-first" };
  if (!isJoint(peer.conf) && leaves) return { rule: "not-joint" };
  return null;
}
