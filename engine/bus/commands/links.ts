/** Network commands: partition, cut and heal links, and change their latency and loss. */
import { MILLION } from "../../base/units.ts";
import type { CommandRefusal, LinkEnds, LinkQuality, ProcessId } from "../command.ts";
import type { SimContext } from "../context.ts";
import { each, known, namedOnce, unless, valid, within } from "./checks.ts";
import type { Handlers } from "./entry.ts";
import { LATENCY_MAX } from "./ranges.ts";

declare module "../command.ts" {
  interface Commands {
    /** Cuts all links between the groups and restores those within each group. */
    partition: { groups: readonly (readonly ProcessId[])[] };
    /** Cuts only the listed directions. `mend` restores them. */
    cut: { links: readonly LinkEnds[] };
    mend: { links: readonly LinkEnds[] };
    /** Restores every cut link. */
    heal: object;
    /** Sets the quality of all links between members. Messages in flight keep their arrival times. */
    network: { quality: LinkQuality };
    link: { link: LinkEnds; quality: LinkQuality };
  }
}

export const LINKS = {
  partition: {
    check: ({ groups }, sim) =>
      each(groups.flat(), (id) => known(id, sim)) ??
      namedOnce("groups", groups.flat()) ??
      valid(groups.length >= 2 && groups.every((group) => group.length > 0), "groups", "too-few"),
    execute({ groups }, { traffic }) {
      traffic.heal(groups.flatMap((group) => between(group, group)));
      traffic.cut(linksAcross(groups));
    },
  },
  cut: {
    check: ({ links }, sim) =>
      checkLinksExist(links, sim) ??
      unless(
        links.some((link) => !sim.traffic.network.isCut(link)),
        { rule: "links-already-cut" },
      ),
    execute: ({ links }, { traffic }) => traffic.cut(links),
  },
  mend: {
    check: ({ links }, sim) => checkLinksExist(links, sim) ?? anyCut(links, sim),
    execute: ({ links }, { traffic }) => traffic.heal(links),
  },
  heal: {
    check: (_, sim) => anyCut([...sim.traffic.network.all()], sim),
    execute: (_, { traffic }) => traffic.heal(Array.from(traffic.network.all(), ({ from, to }) => ({ from, to }))),
  },
  network: {
    check: ({ quality }) => validQuality(quality),
    execute({ quality }, { core, traffic }) {
      traffic.network.setBetweenMembers(quality);
      core.emit(null, { type: "network", quality });
    },
  },
  link: {
    check: ({ link, quality }, sim) => checkLinksExist([link], sim) ?? validQuality(quality),
    execute({ link, quality }, { core, traffic }) {
      traffic.network.link(link.from, link.to).quality = quality;
      core.emit(null, { type: "link", link, quality });
    },
  },
} as const satisfies Partial<Handlers>;

export function between(some: readonly ProcessId[], others: readonly ProcessId[]): LinkEnds[] {
  return some.flatMap((from) => others.map((to) => ({ from, to })));
}

export function linksAcross(groups: readonly (readonly ProcessId[])[]): LinkEnds[] {
  return groups.flatMap((group) => groups.flatMap((other) => (other === group ? [] : between(group, other))));
}

function checkLinksExist(links: readonly LinkEnds[], { core: { processes } }: SimContext): CommandRefusal | null {
  return (
    valid(links.length > 0, "links", "empty") ??
    each(links, ({ from, to }) =>
      unless(from !== to && processes.has(from) && processes.has(to), { rule: "no-such-link", from, to }),
    )
  );
}

function anyCut(links: readonly LinkEnds[], { traffic }: SimContext): CommandRefusal | null {
  return links.some((link) => traffic.network.isCut(link)) ? null : { rule: "nothing-to-mend" };
}

function validQuality(quality: LinkQuality): CommandRefusal | null {
  const chances = ["lossPerMillion", "duplicatePerMillion", "reorderPerMillion"] as const;
  return (
    within("latencyMin", quality.latencyMin, 1, LATENCY_MAX) ??
    within("latencyMax", quality.latencyMax, quality.latencyMin, LATENCY_MAX) ??
    each(chances, (field) => within(field, quality[field], 0, MILLION))
  );
}
