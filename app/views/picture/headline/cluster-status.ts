/** Derives the cluster's status for the headline: which member leads, or why none does. */
import {
  type ClusterState,
  type ConfView,
  hasQuorum,
  isDown,
  majority,
  type MemberState,
  type ProcessId,
  share,
  sidesOf,
} from "../../../../engine/index.ts";
import type { Mirror } from "../../../shared/view/mirror.ts";
import { clusterOf } from "../../../shared/view/facts.ts";

export type ClusterStatus =
  | { readonly is: "leads" | "alone" | "leaderPaused"; readonly leader: ProcessId; readonly term: number }
  | { readonly is: "campaign" | "pre-campaign"; readonly candidate: ProcessId; readonly term: number }
  | { readonly is: "campaigns"; readonly count: number }
  | { readonly is: "majority-down"; readonly running: number; readonly members: number; readonly needed: number }
  | { readonly is: "majority-apart"; readonly members: number; readonly needed: number }
  /** A joint configuration needs a majority in each half. */
  | { readonly is: "majority-joint"; readonly voters: string; readonly outgoing: string }
  /** For systems without elections: the servers that accept writes, and the number of replicas. */
  | { readonly is: "primaries"; readonly primaries: readonly ProcessId[]; readonly replicas: number }
  /** Servers that take no part in replication, whether they are up or not. */
  | { readonly is: "independent"; readonly count: number }
  | { readonly is: "waiting" | "starting" };

export interface Headline {
  readonly status: ClusterStatus;
  /** These counts refer to the current configuration. */
  readonly up: number;
  readonly members: number;
  readonly learners: number;
  /** Whether any configured member is not on the stage. */
  readonly absent: boolean;
  /** The member lists of a joint configuration, or null if it is not joint. */
  readonly joint: { readonly voters: string; readonly outgoing: string } | null;
  /** The highest index that any member knew to be committed, even if that member has since crashed. */
  readonly commit: number;
  /** The sides of a partition, the largest first. Empty if there is only one. */
  readonly groups: readonly (readonly ProcessId[])[];
  /** A member that still acts as the leader on another side than the leader's. */
  readonly rival: ProcessId | null;
}

const isUp = (member: MemberState): boolean => !isDown(member.liveness);

function clusterStatusOf({ members: all, conf, cuts, leader: active }: ClusterState): ClusterStatus {
  if (all.length === 0) return { is: "starting" };
  if (all.length > 1 && all.every(({ host }) => host === "alone")) return { is: "independent", count: all.length };
  if (all.some(({ host }) => host !== undefined)) {
    const primaries = all.flatMap((member) => (isUp(member) && member.host !== "replica" ? member.id : []));
    return { is: "primaries", primaries, replicas: all.filter(isUp).length - primaries.length };
  }
  const members = conf.voters.length;
  const needed = majority(members);
  const running = all.filter((member) => member.liveness === "running");
  const runs = (id: ProcessId): boolean => running.some((member) => member.id === id);
  const latest = (a: MemberState, b: MemberState): number => b.term - a.term;
  // A paused leader cannot learn that the others have moved on to a later term.
  const isDeposed = ({ liveness, term }: MemberState): boolean =>
    liveness === "paused" && all.filter((one) => conf.voters.includes(one.id) && one.term > term).length >= needed;
  const leaders = all.filter((member) => isUp(member) && member.role === "leader" && !isDeposed(member)).sort(latest);
  const leader = leaders.find(({ id }) => id === active) ?? leaders[0];
  if (leader?.liveness === "paused") return { is: "leaderPaused", leader: leader.id, term: leader.term };
  if (leader) return { is: leader.id === active ? "leads" : "alone", leader: leader.id, term: leader.term };
  if (!hasQuorum({ members: all.map((member) => ({ ...member, conf })), cuts })) {
    if (conf.votersOutgoing.length > 0) return { is: "majority-joint", ...halves(conf) };
    const count = conf.voters.filter(runs).length;
    return count < needed
      ? { is: "majority-down", running: count, members, needed }
      : { is: "majority-apart", members, needed };
  }
  const candidates = running.filter((member) => member.role === "candidate").sort(latest);
  const [first, second] = candidates;
  if (first !== undefined) {
    return second === undefined
      ? { is: "campaign", candidate: first.id, term: first.term }
      : { is: "campaigns", count: candidates.length };
  }
  const asking = running.find((member) => member.role === "pre-candidate");
  if (asking !== undefined) return { is: "pre-campaign", candidate: asking.id, term: asking.term + 1 };
  return { is: "waiting" };
}

const halves = ({ voters, votersOutgoing }: ConfView): { readonly voters: string; readonly outgoing: string } => ({
  voters: voters.join(" "),
  outgoing: votersOutgoing.join(" "),
});

export function headline(cluster: ClusterState): Headline {
  const { members, conf, cuts } = cluster;
  const ids = members.map(({ id }) => id);
  const [status, groups] = [clusterStatusOf(cluster), sidesOf(ids, cuts).sort((a, b) => b.length - a.length)];
  const others = groups.filter((side) => side.every((id) => id !== cluster.leader)).flat();
  return {
    status,
    up: members.filter((member) => conf.voters.includes(member.id) && isUp(member)).length,
    members: conf.voters.length,
    learners: new Set([...conf.learners, ...conf.learnersNext]).size,
    absent: [...conf.voters, ...conf.learners].some((id) => !ids.includes(id)),
    joint: conf.votersOutgoing.length > 0 ? halves(conf) : null,
    commit: Math.max(0, ...members.map((member) => member.commit)),
    groups,
    rival: members.find(({ id, role }) => role === "leader" && others.includes(id))?.id ?? null,
  };
}

/** Returns the same object while the headline is unchanged. */
export function headlineSelector(): (
  view: Parameters<typeof clusterOf>[0] & Pick<Mirror, "at" | "recovery">,
) => Headline {
  let last: Headline | null = null;
  let seen = 0;
  let restoreCount = 0;
  return (view) => {
    const next = headline(clusterOf(view));
    // The only member that knew of a commit may restart without that knowledge. The entry is still committed.
    const known = view.at < seen || view.recovery.restoreCount !== restoreCount ? 0 : (last?.commit ?? 0);
    [seen, restoreCount] = [view.at, view.recovery.restoreCount];
    last = share(last, { ...next, commit: Math.max(next.commit, known) });
    return last;
  };
}
