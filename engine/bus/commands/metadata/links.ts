/** Schemas, fuzz generators and UI strings for network faults. */
import { MS } from "../../../base/units.ts";
import type { Command, LinkEnds, LinkQuality, ProcessId } from "../../command.ts";
import type { MetadataTable } from "../entry.ts";
import { linkEnds, linkQuality, list, processId } from "../ranges.ts";
import { pick, someMember, type RandomFault } from "../random-fault.ts";
import { between } from "../links.ts";

/**
 * Generous limits for a command in a link. Processes include servers, clients and auxiliary processes; links include
 * both directions between each server and every other process.
 */
const PROCESSES_MAX = 64;
const LINKS_MAX = 1_024;

export const LINKS_METADATA = {
  partition: {
    range: { groups: list(list(processId(), PROCESSES_MAX), 16) },
    generators: {
      partition: { weight: 3, commands: (fuzz) => [{ type: "partition", groups: twoGroups(fuzz) }] },
      "partition-one-way": { weight: 2, commands: (fuzz) => [{ type: "cut", links: between(...twoGroups(fuzz)) }] },
      isolate: { weight: 2, commands: isolate },
    },
    strings: { "command.partition": ["Partition the cluster", "分割集群"] },
  },
  cut: {
    range: { links: list(linkEnds(), LINKS_MAX) },
    generators: { cut: { weight: 3, commands: (fuzz) => [{ type: "cut", links: [someLink(fuzz)] }] } },
    calm: () => [{ type: "heal" }],
    strings: { "command.cut": ["Cut links", "切断链路"] },
  },
  mend: {
    range: { links: list(linkEnds(), LINKS_MAX) },
    generators: {
      mend: { weight: 2, clusterOnly: true, commands: (fuzz) => [{ type: "mend", links: [someLink(fuzz)] }] },
    },
    strings: { "command.mend": ["Reconnect links", "修复链路"] },
  },
  heal: {
    range: {},
    generators: { heal: { weight: 2, clusterOnly: true, always: true, commands: () => [{ type: "heal" }] } },
    strings: { "command.heal": ["Heal all links", "修复所有链路"] },
  },
  network: {
    range: { quality: linkQuality() },
    generators: { network: { weight: 3, commands: (fuzz) => [{ type: "network", quality: badNetwork(fuzz) }] } },
    calm: ({ network }) => [{ type: "network", quality: { ...network, lossPerMillion: 0 } }],
    strings: { "command.network": ["Change the network", "更改网络"] },
  },
  link: {
    range: { link: linkEnds(), quality: linkQuality() },
    generators: {
      link: {
        weight: 2,
        commands: (fuzz) => [
          { type: "link", link: { from: someMember(fuzz), to: someMember(fuzz) }, quality: badNetwork(fuzz) },
        ],
      },
    },
    strings: { "command.link": ["Change one link", "更改一条链路"] },
  },
} as const satisfies Partial<MetadataTable>;

function isolate(fuzz: RandomFault): readonly Command[] {
  const alone = someMember(fuzz);
  return [{ type: "partition", groups: [[alone], [...fuzz.members, ...fuzz.clients].filter((id) => id !== alone)] }];
}

function twoGroups({ rng, members, clients }: RandomFault): [ProcessId[], ProcessId[]] {
  const groups: [ProcessId[], ProcessId[]] = [[], []];
  for (const id of [...members, ...clients]) groups[rng.below(2) as 0 | 1].push(id);
  return groups;
}

function someLink({ rng, members, clients }: RandomFault): LinkEnds {
  const all = [...members, ...clients];
  return { from: pick(rng, all), to: pick(rng, all) };
}

function badNetwork({ rng, election }: RandomFault): LinkQuality {
  const latencyMax = rng.between(1 * MS, Math.max(2 * MS, Math.floor(election / 2)));
  return {
    latencyMin: rng.between(1, latencyMax),
    latencyMax,
    lossPerMillion: pick(rng, [0, 50_000, 200_000, 500_000]),
    duplicatePerMillion: pick(rng, [0, 50_000, 300_000]),
    reorderPerMillion: pick(rng, [0, 100_000, 800_000]),
  };
}
