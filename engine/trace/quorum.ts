/** The one definition of a cluster's configuration, quorum, leader and partitions, for the engine and for the page. */
import { linkKey, type ProcessId } from "../bus/command.ts";
import { isDown } from "../bus/sim-process.ts";
import type { HostRole } from "./lab-view.ts";
import type { ConfView, MemberView, QuorumView } from "./view.ts";

export interface Cluster {
  readonly members: readonly Member[];
  /** The cut directions, as `linkKey` strings. */
  readonly cuts: ReadonlySet<string>;
}

type Member = Pick<MemberView, "id" | "liveness" | "role" | "term" | "conf">;

/** The servers at one instant, as both playback modes give them to the stage. */
export interface ClusterState extends Cluster {
  readonly members: readonly (Member & MemberState)[];
  /** Until a member has a configuration, and where the servers hold no elections, every member is a voter. */
  readonly conf: ConfView;
  /** The leader or primary that the account names. */
  readonly leader: ProcessId | null;
}

export interface MemberState extends Pick<MemberView, "id" | "liveness" | "role" | "term" | "commit"> {
  /** Set for a server that holds no elections. */
  readonly host?: HostRole | undefined;
  /** The votes that a candidate or a new leader has received. A live run shows them in its tally instead. */
  readonly votes?: number;
  readonly votedFor?: ProcessId | null;
}

export const majority = (voters: number): number => Math.floor(voters / 2) + 1;

/** The voter sets. A joint configuration has two, the new one first, and each needs a majority (thesis §4.3). */
export function halvesOf({ voters, votersOutgoing }: ConfView): readonly (readonly ProcessId[])[] {
  return votersOutgoing.length > 0 ? [voters, votersOutgoing] : [voters];
}

/** Whether the members that satisfy `counts` are a majority of every voter set. */
export function isQuorum(conf: ConfView, counts: (id: ProcessId) => boolean): boolean {
  return halvesOf(conf).every((half) => half.filter(counts).length >= majority(half.length));
}

/** A member's place in the configuration. `old` and `new` are voters in only one half of a joint configuration. */
export type ConfPlace = "voter" | "old" | "new" | "learner" | "outside";

export function placeIn(conf: ConfView, id: ProcessId): ConfPlace {
  const [now, before] = [conf.voters.includes(id), conf.votersOutgoing.includes(id)];
  if (now && (before || conf.votersOutgoing.length === 0)) return "voter";
  if (now || before) return now ? "new" : "old";
  return conf.learners.includes(id) || conf.learnersNext.includes(id) ? "learner" : "outside";
}

/** The configuration of the leader, or else of the most up-to-date member. Until there is one, every member votes. */
export function newestConf(members: Iterable<MemberView>): ConfView {
  const all = [...members];
  const rank = ({ role, liveness }: MemberView): number => (isDown(liveness) ? 0 : role === "leader" ? 2 : 1);
  // A member that is cut off raises its term without learning anything, so only a leader's term counts.
  const ledTerm = ({ role, term }: MemberView): number => (role === "leader" ? term : 0);
  const [best] = all
    .filter(({ conf }) => conf !== null && conf.voters.length > 0)
    .sort((a, b) => rank(b) - rank(a) || ledTerm(b) - ledTerm(a) || b.applied - a.applied);
  return best?.conf ?? { voters: all.map(({ id }) => id), votersOutgoing: [], learners: [], learnersNext: [] };
}

/** Whether the link works in both directions. */
export function linked(cuts: Cluster["cuts"], a: ProcessId, b: ProcessId): boolean {
  return !cuts.has(linkKey({ from: a, to: b })) && !cuts.has(linkKey({ from: b, to: a }));
}

/** The running members that a running member can exchange messages with, itself included. */
export function reachedBy<Some extends Pick<Member, "id" | "liveness">>(
  { id, liveness }: Pick<Member, "id" | "liveness">,
  { members, cuts }: { readonly members: readonly Some[]; readonly cuts: Cluster["cuts"] },
): Some[] {
  return liveness === "running" ? members.filter((one) => one.liveness === "running" && linked(cuts, id, one.id)) : [];
}

function reachesQuorum(member: Member, cluster: Cluster, termMax = Number.POSITIVE_INFINITY): boolean {
  const reached = reachedBy(member, cluster).filter(({ term }) => term <= termMax);
  return member.conf !== null && isQuorum(member.conf, (voter) => reached.some(({ id }) => id === voter));
}

/** The leader that reaches a quorum in its term. Any other member in the leader's role is stale. */
export function leaderOf(cluster: Cluster): Member | undefined {
  return cluster.members.find((member) => member.role === "leader" && reachesQuorum(member, cluster, member.term));
}

/** Whether any member reaches a quorum, so that a leader can be elected. */
export function hasQuorum(cluster: Cluster): boolean {
  return cluster.members.some((member) => reachesQuorum(member, cluster));
}

/**
 * Counts connected voters. Null in a joint configuration, where one count is meaningless.
 *
 * @param around the member whose side is counted. Default: the leader's side, or else the largest
 */
export function quorumOf(cluster: Cluster, conf: ConfView, around?: ProcessId | null): QuorumView | null {
  if (conf.votersOutgoing.length > 0) return null;
  const leader = leaderOf(cluster)?.id ?? null;
  const sides = cluster.members
    .filter(({ id }) => id === (around ?? leader ?? id))
    .map((member) => reachedBy(member, cluster).filter(({ id }) => conf.voters.includes(id)).length);
  return { leader, together: Math.max(0, ...sides), all: conf.voters.length, needs: majority(conf.voters.length) };
}

/**
 * The sides of a partition, in the order of their first members. Empty if the cluster is connected. A link that works
 * one way joins its ends.
 */
export function sidesOf(ids: readonly ProcessId[], cuts: Cluster["cuts"]): ProcessId[][] {
  if (cuts.size === 0) return [];
  const sides: ProcessId[][] = [];
  for (const id of ids) {
    if (sides.some((side) => side.includes(id))) continue;
    const found = new Set([id]);
    for (const from of found)
      for (const to of ids)
        if (!cuts.has(linkKey({ from, to })) || !cuts.has(linkKey({ from: to, to: from }))) found.add(to);
    sides.push(ids.filter((one) => found.has(one)));
  }
  return sides.length > 1 ? sides : [];
}

/** Whether nothing that the process sends can reach another server. */
export function isIsolated(from: ProcessId, servers: readonly ProcessId[], cuts: Cluster["cuts"]): boolean {
  const others = servers.filter((to) => to !== from);
  return others.length > 0 && others.every((to) => cuts.has(linkKey({ from, to })));
}
