/** Cases for the fair lock: normal operation, a lost renewal, a pause, a crash, a missed event, and a prefix clash. */
import { MS, SECOND } from "../../../../base/units.ts";
import { DEFAULT_PARAMS, type LabConfig } from "../../../config.ts";
import type { LockParams } from "../../../program.ts";
import { A, at, B, before, C, doing, fairLab, LONG, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

const THREE = [who(0), who(0.1), who(0.2)];

function threeClients(variant: "published" | "mended"): LabCase {
  return {
    id: `three-clients-${variant}`,
    lab: fairLab(variant, THREE),
    seed: 1,
    steps: [],
    endsAt: 30,
    expect: [
      { type: "believes", client: A, within: [0, 0.4] },
      { type: "believes", client: B, within: [6.1, 6.4] },
      { type: "believes", client: C, within: [12.1, 12.5] },
      { type: "holders", clients: [A, B, C] },
      { type: "state", client: A, state: "done", within: [6, 6.4] },
      { type: "state", client: B, state: "done", within: [12, 12.5] },
      { type: "state", client: C, state: "done", within: [18, 19] },
      { type: "no-overlap" },
      { type: "notifications", count: 2 },
      { type: "notifications", client: B, count: 1 },
      { type: "notifications", client: C, count: 1 },
      { type: "watch-events", what: "DELETE", count: 2 },
      { type: "tokens-rise" },
      { type: "lost-updates", count: 0 },
      ...(variant === "published"
        ? ([
            { type: "leases", at: 10, count: 3 },
            { type: "leases", at: 17.5, count: 1 },
            { type: "leases", at: 30, count: 0 },
          ] as const)
        : ([
            { type: "leases", at: 8, count: 2 },
            { type: "leases", at: 20, count: 0 },
          ] as const)),
    ],
  };
}

const THIRD = { beatFirst: 5 * SECOND, beatEvery: 5 * SECOND };

function lostBeat(id: string, lab: LabConfig, when: number, expect: LabCase["expect"]): LabCase {
  const lose = doing(when, { do: "drop", message: { from: A, request: "keep-alive" } });
  return { id, lab, seed: 1, steps: [lose], endsAt: 48, expect };
}

const holder = (variant: "published" | "mended", more: Partial<LockParams> = {}) =>
  fairLab(variant, [who(0, { ...LONG, ...more }), who(1, LONG)]);

function pause(fenced: boolean, ownDeadline: boolean, pausedAt: "write" | "check"): LabCase {
  const writes = { work: 40 * SECOND, writes: [1_900 * MS] };
  return {
    id: `pause-${fenced ? "fenced" : "open"}-${pausedAt}`,
    lab: fairLab(ownDeadline ? "mended" : "published", [who(0, writes), who(1)], { fenced }),
    seed: 1,
    steps: [before(pausedAt, A, 1.5, "pause"), at(20, { type: "resume", process: A })],
    endsAt: 30,
    expect: [
      { type: "loses", client: A, within: [16, 16.7] },
      { type: "believes", client: B, within: [16, 16.9] },
      { type: "writes", client: B, within: [16, 16.9] },
      { type: "overlap", clients: [A, B], from: [16, 16.9], to: [20, 20.3], why: "lease-ended" },
      { type: "stops", client: A, within: [20, 20.3] },
      // The overdue renewal is sent on resuming, unless the client checks its deadline first.
      ...(pausedAt === "write"
        ? ([{ type: "variable-set", client: A, name: "renewal", value: "TTL 0", within: [20, 20.3] }] as const)
        : []),
      ...(pausedAt === "check"
        ? ([
            { type: "lost-updates", count: 0 },
            { type: "refused", count: 0 },
            { type: "last-writer", client: B },
          ] as const)
        : fenced
          ? ([
              { type: "refused", client: A, count: 1 },
              { type: "writes", client: A, within: [20, 20.1] },
              { type: "lost-updates", count: 0 },
              { type: "last-writer", client: B },
            ] as const)
          : ([
              { type: "writes", client: A, within: [20, 20.1] },
              { type: "refused", count: 0 },
              { type: "lost-updates", count: 1 },
              { type: "last-writer", client: A },
            ] as const)),
    ],
  };
}

const MIDDLE = [who(0, { work: 20 * SECOND, writes: [0, 18 * SECOND] }), who(0.1), who(0.2, { work: 10 * SECOND })];

function waiterDies(variant: "published" | "mended", fenced: boolean): LabCase {
  return {
    id: `waiter-dies-${variant}${fenced ? "-fenced" : ""}`,
    lab: fairLab(variant, MIDDLE, { fenced }),
    seed: 1,
    steps: [at(3, { type: "crash", process: B })],
    endsAt: 40,
    expect:
      variant === "published"
        ? [
            { type: "woken", client: C, within: [16.1, 16.9] },
            { type: "overlap", clients: [A, C], from: [16.1, 16.9], to: [20, 20.4], why: "not-first" },
            { type: "notifications", count: 1 },
            { type: "out-of-turn", count: 1 },
            ...(fenced ? ([{ type: "refused", client: A, count: 1 }] as const) : []),
          ]
        : [
            { type: "no-overlap" },
            { type: "woken", client: C, within: [16.1, 16.9] },
            { type: "woken", client: C, within: [20, 20.3], nth: 1 },
            { type: "believes", client: C, within: [20.1, 20.4] },
            { type: "notifications", count: 2 },
            { type: "out-of-turn", count: 0 },
          ],
  };
}

const MISSED = [who(0), who(5), who(5.5)];

function missedDelete(variant: "published" | "mended"): LabCase {
  return {
    id: `missed-delete-${variant}`,
    lab: fairLab(variant, MISSED),
    seed: 1,
    steps: [doing(5, { do: "delay", message: { from: B, request: "watch-create" }, until: 7 })],
    endsAt: variant === "published" ? 120 : 30,
    expect:
      variant === "published"
        ? [
            { type: "never-believes", client: B },
            { type: "never-believes", client: C },
            { type: "state", client: B, state: "waiting" },
            { type: "state", client: C, state: "waiting" },
            { type: "watch-events", what: "DELETE", count: 0 },
            // B holds the lock without knowing it. Its key and C's stay alive.
            { type: "holders", clients: [A, B] },
            { type: "final-holder", client: B },
            { type: "leases", at: 119, count: 2 },
          ]
        : [
            { type: "woken", client: B, within: [7, 7.3] },
            { type: "believes", client: B, within: [7, 7.3] },
            { type: "believes", client: C, within: [13, 13.4] },
            { type: "no-overlap" },
          ],
  };
}

/** c1 takes another lock whose name has this lock's name as a prefix. c2 takes this lock. */
function neighbour(variant: "published" | "mended"): LabCase {
  return {
    id: `neighbour-${variant}`,
    lab: fairLab(variant, [who(0, { lock: "/lock/mylock2", work: 10 * SECOND }), who(1)]),
    seed: 1,
    steps: [],
    endsAt: 20,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      { type: "stops", client: A, within: [10, 10.4] },
      { type: "believes", client: B, within: variant === "published" ? [10, 10.4] : [1, 1.3] },
      { type: "notifications", client: A, count: 0 },
    ],
  };
}

