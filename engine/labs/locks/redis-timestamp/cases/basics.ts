/** Cases for the Redis timestamp lock. */
import { MS, SECOND } from "../../../../base/units.ts";
import { WALL_AT_START } from "../../../../bus/clock.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { A, at, B, before, C, doing, LONG, N1, redisLab, WARM_UP, who } from "../../../cases/parts.ts";
import { holderEnds } from "../../../cases/plots.ts";
import { redisCli } from "../../../cases/terminal.ts";
import type { LabCase, StoryStep } from "../../../case.ts";

/** The wall clock at the start of a story, in milliseconds. */
const WALL_MS = (WALL_AT_START + WARM_UP) / MS;

const TEN = { ttl: 10 * SECOND };

/** Links with 0.1 ms latency, for a story that depends on millisecond timing. */
function quickLinks(clients: readonly ProcessId[]): readonly StoryStep[] {
  const quality = { latencyMin: 100, latencyMax: 100, lossPerMillion: 0, duplicatePerMillion: 0, reorderPerMillion: 0 };
  return clients.flatMap((client) => [
    at(0, { type: "link", link: { from: client, to: N1 }, quality }),
    at(0, { type: "link", link: { from: N1, to: client }, quality }),
  ]);
}

/**
 * A locks from 1 s until 2 s and crashes. B and C both read the expired value, and B's GETSET runs first. C loses, but
 * its GETSET still overwrites B's value. C polls again at 2.15, 2.35, … 3.15, 3.35.
 */
function loserOverwrites(variant: "published" | "mended"): LabCase {
  const clients = [who(0.9999, LONG), who(2.0992, { work: 450_000 }), who(2.1492, { retry: 199_300, work: 900 * MS })];
  return {
    id: `loser-overwrites-${variant}`,
    lab: redisLab("redis-timestamp", variant, clients, { ttl: 1 * SECOND }),
    seed: 1,
    steps: [
      ...quickLinks([A, B, C]),
      before("expire", A, 0.9, "crash"),
      doing(2.05, { do: "delay", message: { from: B, request: "GETSET" }, until: 2.15 }),
    ],
    endsAt: 4,
    expect: [
      { type: "variable-set", client: B, name: "shown", value: String(WALL_MS + 2_000), within: [2.1, 2.101] },
      { type: "variable-set", client: C, name: "shown", value: String(WALL_MS + 2_000), within: [2.15, 2.151] },
      { type: "variable-set", client: B, name: "mine", value: String(WALL_MS + 3_100), within: [2.1, 2.101] },
      { type: "variable-set", client: C, name: "mine", value: String(WALL_MS + 3_150), within: [2.15, 2.151] },
      { type: "believes", client: B, within: [2.15, 2.152] },
      { type: "stops", client: B, within: [2.6, 2.602] },
      { type: "holders", clients: [A, B, C] },
      ...(variant === "published"
        ? ([{ type: "believes", client: C, within: [2.75, 2.753] }] as const)
        : ([
            // C reads the value from its own earlier GETSET.
            { type: "variable-set", client: C, name: "shown", value: String(WALL_MS + 3_150), within: [2.35, 2.352] },
            { type: "believes", client: C, within: [3.35, 3.353] },
            { type: "without-holder", within: [0.75, 0.81] },
          ] as const)),
      { type: "no-overlap" },
    ],
  };
}

/** B takes over from A and crashes before its EXPIRE. GETSET has removed the TTL that A set. */
const NO_EXPIRY: LabCase = {
  id: "getset-drops-ttl",
  lab: redisLab(
    "redis-timestamp",
    "published",
    [
      who(0, LONG),
      who(0.9, LONG),
      who(0, { orders: [redisCli(0.5, "PEXPIRE lock 10000"), redisCli(2, "TTL lock")] }, { program: "redis-by-hand" }),
    ],
    { ttl: 1 * SECOND },
  ),
  seed: 1,
  steps: [
    // The terminal has extended A's TTL, so that the key still exists when B takes over.
    before("expire", B, 0.9, "crash"),
  ],
  endsAt: 4,
  expect: [{ type: "variable", client: C, name: "2", value: "-1" }],
};

