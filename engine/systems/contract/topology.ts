/** An operator's description of a cluster: what its members are called, and where they stand. */
import type { Micros } from "../../base/units.ts";
import { processIds } from "../../bus/command.ts";
import type { Site } from "../../bus/sites.ts";

export interface SiteConfig {
  readonly name: string;
  /** The number of its members. Each site takes the next members in order, so that its lanes lie together. */
  readonly members: number;
  /** The one-way latency to each earlier site. Within a site, the run's network applies. */
  readonly latencies: readonly Micros[];
}

export interface Topology {
  /** In the members' order. A member whose name is empty or missing is shown by its id. */
  readonly names: readonly string[];
  readonly sites: readonly SiteConfig[];
}

export const membersIn = (sites: readonly SiteConfig[]): number => sites.reduce((sum, site) => sum + site.members, 0);

/** @param clients the number of lettered clients. They take the sites in turn */
export function sitesOf(topology: Topology | undefined, clients: number): Site[] {
  const { sites = [] } = topology ?? {};
  return sites.map(({ name, members, latencies }, i) => ({
    name,
    members: processIds("n", membersIn(sites.slice(0, i + 1))).slice(-members),
    clients: processIds("c", clients).filter((_, client) => client % sites.length === i),
    latencies,
  }));
}
