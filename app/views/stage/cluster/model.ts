/** Turns the state of a cluster into the view models of its members, for replays and live runs. */
import {
  type ClusterState,
  givenName,
  isDown,
  type MemberState,
  placeIn,
  type ProcessId,
  type TopologyView,
} from "../../../../engine/index.ts";
import type { MemberStrings } from "./strings.ts";

/** `isolated` is a leader that cannot reach a quorum. */
export type MemberLook = "follower" | "learner" | "candidate" | "leader" | "isolated" | "paused" | "down";

/** An isolated leader keeps its crown, because it still believes that it leads. */
export const hasCrown = (look: MemberLook): boolean => look === "leader" || look === "isolated";

export interface MemberModel {
  readonly id: ProcessId;
  /** Its name in at most three characters. */
  readonly disc: string;
  readonly look: MemberLook;
  /** The role, or the reason that the member is not running. */
  readonly role: string;
  /** Null for a server that holds no elections. */
  readonly term: string | null;
  readonly termNumber: number;
  /** A short remark on the member's edge, such as its vote. */
  readonly note: string | null;
  /** The accessible name. */
  readonly label: string;
}

export function memberModel(
  member: MemberState,
  cluster: ClusterState,
  strings: MemberStrings,
  topology?: TopologyView,
): MemberModel {
  const { id, liveness, host } = member;
  const [state, place] = [roleIn(member, cluster), placeIn(cluster.conf, id)];
  const look = lookOf(member, cluster);
  const shown = liveness === "running" ? state : liveness;
  const role = shown === "pre-candidate" ? strings.preVote : strings.roles[shown];
  const term = host === undefined ? strings.term(member.term) : null;
  const half = place === "old" || place === "new" ? strings.halves[place] : null;
  const details = isDown(liveness)
    ? [role, term && strings.lastIn(term)]
    : [strings.roles[state], half, term, liveness === "paused" && role];
  const note = look === "isolated" ? strings.lostQuorum : (half ?? voteText(member, cluster, strings, topology));
  const { full = id, disc = id } = givenName(topology, id) ?? {};
  return {
    id,
    disc,
    look,
    role,
    term,
    termNumber: member.term,
    note,
    label: strings.label(full, details.filter(Boolean)),
  };
}

/** A learner is shown as one even before it has learned that itself. */
function roleIn({ id, role, host }: MemberState, { conf }: ClusterState) {
  const place = placeIn(conf, id);
  return host ?? (place === "outside" || (place === "learner" && role === "follower") ? place : role);
}

function lookOf(member: MemberState, cluster: ClusterState): MemberLook {
  const { id, role, liveness } = member;
  if (liveness !== "running") return isDown(liveness) ? "down" : "paused";
  if (id === cluster.leader) return "leader";
  if (role === "leader") return "isolated";
  if (role === "candidate" || role === "pre-candidate") return "candidate";
  return ["learner", "outside"].includes(roleIn(member, cluster)) ? "learner" : "follower";
}

function voteText(
  { role, liveness, votes, votedFor }: MemberState,
  { conf }: ClusterState,
  strings: MemberStrings,
  topology: TopologyView | undefined,
): string | null {
  if ((role === "candidate" || role === "leader") && liveness === "running" && votes)
    return strings.votes(votes, conf.voters.length);
  return role === "follower" && !isDown(liveness) && votedFor
    ? strings.votedFor(givenName(topology, votedFor)?.short ?? votedFor)
    : null;
}
