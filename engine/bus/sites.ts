/** Sites: groups of machines that fail together, and that are a fixed latency apart. */
import type { Micros } from "../base/units.ts";
import type { LinkEnds, LinkQuality, ProcessId } from "./command.ts";

export const SITES_MAX = 3;

/** A process that no site lists, such as a terminal or a member that was added later, is near to all of them. */
export interface Site {
  readonly name: string;
  readonly members: readonly ProcessId[];
  readonly clients: readonly ProcessId[];
  /** The one-way latency to each earlier site. */
  readonly latencies: readonly Micros[];
}

/** -1 for a process that is in no site. */
export const siteIndexOf = (sites: readonly Site[], id: ProcessId): number =>
  sites.findIndex(({ members, clients }) => members.includes(id) || clients.includes(id));

/** The time that the distance between two sites takes. 0 within a site. */
export function siteLatency(sites: readonly Site[], { from, to }: LinkEnds): Micros {
  const [one, other] = [siteIndexOf(sites, from), siteIndexOf(sites, to)];
  return sites[Math.max(one, other)]?.latencies[Math.min(one, other)] ?? 0;
}

/** No command can make a link faster than its distance allows, so a repair needs to know nothing about sites. */
export function overDistance(quality: LinkQuality, least: Micros): LinkQuality {
  if (least <= quality.latencyMin) return quality;
  return { ...quality, latencyMin: least, latencyMax: Math.max(least, quality.latencyMax) };
}
