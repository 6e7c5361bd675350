/** Cases for the Redis token lock: pauses, crashes, clock faults and failovers. */
import { MS, SECOND } from "../../../../base/units.ts";
import { A, at, B, before, C, LONG, N1, N2, redisLab, who } from "../../../cases/parts.ts";
import { redisCli } from "../../../cases/terminal.ts";
import type { LabCase } from "../../../case.ts";

const TEN = { ttl: 10 * SECOND };

/** A is paused before it checks its deadline, so it does not write. */
const PAUSE_CHECK: LabCase = {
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
    { type: "believes", client: B, within: [10, 10.3] },
    { type: "stops", client: A, within: [20, 20.3] },
    { type: "lost-updates", count: 0 },
    { type: "last-writer", client: B },
  ],
};

function failover(waits: boolean): LabCase {
  const clients = [
    // A's one-second WAIT ends before the primary crashes.
    who(waits ? 0.2 : 1, { work: 10 * SECOND, replicas: waits ? 1 : 0 }),
    // If A releases the lock after WAIT fails, B must start late enough not to get it from the old primary.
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
          { type: "never-believes", client: A },
          { type: "state", client: A, state: "gave-up", within: [1.2, 1.4] },
          { type: "believes", client: B, within: [2, 2.4] },
          { type: "no-overlap" },
        ]
      : [
          { type: "believes", client: A, within: [1, 1.2] },
          { type: "believes", client: B, within: [2, 2.2] },
          { type: "overlap", clients: [A, B], from: [2, 2.2], to: [11, 11.2], why: "forgotten" },
          // Both clients have the same fencing token, so the resource accepts both writes.
          { type: "same-token", clients: [A, B] },
          { type: "refused", count: 0 },
          { type: "writes-accepted", client: A, count: 1 },
          { type: "writes-accepted", client: B, count: 1 },
        ],
  };
}

/** A's main thread hangs while its watchdog keeps renewing. */
const WATCHDOG_OF_THE_DEAD: LabCase = {
  id: "watchdog-outlives",
  lab: redisLab("redis-token", "published", [who(0), who(1)], { ...TEN, beatFirst: 3 * SECOND, beatEvery: 3 * SECOND }),
  seed: 1,
  steps: [at(2, { type: "hold-back", client: A, on: true })],
  endsAt: 60,
  expect: [
    { type: "never-believes", client: B },
    { type: "holders", clients: [A] },
    { type: "final-holder", client: A },
  ],
};

/** A keeps working without renewals, as if its watchdog thread had died. */
function watchdogStops(heeded: boolean): LabCase {
  const clients = [who(0, { ...LONG, ownDeadline: heeded, beatFirst: null }), who(1, heeded ? {} : LONG)];
  return {
    id: heeded ? "watchdog-stops-mended" : "watchdog-stops",
    lab: redisLab("redis-token", "published", clients, TEN),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { type: "believes", client: B, within: [10, 10.3] },
      ...(heeded
        ? ([{ type: "stops", client: A, within: [9.9, 10.1] }, { type: "no-overlap" }] as const)
        : ([
            { type: "overlap", clients: [A, B], from: [10, 10.3], to: [40, 40.2], why: "expired" },
            // A learns only from its release that it had lost the lock.
            { type: "variable", client: A, name: "released", value: "0", within: [40, 40.2] },
          ] as const)),
    ],
  };
}

/** Like `pause-redis-token`, with a fencing token and a resource that checks it. */
const PAUSE_COUNTED: LabCase = {
  id: "pause-redis-counted",
  lab: redisLab("redis-token", "counted", [who(0, { ...LONG, writes: [1_900 * MS] }), who(1, LONG)], TEN),
  seed: 1,
  steps: [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
  endsAt: 25,
  expect: [
    { type: "overlap", clients: [A, B], from: [10, 10.3] },
    { type: "writes", client: A, within: [20, 20.1] },
    { type: "refused", client: A, count: 1 },
    { type: "lost-updates", count: 0 },
    { type: "last-writer", client: B },
  ],
};

export const CASES: readonly LabCase[] = [
  PAUSE_COUNTED,
  WATCHDOG_OF_THE_DEAD,
  watchdogStops(false),
  watchdogStops(true),
  {
    // A client sends SETNX and crashes before the EXPIRE that should follow.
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
      { type: "never-believes", client: B },
      { type: "variable", client: C, name: "1", value: "-1" },
      { type: "final-holder", client: A },
      // From 1 s on, the lock belongs to a crashed client.
      { type: "without-holder", within: [58.9, 59] },
    ],
  },
  {
    id: "holder-dies-redis-token",
    lab: redisLab("redis-token", "published", [who(0, LONG), who(1)], TEN),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 15,
    expect: [
      { type: "believes", client: B, within: [10, 10.3] },
      { type: "no-overlap" },
      { type: "without-holder", within: [7, 7.3] },
    ],
  },
  {
    id: "pause-redis-token",
    lab: redisLab("redis-token", "published", [who(0, { ...LONG, writes: [1_900 * MS] }), who(1, LONG)], TEN),
    seed: 1,
    steps: [before("write", A, 1.5, "pause"), at(20, { type: "resume", process: A })],
    endsAt: 25,
    expect: [
      { type: "believes", client: B, within: [10, 10.3] },
      { type: "loses", client: A, within: [10, 10.1] },
      { type: "overlap", clients: [A, B], from: [10, 10.3], why: "expired" },
      // There is no fencing token, so the resource cannot reject the write.
      { type: "writes", client: A, within: [20, 20.1] },
      { type: "refused", count: 0 },
      { type: "lost-updates", count: 1 },
      { type: "last-writer", client: A },
    ],
  },
  PAUSE_CHECK,
  {
    // A's own deadline is ten seconds away, on a clock that did not jump.
    id: "server-clock-jumps",
    lab: redisLab("redis-token", "published", [who(0, { ...LONG, ownDeadline: true }), who(1, LONG)], TEN),
    seed: 1,
    steps: [at(2, { type: "clock", process: N1, driftPpm: 0, jumpUs: 60 * SECOND })],
    endsAt: 12,
    expect: [
      { type: "loses", client: A, within: [2, 2.2] },
      { type: "believes", client: B, within: [2, 2.2] },
      { type: "overlap", clients: [A, B], from: [2, 2.2], to: [10, 10.1], why: "expired" },
      { type: "stops", client: A, within: [10, 10.1] },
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
    expect: [{ type: "believes", client: B, within: [70, 70.3] }],
  },
  failover(false),
  failover(true),
];
