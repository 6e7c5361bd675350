/** Links are cut and mended, and made better or worse. */
import { MILLION, MS } from "../../base/units.ts";
import type { Command, LinkEnds, LinkQuality, ProcessId, Refusal } from "../command.ts";
import type { Insides } from "../insides.ts";
import { each, known, namedOnce, unless, valid, within } from "./checks.ts";
import type { Entries } from "./entry.ts";
import { LATENCY_MAX, linkEnds, linkQuality, list, processId } from "./ranges.ts";
import { pick, someMember, type Storm } from "./storm.ts";

declare module "../command.ts" {
  interface Commands {
    /** Cuts every link between a process of one group and one of another; links inside a group are mended. */
    partition: { groups: readonly (readonly ProcessId[])[] };
    /** Exactly these directions (both, when both are named). */
    cut: { links: readonly LinkEnds[] };
    mend: { links: readonly LinkEnds[] };
    /** Mends every cut link. */
    heal: object;
    /** The quality of all links between members, from now on; messages in flight keep their arrival. */
    network: { quality: LinkQuality };
    link: { link: LinkEnds; quality: LinkQuality };
  }
}

/** Servers, clients and what else there is, with room; and both directions of every pair of a server and another. */
const PROCESSES_MAX = 64;
const LINKS_MAX = 1_024;

export const LINKS = {
  partition: {
    range: { groups: list(list(processId(), PROCESSES_MAX), 16) },
    check: ({ groups }, world) =>
      each(groups.flat(), (id) => known(id, world)) ??
      namedOnce("groups", groups.flat()) ??
      valid(groups.length >= 2 && groups.every((group) => group.length > 0), "groups", "too-few"),
    carryOut({ groups }, { traffic }) {
      traffic.mend(groups.flatMap((group) => between(group, group)));
      traffic.cut(groups.flatMap((group) => groups.flatMap((other) => (other === group ? [] : between(group, other)))));
    },
    storms: {
      partition: { weight: 3, commands: (storm) => [{ type: "partition", groups: twoGroups(storm) }] },
      "partition-one-way": { weight: 2, commands: (storm) => [{ type: "cut", links: between(...twoGroups(storm)) }] },
      isolate: { weight: 2, commands: isolate },
    },
    words: { "command.partition": ["Split the cluster", "分割集群"] },
  },
  cut: {
    range: { links: list(linkEnds(), LINKS_MAX) },
    check: ({ links }, world) =>
      exist(links, world) ??
      unless(
        links.some((link) => !world.traffic.network.isCut(link)),
        { rule: "links-already-cut" },
      ),
    carryOut: ({ links }, { traffic }) => traffic.cut(links),
    storms: { cut: { weight: 3, commands: (storm) => [{ type: "cut", links: [someLink(storm)] }] } },
    calm: () => [{ type: "heal" }],
    words: { "command.cut": ["Cut links", "切断链路"] },
  },
  mend: {
    range: { links: list(linkEnds(), LINKS_MAX) },
    check: ({ links }, world) => exist(links, world) ?? anyCut(links, world),
    carryOut: ({ links }, { traffic }) => traffic.mend(links),
    storms: { mend: { weight: 2, commands: (storm) => [{ type: "mend", links: [someLink(storm)] }] } },
    words: { "command.mend": ["Mend links", "修复链路"] },
  },
  heal: {
    range: {},
    check: (_, world) => anyCut([...world.traffic.network.all()], world),
    carryOut: (_, { traffic }) => traffic.mend(Array.from(traffic.network.all(), ({ from, to }) => ({ from, to }))),
    storms: { heal: { weight: 2, always: true, commands: () => [{ type: "heal" }] } },
    words: { "command.heal": ["Mend every link", "修复所有链路"] },
  },
  network: {
    range: { quality: linkQuality() },
    check: ({ quality }) => isPossible(quality),
    carryOut({ quality }, { core, traffic }) {
      traffic.network.setBetweenMembers(quality);
      core.tell(null, { type: "network", quality });
    },
    storms: { network: { weight: 3, commands: (storm) => [{ type: "network", quality: badNetwork(storm) }] } },
    calm: ({ network }) => [{ type: "network", quality: { ...network, lossPerMillion: 0 } }],
    words: { "command.network": ["Change the network", "更改网络"] },
  },
  link: {
    range: { link: linkEnds(), quality: linkQuality() },
    check: ({ link, quality }, world) => exist([link], world) ?? isPossible(quality),
    carryOut({ link, quality }, { core, traffic }) {
      traffic.network.link(link.from, link.to).quality = quality;
      core.tell(null, { type: "link", link, quality });
    },
    storms: {
      link: {
        weight: 2,
        commands: (storm) => [
          { type: "link", link: { from: someMember(storm), to: someMember(storm) }, quality: badNetwork(storm) },
        ],
      },
    },
    words: { "command.link": ["Change one link", "更改一条链路"] },
  },
} as const satisfies Partial<Entries>;

function between(some: readonly ProcessId[], others: readonly ProcessId[]): LinkEnds[] {
  return some.flatMap((from) => others.map((to) => ({ from, to })));
}

function exist(links: readonly LinkEnds[], { core: { cells } }: Insides): Refusal | null {
  return (
    valid(links.length > 0, "links", "empty") ??
    each(links, ({ from, to }) =>
      unless(from !== to && cells.has(from) && cells.has(to), { rule: "no-such-link", from, to }),
    )
  );
}

function anyCut(links: readonly LinkEnds[], { traffic }: Insides): Refusal | null {
  return links.some((link) => traffic.network.isCut(link)) ? null : { rule: "nothing-to-mend" };
}

function isPossible(quality: LinkQuality): Refusal | null {
  const chances = ["lossPerMillion", "duplicatePerMillion", "reorderPerMillion"] as const;
  return (
    within("latencyMin", quality.latencyMin, 1, LATENCY_MAX) ??
    within("latencyMax", quality.latencyMax, quality.latencyMin, LATENCY_MAX) ??
    each(chances, (field) => within(field, quality[field], 0, MILLION))
  );
}

function isolate(storm: Storm): readonly Command[] {
  const alone = someMember(storm);
  return [{ type: "partition", groups: [[alone], [...storm.members, ...storm.clients].filter((id) => id !== alone)] }];
}

function twoGroups({ rng, members, clients }: Storm): [ProcessId[], ProcessId[]] {
  const groups: [ProcessId[], ProcessId[]] = [[], []];
  for (const id of [...members, ...clients]) groups[rng.below(2) as 0 | 1].push(id);
  return groups;
}

function someLink({ rng, members, clients }: Storm): LinkEnds {
  const all = [...members, ...clients];
  return { from: pick(rng, all), to: pick(rng, all) };
}

function badNetwork({ rng, election }: Storm): LinkQuality {
  const latencyMax = rng.between(1 * MS, Math.max(2 * MS, Math.floor(election / 2)));
  return {
    latencyMin: rng.between(1, latencyMax),
    latencyMax,
    lossPerMillion: pick(rng, [0, 50_000, 200_000, 500_000]),
    duplicatePerMillion: pick(rng, [0, 50_000, 300_000]),
    reorderPerMillion: pick(rng, [0, 100_000, 800_000]),
  };
}
