/** Derives the cluster's status for the headline: which member leads, or why none does. */
import {
  type ConfView,
  hasQuorum,
  isDown,
  type LabServerView,
  leaderOf,
  majority,
  type MemberView,
  newestConf,
  type ProcessId,
  share,
  sidesOf,
  type SimulationView,
} from "../../../engine/index.ts";
import type { Mirror } from "../../playback/store/mirror.ts";

export type ClusterStatus =
  | { readonly is: "leads" | "alone"; readonly leader: ProcessId; readonly term: number }
  | { readonly is: "campaign" | "pre-campaign"; readonly candidate: ProcessId; readonly term: number }
  | { readonly is: "campaigns"; readonly count: number }
  | { readonly is: "majority-down"; readonly up: number; readonly members: number; readonly needed: number }
  | { readonly is: "majority-apart"; readonly members: number; readonly needed: number }
  /** A joint configuration needs a majority in each half. */
  | { readonly is: "majority-joint"; readonly voters: string; readonly outgoing: string }
  /** For systems without elections: the servers that accept writes, and the number of replicas. */
  | { readonly is: "primaries"; readonly primaries: readonly ProcessId[]; readonly replicas: number }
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
}

type Server = Pick<LabServerView, "id" | "role">;
type Facts = Pick<SimulationView, "members" | "cuts"> & { readonly servers?: readonly Server[] };

const isUp = (member: MemberView): boolean => !isDown(member.liveness);

function clusterStatusOf(all: readonly MemberView[], conf: ConfView, cuts: ReadonlySet<string>): ClusterStatus {
  if (all.length === 0) return { is: "starting" };
  const members = conf.voters.length;
  const needed = majority(members);
  const running = all.filter((member) => member.liveness === "running");
  const runs = (id: ProcessId): boolean => running.some((member) => member.id === id);
  const cluster = { members: all, cuts };
  const latest = (a: MemberView, b: MemberView): number => b.term - a.term;
  const active = leaderOf(cluster);
  const leader = active ?? all.filter((member) => isUp(member) && member.role === "leader").sort(latest)[0];
  if (leader !== undefined) return { is: leader === active ? "leads" : "alone", leader: leader.id, term: leader.term };
  if (!hasQuorum({ members: all.map((member) => ({ ...member, conf })), cuts })) {
    if (conf.votersOutgoing.length > 0) return { is: "majority-joint", ...halves(conf) };
    const up = conf.voters.filter(runs).length;
    return up < needed ? { is: "majority-down", up, members, needed } : { is: "majority-apart", members, needed };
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

function primariesOf(members: Facts["members"], servers: readonly Server[]): ClusterStatus {
  const up = servers.filter(({ id }) => {
    const member = members.get(id);
    return member !== undefined && isUp(member);
  });
  const primaries = up.filter(({ role }) => role === "primary").map(({ id }) => id);
  return { is: "primaries", primaries, replicas: up.length - primaries.length };
}

export function headline({ members, cuts, servers = [] }: Facts): Headline {
  const all = [...members.values()];
  const conf = newestConf(all);
  const voters = all.filter(({ id }) => conf.voters.includes(id));
  const groups = sidesOf([...members.keys()], cuts).sort((a, b) => b.length - a.length);
  return {
    status: servers.length > 0 ? primariesOf(members, servers) : clusterStatusOf(all, conf, cuts),
    up: voters.filter(isUp).length,
    members: conf.voters.length,
    learners: new Set([...conf.learners, ...conf.learnersNext]).size,
    absent: [...conf.voters, ...conf.learners].some((id) => !members.has(id)),
    joint: conf.votersOutgoing.length > 0 ? halves(conf) : null,
    commit: Math.max(0, ...all.map((member) => member.commit)),
    groups: groups.length > 1 ? groups : [],
  };
}

const NO_SERVERS: readonly LabServerView[] = [];

/** Returns the same object while the headline is unchanged. */
export function headlineSelector(): (view: Pick<Mirror, "at" | "members" | "cuts" | "lab" | "recovery">) => Headline {
  let last: Headline | null = null;
  let seen = 0;
  let restoreCount = 0;
  const make = memoLast((members: Mirror["members"], cuts: Mirror["cuts"], servers: readonly LabServerView[]) =>
    headline({ members, cuts, servers }),
  );
  return ({ at, members, cuts, lab, recovery }) => {
    const next = make(members, cuts, lab?.servers ?? NO_SERVERS);
    // The only member that knew of a commit may restart without that knowledge. The entry is still committed.
    const known = at < seen || recovery.restoreCount !== restoreCount ? 0 : (last?.commit ?? 0);
    seen = at;
    restoreCount = recovery.restoreCount;
    last = share(last, { ...next, commit: Math.max(next.commit, known) });
    return last;
  };
}

/** Caches a function's last result while its arguments are identical. */
function memoLast<In extends readonly unknown[], Out>(make: (...from: In) => Out): (...from: In) => Out {
  let last: { readonly from: In; readonly out: Out } | null = null;
  return (...from) => {
    if (last !== null && last.from.length === from.length && last.from.every((part, i) => part === from[i]))
      return last.out;
    last = { from, out: make(...from) };
    return last.out;
  };
}
