/** The random faults of the Raft page. */
import { slowDiskCommand, slowLinkCommands } from "../../../../../app/playback/store/slowing.ts";
import type { Mirror } from "../../../../../app/shared/view/mirror.ts";
import type { Rng } from "../../../../../engine/base/rng.ts";
import type { Command, ProcessId, RunConfig } from "../../../../../engine/index.ts";
import { pick } from "../faults.ts";

/** Leaders, including stale ones, are chosen about half the time. */
export function someMember(rng: Rng, { members, memberIds }: Mirror): ProcessId {
  return pick(rng, [pick(rng, memberIds), ...memberIds.filter((id) => members.get(id)?.role === "leader")]);
}

export function registerFault(rng: Rng, view: Mirror, { disk }: RunConfig): Command[] {
  const { memberIds, clientIds, flights, network, status, timing } = view;
  const process = someMember(rng, view);
  const other = pick(rng, memberIds);
  const anyone = pick(rng, [process, process, process, pick(rng, clientIds)]);
  const side = memberIds.filter((id) => id === process || rng.between(0, 3) === 0);
  const message = pick(rng, [0, ...flights.keys()]);
  const joiner = `n${Math.min(9, memberIds.length + 1)}` as ProcessId;
  const add = { operation: pick(rng, ["add-voter", "add-learner"] as const), id: joiner };
  const remove = { operation: "remove", id: other } as const;
  const change = { type: "membership", member: status.leader ?? process, transition: "auto" } as const;
  return pick<Command[]>(rng, [
    [{ type: "crash", process: anyone }],
    [
      { type: "crash", process: anyone },
      { type: "restart", process: anyone },
    ],
    [{ type: "pause", process: anyone }],
    [{ type: "partition", groups: [side, memberIds.filter((id) => !side.includes(id))] }],
    [
      {
        type: "cut",
        links: [
          pick(rng, [
            { from: process, to: other },
            { from: other, to: process },
          ]),
        ],
      },
    ],
    [{ type: "network", quality: { ...network, lossPerMillion: 200_000 } }],
    [{ type: "time-out", process: other }],
    [{ type: "transfer", to: other }],
    [slowDiskCommand(10 * timing.tick * timing.electionTicks, other, disk)],
    slowLinkCommands(
      2 * timing.tick * timing.electionTicks,
      {
        from: process,
        to:
          pick(
            rng,
            memberIds.filter((id) => id !== process),
          ) ?? process,
      },
      network,
    ),
    [{ type: "snapshot", process }],
    pick<Command[]>(rng, [
      [{ ...change, steps: [remove] }],
      [
        { type: "spawn", process: joiner },
        { ...change, steps: pick(rng, [[add], [add, remove]]) },
      ],
    ]),
    [{ type: pick(rng, ["hold", "drop"] as const), message }],
  ]);
}