/** The lease outlasts an election, and is short enough for a viewer to wait for its expiry. */
const WATCHABLE = { ttl: 8 * SECOND, beatFirst: 2 * SECOND, beatEvery: 2 * SECOND };

const LOCK_QUEUE: LabCase = {
  id: "lock-queue",
  lab: fairLab("mended", THREE, {
    resource: "counter",
    params: { ...DEFAULT_PARAMS, ...WATCHABLE, ownDeadline: true, again: true },
  }),
  seed: 1,
  steps: [],
  opensAt: 0.5,
  endsAt: 30,
  expect: [
    { type: "believes", client: A, within: [0, 0.5] },
    { type: "holders", clients: [A, B, C, A, B] },
    { type: "no-overlap" },
    { type: "tokens-rise" },
    { type: "lost-updates", count: 0 },
  ],
};

export const CASES: readonly LabCase[] = [
  threeClients("published"),
  threeClients("mended"),
  { ...threeClients("mended"), id: "three-clients-counter", lab: { ...fairLab("mended", THREE), resource: "counter" } },
  LOCK_QUEUE,
  {
    id: "no-heartbeat",
    lab: fairLab("published", THREE, { params: { ...DEFAULT_PARAMS, beatFirst: null } }),
    seed: 1,
    steps: [],
    endsAt: 30,
    expect: [
      { type: "loses", client: C, within: [15.2, 15.9] },
      { type: "final-holder", client: null },
      { type: "stops", client: C, within: [18.1, 18.6] },
      { type: "variable", client: C, name: "woken", value: "deleted nothing" },
    ],
  },
  lostBeat("lost-heartbeat-published", holder("published"), 12, [
    { type: "loses", client: A, within: [16, 16.7] },
    { type: "believes", client: B, within: [16, 16.8] },
    { type: "overlap", clients: [A, B], from: [16, 16.8], to: [40, 40.3], why: "lease-ended" },
    { type: "stops", client: A, within: [40, 40.3] },
    { type: "variable", client: A, name: "woken", value: "deleted nothing" },
  ]),
  lostBeat("lost-heartbeat-heeded", holder("mended", { ownDeadline: false }), 12, [
    { type: "loses", client: A, within: [16, 16.7] },
    { type: "believes", client: B, within: [16, 16.8] },
    { type: "overlap", clients: [A, B], from: [16, 16.8], to: [25, 25.3] },
    { type: "variable", client: A, name: "renewal", value: "TTL 0", within: [25, 25.3] },
    { type: "stops", client: A, within: [25, 25.3] },
  ]),
  {
    // The renewal succeeds but its response is lost. A stops at its own deadline and releases the lock.
    id: "lost-heartbeat-answered",
    lab: holder("mended"),
    seed: 1,
    steps: [doing(12, { do: "drop", message: { from: A, request: "keep-alive", answer: true } })],
    endsAt: 40,
    expect: [
      { type: "stops", client: A, within: [15.9, 16.01] },
      { type: "loses", client: A, within: [16, 16.3] },
      { type: "believes", client: B, within: [16, 16.4] },
      { type: "no-overlap" },
    ],
  },
  lostBeat("lost-heartbeat-mended", holder("mended"), 12, [
    { type: "stops", client: A, within: [16, 16.01] },
    { type: "believes", client: B, within: [16, 16.8] },
    { type: "no-overlap" },
  ]),
  lostBeat("third-forgives", holder("mended", THIRD), 9, [
    { type: "holders", clients: [A, B] },
    { type: "stops", client: A, within: [40, 40.3] },
    { type: "believes", client: B, within: [40, 40.4] },
    { type: "no-overlap" },
  ]),
  pause(false, true, "write"),
  pause(true, true, "write"),
  pause(false, true, "check"),
  {
    id: "holder-dies-fair",
    lab: holder("mended"),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 30,
    expect: [
      { type: "believes", client: B, within: [16, 16.8] },
      { type: "no-overlap" },
      { type: "without-holder", within: [13, 13.9] },
    ],
  },
  waiterDies("published", false),
  waiterDies("published", true),
  waiterDies("mended", false),
  missedDelete("published"),
  missedDelete("mended"),
  neighbour("published"),
  neighbour("mended"),
];
