/** Chooses the cluster on which an incident happens, and the one that cures it. */
import type { Both } from "../base/both.ts";

import { MS, SECOND } from "../base/units.ts";
import { MEMBERS_MAX } from "../bus/command.ts";
import { warmUpFor } from "../labs/described.ts";
import { withoutCluster, withParams, withServers } from "../labs/form.ts";
import type { RunConfig } from "../run/config.ts";
import { labRunConfig } from "../run/labs.ts";
import type { LabSetup } from "../systems/contract/config.ts";
import { membersIn, type SiteConfig, type Topology } from "../systems/contract/topology.ts";
import { type IncidentId, STAGED_RUN_MAX, TUNED_TIMERS } from "./incident.ts";

type Change = Pick<LabSetup, "topology" | "timers" | "preVote">;

const PRESET_MEMBERS = 3;
const ZONES = ["zone-a", "zone-b", "zone-c"] as const;
/** The first client stands in the first site, so the larger site, which is lost, comes second. */
const TWO_SITES: Topology = {
  names: [],
  sites: [
    { name: ZONES[0], members: 2, latencies: [] },
    { name: ZONES[1], members: 3, latencies: [20 * MS] },
  ],
};

const PRESETS: Partial<Record<IncidentId, Change>> = {
  "lost-site": { topology: TWO_SITES },
  "deaf-member": { preVote: false },
};

const CURES: Partial<Record<IncidentId, (config: RunConfig) => Change>> = {
  "lost-site": ({ topology = TWO_SITES }) => ({ topology: spread(topology) }),
  spikes: () => ({ timers: TUNED_TIMERS }),
  "deaf-member": () => ({ preVote: true }),
};

/** Whether the user has described a cluster that has the members and sites for this incident. */
export function fitsOwnCluster(id: IncidentId, { topology, members }: RunConfig): boolean {
  if (topology === undefined || members < PRESET_MEMBERS) return false;
  return id === "lost-site" ? topology.sites.length > 1 : id !== "replacement" || members < MEMBERS_MAX;
}

/** Without the cure, and with it. */
export function clustersFor(id: IncidentId, base: RunConfig): Both<RunConfig> {
  const cluster = fitsOwnCluster(id, base) ? base : changed(preset(base), PRESETS[id] ?? {});
  const config = underLoad(cluster, id);
  return [config, changed(config, CURES[id]?.(config) ?? {})];
}

/** Keeps what is not about the cluster, such as the lock and the release. */
function preset(base: RunConfig): RunConfig {
  if (base.lab) return labRunConfig(withServers(withoutCluster(base.lab), PRESET_MEMBERS));
  const { topology: _topology, timers: _timers, customTiming: _customTiming, ...others } = base;
  return { ...others, members: PRESET_MEMBERS, timing: "etcd", preVote: true, checkQuorum: true };
}

function changed(config: RunConfig, change: Change): RunConfig {
  const members = change.topology ? membersIn(change.topology.sites) : config.members;
  if (config.lab === undefined) return { ...config, ...change, members };
  const setup = { ...config.lab.setup, ...change };
  // Only the warm-up of a described cluster follows its timers.
  const warmUp = warmUpFor({ topology: { names: [], sites: [] }, ...setup });
  return labRunConfig({ ...withServers(config.lab, members), setup, warmUp });
}

/** Only the steady writer uses a store. A lock's first holder works on through the whole incident. */
function underLoad(config: RunConfig, id: IncidentId): RunConfig {
  if (config.lab === undefined)
    return { ...config, clients: 0, etcd: { ...config.etcd, services: false, writer: true } };
  const setup = { ...config.lab.setup, writer: true, ...(id === "replacement" && { hasSpare: true }) };
  return labRunConfig({ ...withParams(config.lab, { work: STAGED_RUN_MAX + SECOND }), setup });
}

/** Spreads the members evenly over at least three sites. A new site is as far away as the furthest one. */
function spread({ names, sites }: Topology): Topology {
  const latency = Math.max(...sites.flatMap(({ latencies }) => latencies));
  const name = ZONES.findLast((zone) => sites.every((site) => site.name !== zone)) ?? ZONES[2];
  const third: SiteConfig = { name, members: 0, latencies: sites.map(() => latency) };
  const all = sites.length < ZONES.length ? [...sites, third] : sites;
  const members = membersIn(sites);
  return { names, sites: all.map((site, i) => ({ ...site, members: Math.ceil((members - i) / all.length) })) };
}