function clockBehind(): LabCase {
  return {
    id: "slow-client-clock",
    lab: redisLab("redis-timestamp", "mended", [who(1, LONG), who(1.1, LONG)], { ttl: 1 * SECOND }),
    seed: 1,
    steps: [
      at(0.5, { type: "clock", process: B, driftPpm: 0, jumpUs: -1_500 * MS }),
      before("expire", A, 0.9, "crash"),
    ],
    endsAt: 5,
    expect: [{ type: "believes", client: B, within: [3.5, 3.8] }, { type: "no-overlap" }],
  };
}

/** A locks for one second and works longer. B takes over, and then A releases the lock late. */
function lateRelease(variant: "published" | "mended" | "if-live"): LabCase {
  const clients = [
    who(0, { work: 1_200 * MS }),
    who(1.05, { work: 3 * SECOND }),
    who(1.15, { work: 1 * SECOND, retry: 20 * MS }),
  ];
  return {
    id: `late-release-${variant}`,
    lab: redisLab("redis-timestamp", variant, clients, { ttl: 1 * SECOND }),
    seed: 1,
    steps: [],
    // Before B's lock expires.
    endsAt: 2,
    expect:
      variant !== "mended"
        ? [
            { type: "overlap", clients: [A, B], from: [1, 1.2], to: [1.2, 1.3], why: "expired" },
            { type: "overlap", clients: [B, C], from: [1.2, 1.3], why: "deleted" },
          ]
        : [
            { type: "overlap", clients: [A, B], from: [1, 1.2], to: [1.2, 1.3], why: "expired" },
            { type: "never-believes", client: C },
            { type: "holders", clients: [A, B] },
            { type: "final-holder", client: B },
          ],
  };
}

/** A takes the lock and crashes. B arrives after it has expired. C is an observer. */
const LISTENERS: LabCase = {
  id: "listeners-told",
  lab: redisLab(
    "redis-timestamp",
    "mended",
    [who(0, LONG), who(2, { work: 500 * MS }), who(0, {}, { variant: "observer" })],
    {
      ttl: 1 * SECOND,
    },
  ),
  seed: 1,
  steps: [at(0.5, { type: "crash", process: A })],
  endsAt: 4,
  expect: [
    { type: "variable-set", client: C, name: "told", value: "acquired", within: [0, 0.3] },
    { type: "variable-set", client: C, name: "told", value: "expired", within: [1, 1.3] },
    { type: "variable-set", client: C, name: "acquired", value: "2", within: [2, 2.3] },
    { type: "variable-set", client: C, name: "told", value: "released", within: [2.5, 2.8] },
    { type: "variable", client: C, name: "expired", value: "1" },
    { type: "never-believes", client: C },
  ],
};

const REDIS = { ttl: 10 * SECOND, beatFirst: null, retry: 200 * MS };

export const CASES: readonly LabCase[] = [
  LISTENERS,
  {
    id: "holder-dies-redis-timestamp",
    lab: redisLab("redis-timestamp", "mended", [who(0, LONG), who(1)], TEN),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 15,
    expect: [
      { type: "believes", client: B, within: [10, 10.3] },
      { type: "no-overlap" },
      { type: "without-holder", within: [7, 7.3] },
    ],
  },
  lateRelease("published"),
  lateRelease("if-live"),
  lateRelease("mended"),
  loserOverwrites("published"),
  loserOverwrites("mended"),
  NO_EXPIRY,
  clockBehind(),
  {
    id: "fast-client-clock",
    lab: redisLab("redis-timestamp", "mended", [who(0.9999, { ...LONG, ownDeadline: true }), who(1.1, LONG)], {
      ttl: 1 * SECOND,
    }),
    seed: 1,
    steps: [at(0.5, { type: "clock", process: B, driftPpm: 0, jumpUs: 1_500 * MS })],
    endsAt: 2.5,
    expect: [
      { type: "overlap", clients: [A, B], from: [1.1, 1.2], to: [2, 2.1] },
      { type: "variable-set", client: B, name: "shown", value: String(WALL_MS + 2_000), within: [1.1, 1.2] },
    ],
  },
  holderEnds({
    name: "redis-timestamp",
    system: "redis-timestamp",
    variant: "mended",
    servers: 1,
    params: REDIS,
    poll: 0.25,
  }),
];
