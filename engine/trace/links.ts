/** The quality of each link, in each direction. */
import type { Micros } from "../base/units.ts";
import { type LinkEnds, linkKey, type LinkQuality, MEMBERS_MAX, type ProcessId, processIds } from "../bus/command.ts";
import { overDistance, siteLatency } from "../bus/sites.ts";
import type { Timing } from "./timing.ts";
import type { TopologyView } from "./topology.ts";

export interface LinksView {
  /** The quality of clients' links, which a change of the network between members leaves alone. */
  readonly ofClients: LinkQuality;
  /** The directions that were given a quality of their own. */
  readonly own: readonly (LinkEnds & { readonly quality: LinkQuality })[];
}

export interface LinkConditions {
  /** The quality of the other links between members. */
  readonly network: LinkQuality;
  readonly links: LinksView;
  readonly topology: TopologyView;
}

const MEMBERS: readonly ProcessId[] = processIds("n", MEMBERS_MAX);

export const joinsMembers = ({ from, to }: LinkEnds): boolean => MEMBERS.includes(from) && MEMBERS.includes(to);

/** The quality that a direction has unless it was given its own. */
export const usualQuality = ({ network, links, topology }: LinkConditions, link: LinkEnds): LinkQuality =>
  overDistance(joinsMembers(link) ? network : links.ofClients, siteLatency(topology.sites, link));

export function qualityOf(view: LinkConditions, link: LinkEnds): LinkQuality {
  const own = view.links.own.find(({ from, to }) => from === link.from && to === link.to);
  return own?.quality ?? usualQuality(view, link);
}

/** How one direction is worse than usual. */
export interface LinkFault {
  readonly isCut: boolean;
  /** Null unless it is slower. */
  readonly latency: Micros | null;
  /** 0 unless it loses more. */
  readonly lossPerMillion: number;
}

function faultIn(quality: LinkQuality, usual: LinkQuality): LinkFault | null {
  const latency = quality.latencyMax > usual.latencyMax ? quality.latencyMax : null;
  const lossPerMillion = quality.lossPerMillion > usual.lossPerMillion ? quality.lossPerMillion : 0;
  return latency === null && lossPerMillion === 0 ? null : { isCut: false, latency, lossPerMillion };
}

const CUT: LinkFault = { isCut: true, latency: null, lossPerMillion: 0 };

/** Compares a direction with the other links. Null if it is no worse. */
export function linkFaultOf(
  view: LinkConditions & { readonly cuts: ReadonlySet<string> },
  link: LinkEnds,
): LinkFault | null {
  if (view.cuts.has(linkKey(link))) return CUT;
  return view.links.own.length === 0 ? null : faultIn(qualityOf(view, link), usualQuality(view, link));
}

/** Compares the network between members with that of the run's start. A round trip within a heartbeat interval is no fault. */
export function networkFaultOf({
  network,
  links,
  timing,
}: LinkConditions & { readonly timing: Timing }): LinkFault | null {
  const latencyMax = Math.max(links.ofClients.latencyMax, (timing.tick * timing.heartbeatTicks) / 2);
  return faultIn(network, { ...links.ofClients, latencyMax });
}
