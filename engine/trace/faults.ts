/** Describes the faults that the servers have at one moment, each as briefly as it can be said. */
import type { Micros } from "../base/units.ts";
import { type LinkEnds, linkKey, type ProcessId } from "../bus/command.ts";
import { type Account, cutsAt, lostSitesAt, spansAt } from "./account.ts";
import type { SlowLink } from "./cost.ts";
import { sidesOf } from "./quorum.ts";
import { covers } from "./spans.ts";

export type ServerFault =
  | { readonly is: "site"; readonly site: string }
  | { readonly is: "down" | "paused" | "disk" | "apart" | "deaf" | "unheard"; readonly who: readonly ProcessId[] }
  | { readonly is: "cut" | "one-way"; readonly link: LinkEnds }
  | { readonly is: "cuts"; readonly count: number }
  /** The worst of the links. `where` is one direction, one member's links, or null for more than that. */
  | { readonly is: "slow" | "lossy"; readonly where: LinkEnds | ProcessId | null; readonly amount: number };

/**
 * The worst come first. A member that is down has no other fault.
 * @param members those that count, which a removed one does not
 */
export function faultsAt(account: Account, at: Micros, members: readonly ProcessId[]): ServerFault[] {
  const inState = (kind: "down" | "paused"): ProcessId[] =>
    members.filter((id) => spansAt(account, at, kind).some(({ process }) => process === id));
  const down = inState("down");
  const up = members.filter((id) => !down.includes(id));
  const waiting = up.filter((id) => account.cost.diskWaits.some((wait) => wait.process === id && covers(wait, at)));
  const lost = lostSitesAt(account, at);
  const ofMembers = [
    { is: "down", who: down.filter((id) => !lost.some((site) => site.members.includes(id))) },
    { is: "paused", who: inState("paused") },
    { is: "disk", who: waiting },
  ] as const;
  const slow = account.cost.slowLinks.filter(
    (one) => covers(one, at) && (one.link === null || (up.includes(one.link.from) && up.includes(one.link.to))),
  );
  return [
    ...lost.map(({ name }): ServerFault => ({ is: "site", site: name })),
    ...ofMembers.filter(({ who }) => who.length > 0),
    ...cutFaults(up, cutsAt(account, at)),
    ...linkFaults(slow),
  ];
}

function cutFaults(up: readonly ProcessId[], cuts: ReadonlySet<string>): ServerFault[] {
  const all = up.flatMap((from) => up.flatMap((to) => (cuts.has(linkKey({ from, to })) ? { from, to } : [])));
  const [link] = all;
  if (link === undefined) return [];
  const oneWay = all.filter(({ from, to }) => !cuts.has(linkKey({ from: to, to: from })));
  if (oneWay.length === 0) {
    const [, ...smaller] = sidesOf(up, cuts).sort((a, b) => b.length - a.length);
    if (smaller.length > 0 && up.length > 2) return smaller.map((who) => ({ is: "apart", who }));
    return all.length === 2 ? [{ is: "cut", link }] : [{ is: "cuts", count: all.length / 2 }];
  }
  if (all.length === 1) return [{ is: "one-way", link }];
  const isWhole = oneWay.length === all.length && all.length === up.length - 1;
  if (isWhole && all.every(({ to }) => to === link.to)) return [{ is: "deaf", who: [link.to] }];
  if (isWhole && all.every(({ from }) => from === link.from)) return [{ is: "unheard", who: [link.from] }];
  return [{ is: "cuts", count: (all.length + oneWay.length) / 2 }];
}

function linkFaults(links: readonly SlowLink[]): ServerFault[] {
  const faultOf = (is: "slow" | "lossy", some: readonly SlowLink[], field: "latencyMax" | "lossPerMillion") =>
    some.length === 0 ? [] : [{ is, where: placeOf(some), amount: Math.max(...some.map((one) => one[field])) }];
  return [
    ...faultOf(
      "slow",
      links.filter(({ isSlow }) => isSlow),
      "latencyMax",
    ),
    ...faultOf(
      "lossy",
      links.filter(({ isLossy }) => isLossy),
      "lossPerMillion",
    ),
  ];
}

function placeOf(links: readonly SlowLink[]): LinkEnds | ProcessId | null {
  const first = links[0]?.link ?? null;
  if (first === null || links.length === 1) return first;
  const isOf = (id: ProcessId): boolean => links.every(({ link }) => link?.from === id || link?.to === id);
  return [first.from, first.to].find(isOf) ?? null;
}
