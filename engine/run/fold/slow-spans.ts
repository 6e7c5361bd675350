/** Turns the running fsyncs and the links' qualities into intervals of the account. */
import type { Micros } from "../../base/units.ts";
import { type LinkEnds, linkKey, type LinkQuality } from "../../bus/command.ts";
import { overDistance, siteLatency } from "../../bus/sites.ts";
import type { DiskWait, SlowLink } from "../../trace/cost.ts";
import { networkFaultOf } from "../../trace/links.ts";
import type { SlowView } from "../../trace/view.ts";
import type { ConditionsView } from "./conditions.ts";
import type { Intervals } from "./intervals.ts";

export function updateDiskWaits(waits: Intervals<DiskWait>, syncs: SlowView["syncs"], at: Micros): void {
  for (const key of waits.openKeys) if (!syncs.some(({ id }) => id === key)) waits.close(key, { to: at });
  for (const { id, from } of syncs) if (waits.openIn(id) === undefined) waits.open(id, { process: id, from });
}

export function updateSlowLinks(spans: Intervals<SlowLink>, view: ConditionsView, at: Micros): void {
  const { network, links, topology } = view;
  const slow = new Map<string, Omit<SlowLink, "id" | "to">>();
  const addIfSlow = (link: LinkEnds | null, { latencyMax, lossPerMillion }: LinkQuality): void => {
    const usual = overDistance(links.ofClients, link === null ? 0 : siteLatency(topology.sites, link));
    const [isSlow, isLossy] = [latencyMax > usual.latencyMax, lossPerMillion > usual.lossPerMillion];
    if (!isSlow && !isLossy) return;
    // The key has the quality too, so that a change of it begins a new interval.
    slow.set(`${link && linkKey(link)} ${latencyMax} ${lossPerMillion}`, {
      link,
      latencyMax,
      lossPerMillion,
      isSlow,
      isLossy,
      from: at,
    });
  };
  if (networkFaultOf(view) !== null) addIfSlow(null, network);
  for (const { quality, ...link } of links.own) addIfSlow(link, quality);
  for (const key of spans.openKeys) if (!slow.has(key)) spans.close(key, { to: at });
  for (const [key, content] of slow) if (spans.openIn(key) === undefined) spans.open(key, content);
}
