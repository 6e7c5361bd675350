/** The token lock under pauses, deaths, wrong clocks and failovers. */
import { MS, SECOND } from "../../../../base/units.ts";
import { redisCli } from "../../../stories/hand.ts";
import { A, at, B, before, C, LONG, N1, N2, redisLab, who } from "../../../stories/parts.ts";
import type { LabStory } from "../../../story.ts";

const TEN = { ttl: 10 * SECOND };

/** Paused before it looks at its own deadline, it does not write. */
const PAUSE_CHECK: LabStory = {
  id: "pause-redis-token-check",
  lab: redisLab(
    "redis-token",
    "published",
    [who(0, { ...LONG, writes: [1_900 * MS], ownDeadline: true }), who(1, LONG)],
    TEN,
  ),
  seed: 1,
  steps: [before("check", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
  endsAt: 25,
  expect: [
    { says: "believes", client: B, within: [10, 10.3] },
    { says: "stops", client: A, within: [20, 20.3] },
    { says: "lost-updates", count: 0 },
    { says: "value-of", client: B },
  ],
};

function failover(waits: boolean): LabStory {
  const clients = [
    // Its second of WAIT is over before the primary dies.
    who(waits ? 0.2 : 1, { work: 10 * SECOND, replicas: waits ? 1 : 0 }),
    // Where A has heeded WAIT and given the lock back, it is not to have it of the dying primary.
    who(waits ? 1.6 : 1.2, { work: (waits ? 8 : 12) * SECOND, writes: [500 * MS] }),
  ];
  return {
    id: waits ? "failover-wait" : "failover-forgets",
    lab: redisLab("redis-token", "counted", clients, TEN, 2),
    seed: 1,
    steps: [
      at(0, {
        type: "cut",
        links: [
          { from: N1, to: N2 },
          { from: N2, to: N1 },
        ],
      }),
      at(1.5, { type: "crash", process: N1 }),
    ],
    endsAt: 15,
    expect: waits
      ? [
          { says: "never-believes", client: A },
          { says: "state", client: A, state: "gave-up", within: [1.2, 1.4] },
          { says: "believes", client: B, within: [2, 2.4] },
          { says: "no-overlap" },
        ]
      : [
          { says: "believes", client: A, within: [1, 1.2] },
          { says: "believes", client: B, within: [2, 2.2] },
          { says: "overlap", clients: [A, B], from: [2, 2.2], to: [11, 11.2], why: "forgotten" },
          // Both have the same number, and the fence takes both.
          { says: "same-token", clients: [A, B] },
          { says: "refused", count: 0 },
          { says: "writes-taken", client: A, count: 1 },
          { says: "writes-taken", client: B, count: 1 },
        ],
  };
}

/** A's work hangs, and its timer does not know. */
const WATCHDOG_OF_THE_DEAD: LabStory = {
  id: "watchdog-outlives",
  lab: redisLab("redis-token", "published", [who(0), who(1)], { ...TEN, beatFirst: 3 * SECOND, beatEvery: 3 * SECOND }),
  seed: 1,
  steps: [at(2, { type: "hold-back", client: A, on: true })],
  endsAt: 60,
  expect: [
    { says: "never-believes", client: B },
    { says: "holders", clients: [A] },
    { says: "really-holds", client: A },
  ],
};

/** A's timer is gone and its work is not: as when the thread of the watchdog has died. */
function watchdogStops(heeded: boolean): LabStory {
  const clients = [who(0, { ...LONG, ownDeadline: heeded, beatFirst: null }), who(1, heeded ? {} : LONG)];
  return {
    id: heeded ? "watchdog-stops-mended" : "watchdog-stops",
    lab: redisLab("redis-token", "published", clients, TEN),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { says: "believes", client: B, within: [10, 10.3] },
      ...(heeded
        ? ([{ says: "stops", client: A, within: [9.9, 10.1] }, { says: "no-overlap" }] as const)
        : ([
            { says: "overlap", clients: [A, B], from: [10, 10.3], to: [40, 40.2], why: "expired" },
            // Only at the end it hears that the lock had not been its own any more.
            { says: "knows", client: A, name: "released", value: "0", within: [40, 40.2] },
          ] as const)),
    ],
  };
}

/** As `pause-redis-token`, with the number that is counted beside the lock, and a resource that looks at it. */
const PAUSE_COUNTED: LabStory = {
  id: "pause-redis-counted",
  lab: redisLab("redis-token", "counted", [who(0, { ...LONG, writes: [1_900 * MS] }), who(1, LONG)], TEN),
  seed: 1,
  steps: [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
  endsAt: 25,
  expect: [
    { says: "overlap", clients: [A, B], from: [10, 10.3] },
    { says: "writes", client: A, within: [20, 20.1] },
    { says: "refused", client: A, count: 1 },
    { says: "lost-updates", count: 0 },
    { says: "value-of", client: B },
  ],
};

export const STORIES: readonly LabStory[] = [
  PAUSE_COUNTED,
  WATCHDOG_OF_THE_DEAD,
  watchdogStops(false),
  watchdogStops(true),
  {
    // SETNX, and its client dies before the EXPIRE that should have followed.
    id: "no-expiry",
    lab: redisLab(
      "redis-token",
      "published",
      [
        who(0, { orders: [redisCli(0.5, "SETNX lock somebody")] }, { program: "redis-by-hand" }),
        who(1),
        who(0, { orders: [redisCli(50, "TTL lock")] }, { program: "redis-by-hand" }),
      ],
      TEN,
    ),
    seed: 1,
    steps: [at(1, { type: "crash", process: A })],
    endsAt: 60,
    expect: [
      { says: "never-believes", client: B },
      { says: "knows", client: C, name: "1", value: "-1" },
      { says: "really-holds", client: A },
      // Kept for a dead client from 1 on.
      { says: "without-holder", within: [58.9, 59] },
    ],
  },
  {
    id: "holder-dies-redis-token",
    lab: redisLab("redis-token", "published", [who(0, LONG), who(1)], TEN),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 15,
    expect: [
      { says: "believes", client: B, within: [10, 10.3] },
      { says: "no-overlap" },
      { says: "without-holder", within: [7, 7.3] },
    ],
  },
  {
    id: "pause-redis-token",
    lab: redisLab("redis-token", "published", [who(0, { ...LONG, writes: [1_900 * MS] }), who(1, LONG)], TEN),
    seed: 1,
    steps: [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
    endsAt: 25,
    expect: [
      { says: "believes", client: B, within: [10, 10.3] },
      { says: "loses", client: A, within: [10, 10.1] },
      { says: "overlap", clients: [A, B], from: [10, 10.3], why: "expired" },
      // It has no number to refuse by.
      { says: "writes", client: A, within: [20, 20.1] },
      { says: "refused", count: 0 },
      { says: "lost-updates", count: 1 },
      { says: "value-of", client: A },
    ],
  },
  PAUSE_CHECK,
  {
    // A counts for itself how long it may trust its lock: ten seconds, by a clock that did not jump.
    id: "server-clock-jumps",
    lab: redisLab("redis-token", "published", [who(0, { ...LONG, ownDeadline: true }), who(1, LONG)], TEN),
    seed: 1,
    steps: [at(2, { type: "clock", process: N1, driftPpm: 0, jumpUs: 60 * SECOND })],
    endsAt: 12,
    expect: [
      { says: "loses", client: A, within: [2, 2.2] },
      { says: "believes", client: B, within: [2, 2.2] },
      { says: "overlap", clients: [A, B], from: [2, 2.2], to: [10, 10.1], why: "expired" },
      { says: "stops", client: A, within: [10, 10.1] },
    ],
  },
  {
    id: "server-clock-back",
    lab: redisLab("redis-token", "published", [who(0, LONG), who(1)], TEN),
    seed: 1,
    steps: [
      at(2, { type: "clock", process: N1, driftPpm: 0, jumpUs: -60 * SECOND }),
      at(3, { type: "crash", process: A }),
    ],
    endsAt: 72,
    expect: [{ says: "believes", client: B, within: [70, 70.3] }],
  },
  failover(false),
  failover(true),
];
