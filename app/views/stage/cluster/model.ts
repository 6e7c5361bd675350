/** The view model of a cluster's members, which a replay and a live run both produce. */
import { isDown, type MemberRole, type ProcessId, type ProcessLiveness } from "../../../../engine/index.ts";

/** `isolated` is a leader that cannot reach a quorum. */
export type MemberLook = "follower" | "learner" | "candidate" | "leader" | "isolated" | "paused" | "down";

export interface MemberModel {
  readonly id: ProcessId;
  readonly look: MemberLook;
  /** The role, or the reason that the member is not running. */
  readonly role: string;
  /** Null for a server that holds no elections. */
  readonly term: string | null;
  /** A short remark on the member's edge, such as its vote. */
  readonly note: string | null;
  /** The accessible name. */
  readonly label: string;
}

/** @param leads whether the account names this server as the leader or the primary */
export function memberLook(role: MemberRole, liveness: ProcessLiveness, leads: boolean): MemberLook {
  if (liveness !== "running") return isDown(liveness) ? "down" : "paused";
  if (leads || role === "leader") return leads ? "leader" : "isolated";
  return role === "pre-candidate" ? "candidate" : role;
}
