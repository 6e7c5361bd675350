/** The random faults of a run with lock clients or terminals, and the commands that repair any run. */
import { SLOW_LATENCY, slowDiskCommand, slowLinkCommands } from "../../../../app/playback/store/slowing.ts";
import { laneIds, runsRaft } from "../../../../app/shared/view/facts.ts";
import type { Mirror } from "../../../../app/shared/view/mirror.ts";
import { linksOf } from "../../../../app/views/stage/faults.ts";
import type { Rng } from "../../../../engine/base/rng.ts";
import { type Command, isDown, type RunConfig, SECOND, tablesOf } from "../../../../engine/index.ts";

export const pick = <Item>(rng: Rng, items: readonly Item[]): Item => items[rng.between(0, items.length - 1)] as Item;

/** Redis's sentinel counts as a member here. */
export function labFault(rng: Rng, view: Mirror, { disk, network }: RunConfig): Command[] {
  const { status, lab } = view;
  const memberIds = laneIds(view);
  const clients = lab?.clients.map(({ id }) => id) ?? [];
  const member = pick(rng, [...memberIds, status.leader ?? lab?.primaries.at(-1) ?? pick(rng, memberIds)]);
  const anyone = pick(rng, [member, member, ...clients]);
  const side = [member, ...clients.filter(() => rng.between(0, 2) === 0)];
  const rest = [...memberIds, ...pick(rng, [clients, []])].filter((id) => !side.includes(id));
  const others = (memberIds.length > 1 ? memberIds : clients).filter((id) => id !== member);
  return pick<Command[]>(rng, [
    [{ type: "crash", process: anyone }],
    [
      { type: "crash", process: anyone },
      { type: "restart", process: anyone },
    ],
    [{ type: "pause", process: anyone }],
    [{ type: "partition", groups: [side, rest] }],
    [{ type: "cut", links: linksOf(member, [pick(rng, others)]) }],
    [{ type: "cut", links: [pick(rng, linksOf(member, [pick(rng, others)]))] }],
    slowLinkCommands(pick(rng, [SLOW_LATENCY, 3 * SECOND]), { from: member, to: pick(rng, others) }, network),
    [slowDiskCommand(3 * SECOND, member, disk)],
    [runsRaft(view) ? { type: "transfer", to: pick(rng, memberIds) } : { type: "crash", process: member }],
  ]);
}

export function repairsOf(view: Mirror, { disk, network }: RunConfig): Command[] {
  const { members, lab, slow, flights, clientIds, register } = view;
  const processes = [...members.values(), ...(tablesOf(view)?.monitors?.values() ?? []), ...(lab?.clients ?? [])];
  return [
    { type: "heal" },
    ...slow.disks.map(({ id }) => slowDiskCommand(null, id, disk)),
    ...slow.links.map(({ from, to }) => ({ type: "link", link: { from, to }, quality: network }) as const),
    ...processes.flatMap(({ id, liveness }): Command[] =>
      liveness === "running" ? [] : [{ type: isDown(liveness) ? "restart" : "resume", process: id }],
    ),
    // Only the register's faults touch the network's quality, single messages and its own clients.
    ...(register === null
      ? []
      : [
          { type: "network", quality: network } as const,
          ...Array.from(flights.keys(), (message) => ({ type: "release", message }) as const),
          ...clientIds.flatMap((process) => (["resume", "restart"] as const).map((type) => ({ type, process }))),
        ]),
  ];
}
