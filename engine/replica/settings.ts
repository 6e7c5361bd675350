/** A run's settings, as a peer takes them. */
import { type BrokenRules, isRaftRule } from "../raft/broken.ts";
import type { Peer } from "../raft/peer.ts";
import type { Settings } from "../sim/command.ts";

export const NO_SETTINGS: Settings = { preVote: false, checkQuorum: false, readOnly: "safe", broken: [] };

export function takeSettings(peer: Peer, settings: Settings): void {
  peer.setPreVote(settings.preVote);
  // A lease is never without the check, also not between the two.
  peer.setReadOnly("safe");
  peer.setCheckQuorum(settings.checkQuorum);
  peer.setReadOnly(settings.readOnly);
  peer.setBroken(brokenIn(settings));
}

/** Those that are Raft's; the rest are kept, or not, by the replica. */
export function brokenIn({ broken }: Settings): BrokenRules {
  return new Set(broken.filter(isRaftRule));
}
