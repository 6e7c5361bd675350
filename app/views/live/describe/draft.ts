/** A description of a cluster as it is typed, and the edits that change more than one of its fields. */
import { MS, processIds, type RunConfig, timingOf } from "../../../../engine/index.ts";
import { sitesOf } from "../../../../engine/api/topology.ts";

export interface DraftMember {
  readonly name: string;
  /** An index into the draft's sites. */
  readonly site: number;
}

/** Times are in milliseconds. */
export interface Draft {
  readonly members: readonly DraftMember[];
  /** Only this many sites are in use. The others keep their names and latencies for a later preset. */
  readonly siteCount: number;
  readonly sites: readonly string[];
  readonly within: string;
  /** In the order of `PAIRS`. */
  readonly between: readonly string[];
  readonly heartbeat: string;
  readonly election: string;
  readonly preVote: boolean;
  readonly writer: boolean;
}

/** Each pair of sites, the earlier site first. */
const PAIRS = [
  [0, 1],
  [0, 2],
  [1, 2],
] as const;

const SITE_NAMES = ["site-a", "site-b", "site-c"];
const WITHIN = 1 * MS;
const BETWEEN = 10 * MS;

export const PRESETS = [
  { sites: 1, members: 3 },
  { sites: 2, members: 5 },
  { sites: 3, members: 5 },
] as const;

export type Preset = (typeof PRESETS)[number];

export const sitesIn = ({ sites, siteCount }: Draft): string[] => sites.slice(0, siteCount).map((name) => name.trim());

export const pairsIn = ({ siteCount }: Draft): (readonly [number, number])[] =>
  PAIRS.filter(([, later]) => later < siteCount);

export const sizeOf = ({ members }: Draft, site: number): number => members.filter((one) => one.site === site).length;

/** The id that each member will have. A run numbers its members site by site. */
export function idsOf({ members }: Draft): string[] {
  const ids = processIds("n", members.length);
  const ordered = [...members.entries()].toSorted(([, a], [, b]) => a.site - b.site).map(([row]) => row);
  return members.map((_, row) => ids[ordered.indexOf(row)] ?? "");
}

/** The description of a run, or a starting point if it has none. */
export function draftOf(config: RunConfig): Draft {
  const { topology, lab, preVote } = config;
  const sites = sitesOf(topology, 0);
  const within = topology ? config.network.latencyMin : WITHIN;
  const { tick, electionTicks, heartbeatTicks } = timingOf(topology ? config : { timing: "etcd" });
  const timers = config.timers ?? {
    heartbeatMs: (tick * heartbeatTicks) / MS,
    electionMs: (tick * electionTicks) / MS,
  };
  const hasWriter = (lab ? lab.setup?.writer : config.etcd?.writer) === true;
  return {
    members: processIds("n", config.members).map((id, i) => ({
      name: topology?.names[i] ?? "",
      site: topology ? sites.findIndex(({ members }) => members.includes(id)) : 0,
    })),
    siteCount: topology?.sites.length ?? 1,
    sites: SITE_NAMES.map((name, i) => sites[i]?.name ?? name),
    within: String(within / MS),
    between: PAIRS.map(([earlier, later]) =>
      String(Math.max(within, sites[later]?.latencies[earlier] ?? BETWEEN) / MS),
    ),
    heartbeat: String(timers.heartbeatMs),
    election: String(timers.electionMs),
    preVote,
    // Without the example services or a lock's clients, nothing else would show what a fault costs.
    writer: hasWriter || (topology === undefined && lab === undefined),
  };
}

/** Fills the sites in order and as evenly as possible, such as 2 + 2 + 1. */
function spread(names: readonly string[], siteCount: number): DraftMember[] {
  const sites = names.map((_, i) => i % siteCount).toSorted((a, b) => a - b);
  return names.map((name, i) => ({ name, site: sites[i] ?? 0 }));
}

const hasNames = (members: readonly DraftMember[]): boolean => members.some(({ name }) => name.trim() !== "");

/** Once a member has a name, the members are the user's own, and a preset only spreads them over its sites. */
export function withPreset(draft: Draft, preset: Preset): Draft {
  const count = hasNames(draft.members) ? Math.max(draft.members.length, preset.sites) : preset.members;
  const names = Array.from({ length: count }, (_, i) => draft.members[i]?.name ?? "");
  return { ...draft, siteCount: preset.sites, members: spread(names, preset.sites) };
}

/** The new member joins the smallest site. */
export function withMemberAdded(draft: Draft): Draft {
  const sizes = sitesIn(draft).map((_, site) => sizeOf(draft, site));
  return { ...draft, members: [...draft.members, { name: "", site: sizes.indexOf(Math.min(...sizes)) }] };
}

/** Replaces the members. One that keeps its name also keeps its site. */
export function withNames(draft: Draft, names: readonly string[]): Draft {
  const members = spread(names, draft.siteCount).map((member) => {
    const known = draft.members.find(({ name }) => member.name !== "" && name.trim() === member.name);
    return { ...member, site: known?.site ?? member.site };
  });
  return { ...draft, members };
}

/** Brings back earlier members, whose sites a preset may have removed since. */
export function withMembers(draft: Draft, members: readonly DraftMember[]): Draft {
  return { ...draft, members: members.map(({ name, site }) => ({ name, site: Math.min(site, draft.siteCount - 1) })) };
}
