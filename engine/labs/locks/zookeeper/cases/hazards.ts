/** Cases for the ZooKeeper lock: lost responses, restarts, and the faults that are applied to every lock. */
import { SECOND } from "../../../../base/units.ts";
import { A, at, B, doing, labOf, LONG, N2, who } from "../../../cases/parts.ts";
import { presetOf, clockJumps, holderEnds, leaderDies, outlivesPowerCut, renewalLost } from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

const ZOOKEEPER = { ttl: 30 * SECOND, beatFirst: null };

/** A's server crashes after creating A's node but before responding. */
function lostCreate(variant: "published" | "mended"): LabCase {
  return {
    id: `lost-reply-zookeeper-${variant}`,
    lab: labOf("zookeeper", variant, [who(0, {}, { server: 1 }), who(1, {}, { server: 2 })], ZOOKEEPER),
    seed: 1,
    steps: [
      {
        when: { step: "create", client: A, from: 0 },
        action: { do: "drop", message: { from: A, request: "create", answer: true } },
      },
      at(0.2, { type: "crash", process: N2 }),
      at(1, { type: "restart", process: N2 }),
    ],
    endsAt: 60,
    expect:
      variant === "published"
        ? [
            // A waits for the node that it created first, without knowing that the node is its own.
            { type: "never-believes", client: A },
            { type: "never-believes", client: B },
            { type: "state", client: A, state: "waiting" },
            { type: "holders", clients: [A] },
          ]
        : [
            { type: "believes", client: A, within: [1, 3] },
            { type: "believes", client: B, within: [7, 9.2] },
            { type: "holders", clients: [A, B] },
            { type: "no-overlap" },
          ],
  };
}

const ZOOKEEPER_PRESET = presetOf("zookeeper", "ping", ["zookeeper", "mended"], ZOOKEEPER);

/** With other systems A keeps its lock through these faults. Here it is disconnected, and gives the lock up. */
function stopsOnDisconnect(story: LabCase, stopsAt: number, within: readonly [number, number]): LabCase {
  return {
    ...story,
    expect: [
      { type: "stops", client: A, within: [stopsAt, stopsAt + 0.2] },
      { type: "state", client: A, state: "gave-up" },
      { type: "believes", client: B, within },
      { type: "holders", clients: [A, B] },
      { type: "no-overlap" },
    ],
  };
}

export const CASES: readonly LabCase[] = [
  holderEnds({
    name: "zookeeper",
    system: "zookeeper",
    variant: "mended",
    servers: 3,
    params: { ttl: 30 * SECOND, beatFirst: null },
    poll: 0,
  }),
  lostCreate("published"),
  lostCreate("mended"),
  {
    // A node's name is unique to one acquisition, so a repeated delete cannot remove another client's node.
    id: "lost-release-zookeeper",
    lab: labOf("zookeeper", "mended", [who(0, {}, { server: 1 }), who(1, {}, { server: 2 })], ZOOKEEPER),
    seed: 1,
    steps: [
      doing(3, { do: "drop", message: { from: A, request: "delete", answer: true } }),
      at(6.2, { type: "crash", process: N2 }),
      at(8, { type: "restart", process: N2 }),
    ],
    endsAt: 20,
    expect: [
      { type: "believes", client: B, within: [6, 6.4] },
      { type: "state", client: A, state: "done" },
      { type: "stops", client: B, within: [12, 12.4] },
      { type: "holders", clients: [A, B] },
      { type: "no-overlap" },
    ],
  },
  {
    // A crashes and restarts at once. It gets a new identity, and so queues behind its own old node.
    id: "ghost-zookeeper",
    lab: labOf("zookeeper", "mended", [who(0, { work: 10 * SECOND }), who(1)], ZOOKEEPER),
    seed: 1,
    steps: [at(3, { type: "crash", process: A }), at(4, { type: "restart", process: A })],
    endsAt: 60,
    expect: [
      { type: "believes", client: B, within: [30, 32.3] },
      { type: "believes", client: A, within: [36, 38.6], nth: 1 },
      { type: "no-overlap" },
    ],
  },
  stopsOnDisconnect(leaderDies(ZOOKEEPER_PRESET), 9, [9, 13]),
  stopsOnDisconnect(renewalLost(ZOOKEEPER_PRESET), 20, [20, 22]),
  clockJumps(ZOOKEEPER_PRESET),
  stopsOnDisconnect(
    outlivesPowerCut("power-cut-zookeeper", labOf("zookeeper", "mended", [who(0, LONG), who(1)], { ttl: 30 * SECOND })),
    9,
    [40, 45],
  ),
  {
    // Found by a fuzz run and shrunk.
    id: "found-turn-zookeeper",
    lab: labOf("zookeeper", "published", [who(2.445604), who(0.774387)], {
      ttl: 4 * SECOND,
      work: 11 * SECOND,
      writes: [0, 500_000, 2 * SECOND, 5 * SECOND, 9 * SECOND],
      beatFirst: null,
      beatEvery: 2 * SECOND,
      limit: 8 * SECOND,
    }),
    seed: 36,
    steps: [at(9.473, { type: "crash", process: B })],
    endsAt: 11,
    // A's wait timed out and it assumed that it had the lock, with the crashed client's node still ahead.
    expect: [
      { type: "no-overlap" },
      { type: "out-of-turn", count: 1 },
      { type: "believes", client: A, within: [10.4, 10.8] },
    ],
  },
];
