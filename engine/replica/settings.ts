/** Applies a run's Raft settings to a peer. */
import { type BrokenRules, isRaftRule } from "../raft/broken.ts";
import type { Peer } from "../raft/peer.ts";
import type { RaftSettings } from "../bus/command.ts";

export const NO_SETTINGS: RaftSettings = { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] };

export function applySettings(peer: Peer, settings: RaftSettings): void {
  peer.setPreVote(settings.preVote);
  // Lease-based reads require CheckQuorum, so leave that mode while the two settings change.
  peer.setReadOnly("safe");
  peer.setCheckQuorum(settings.checkQuorum);
  peer.setReadOnly(settings.readOnly);
  peer.setBroken(brokenIn(settings));
}

/** The disabled rules that belong to the Raft core. The replica handles the others. */
export function brokenIn({ broken }: RaftSettings): BrokenRules {
  return new Set(broken.filter(isRaftRule));
}
