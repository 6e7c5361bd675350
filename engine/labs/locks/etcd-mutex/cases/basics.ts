/** Cases for etcd's mutex. */
import { SECOND } from "../../../../base/units.ts";
import { A, at, B, C, D, E, labOf, LONG, who } from "../../../cases/parts.ts";
import {
  presetOf,
  clockJumps,
  holderCutOff,
  holderEnds,
  holderPauses,
  leaderDies,
  lostAnswer,
  renewalLost,
} from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

const MUTEX = { ttl: 10 * SECOND, beatFirst: 0, beatEvery: 3_333_333 };
const QUEUE = { ttl: 60 * SECOND, beatFirst: 0, beatEvery: 20 * SECOND, work: 2 * SECOND };

/** B's key expires at 5.1 s, and B is not notified. */
const GONE: LabCase["expect"] = [
  { type: "leases", at: 5, count: 3 },
  { type: "leases", at: 5.9, count: 2 },
  { type: "woken", client: B, within: [20, 20.3] },
];

function expired(compat: "3.4" | "3.5"): LabCase {
  const clients = [
    who(0, { work: 20 * SECOND }),
    who(0.1, { ttl: 5 * SECOND, beatFirst: null, writes: [500_000] }),
    who(0.2, { writes: [0] }),
  ];
  return {
    id: `expired-waiter-${compat}`,
    lab: { ...labOf("etcd-mutex", compat, clients, QUEUE), fenced: compat === "3.4" },
    seed: 1,
    steps: [],
    endsAt: 25,
    expect:
      compat === "3.4"
        ? [
            ...GONE,
            { type: "overlap", clients: [B, C], from: [20, 20.4], why: "lease-ended" },
            { type: "refused", client: B, count: 1 },
            { type: "last-writer", client: C },
          ]
        : [
            ...GONE,
            { type: "never-believes", client: B },
            { type: "state", client: B, state: "gave-up", within: [20, 20.4] },
            { type: "variable", client: B, name: "error", value: "mutex: session is expired" },
            { type: "believes", client: C, within: [20, 20.4] },
            { type: "no-overlap" },
          ],
  };
}

const MUTEX_PRESET = presetOf("mutex", "keep-alive", ["etcd-mutex", "3.5"], MUTEX);

const FUZZED = labOf(
  "etcd-mutex",
  "3.5",
  [who(1.894691), who(0.922857), who(2.699228)],
  {
    ttl: 6 * SECOND,
    work: 11 * SECOND,
    writes: [0, 500_000, 2 * SECOND, 5 * SECOND, 9 * SECOND],
    beatFirst: 0,
    beatEvery: 2 * SECOND,
  },
  { fenced: true },
);

export const CASES: readonly LabCase[] = [
  {
    id: "holder-dies-mutex",
    lab: labOf("etcd-mutex", "3.5", [who(0, LONG), who(1)], MUTEX),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 20,
    expect: [
      { type: "believes", client: B, within: [10, 10.9] },
      { type: "no-overlap" },
      { type: "without-holder", within: [7, 7.9] },
    ],
  },
  {
    id: "mutex-queue",
    lab: labOf(
      "etcd-mutex",
      "3.5",
      // All clients use the leader. On a follower, ReadIndex adds tens of milliseconds to each handover.
      [0, 0.1, 0.2, 0.3, 0.4].map((start) => who(start, {}, { server: 0 })),
      QUEUE,
    ),
    seed: 1,
    steps: [],
    endsAt: 15,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      { type: "believes", client: B, within: [2, 2.3] },
      { type: "believes", client: C, within: [4, 4.3] },
      { type: "believes", client: D, within: [6, 6.3] },
      { type: "believes", client: E, within: [8, 8.4] },
      { type: "holders", clients: [A, B, C, D, E] },
      { type: "no-overlap" },
      { type: "notifications", count: 4 },
      ...[B, C, D, E].map((client) => ({ type: "notifications", client, count: 1 }) as const),
      { type: "watch-events", what: "DELETE", count: 4 },
      { type: "tokens-rise" },
    ],
  },
  {
    id: "two-mutexes",
    lab: labOf("etcd-mutex", "3.5", [who(0, { twice: true, writes: [3 * SECOND] }), who(1)], MUTEX),
    seed: 1,
    steps: [],
    endsAt: 15,
    expect: [
      { type: "loses", client: A, within: [6, 6.3] },
      { type: "overlap", clients: [A, B], from: [6, 6.4], to: [12, 12.4], why: "deleted" },
      { type: "lost-updates", count: 1 },
    ],
  },
  expired("3.4"),
  expired("3.5"),
  holderEnds({
    name: "mutex",
    system: "etcd-mutex",
    variant: "3.5",
    servers: 3,
    params: { ttl: 10 * SECOND, beatFirst: 0, beatEvery: 3_333_333 },
    poll: 0,
  }),
  {
    // A retries with the same key, and finds that it already holds the lock.
    id: "lost-reply-mutex",
    lab: labOf("etcd-mutex", "3.5", [who(0), who(1)], MUTEX),
    seed: 1,
    steps: [lostAnswer("KV/Txn")],
    endsAt: 25,
    expect: [
      { type: "believes", client: A, within: [10, 10.2] },
      { type: "believes", client: B, within: [16, 16.4] },
      { type: "holders", clients: [A, B] },
      { type: "no-overlap" },
    ],
  },
  holderPauses(MUTEX_PRESET, [10, 10.9]),
  leaderDies(MUTEX_PRESET),
  renewalLost(MUTEX_PRESET),
  clockJumps(MUTEX_PRESET),
  holderCutOff(MUTEX_PRESET, [10, 13.4], [14, 18]),
  {
    // C is woken, reads the queue again, and finds A's key still there.
    id: "waiter-dies-mutex",
    lab: MUTEX_PRESET.lab([who(0, { work: 25 * SECOND }), who(0.1), who(0.2)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: B })],
    endsAt: 35,
    expect: [
      { type: "woken", client: C, within: [10.1, 10.9] },
      { type: "believes", client: C, within: [25, 25.4] },
      { type: "notifications", client: C, count: 2 },
      { type: "no-overlap" },
    ],
  },
  {
    id: "fifty-mutex",
    lab: labOf(
      "etcd-mutex",
      "3.5",
      Array.from({ length: 50 }, (_, i) => who(0.1 * i, { work: i === 0 ? 10 * SECOND : SECOND / 10 })),
      { ttl: 60 * SECOND, beatFirst: 0, beatEvery: 20 * SECOND },
    ),
    seed: 1,
    steps: [],
    endsAt: 25,
    expect: [{ type: "no-overlap" }, { type: "tokens-rise" }, { type: "watch-events", what: "DELETE", count: 49 }],
  },
  {
    // Found by a fuzz run and shrunk.
    id: "found-pause-mutex",
    lab: FUZZED,
    seed: 92,
    steps: [at(1.365, { type: "pause", process: B })],
    endsAt: 8,
    expect: [
      { type: "overlap", clients: [A, B], from: [7.3, 7.6] },
      { type: "lost-updates", count: 0 },
    ],
  },
];
