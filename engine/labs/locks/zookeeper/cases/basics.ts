/** Cases for the ZooKeeper lock: queueing, sessions, watches and sequence numbers. */
import { SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { LabClientSpec, LabConfig } from "../../../config.ts";
import type { LockParams } from "../../../program.ts";
import { A, at, B, before, C, labOf, SERVERS, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

function zk(
  variant: string,
  clients: readonly LabClientSpec[],
  params: Partial<LockParams> = {},
  fenced = false,
): LabConfig {
  return labOf(
    "zookeeper",
    variant,
    clients,
    { ttl: 30 * SECOND, beatFirst: null, ...params },
    { lock: "mylock", fenced },
  );
}

/** A seed with which the second client tries n2 first. */
const AT_N2 = 1;

const SIXTY = { work: 60 * SECOND };
const TIMED_OUT = [who(0, SIXTY), who(1), who(2)];

/** A tracks its session's expiry itself, from the send time of the last request that was answered. */
function pauseZk(id: string, fenced: boolean, pausedAt: "write" | "check"): LabCase {
  const clients = [who(0, { work: 80 * SECOND, writes: [1_900_000], ownDeadline: true }), who(1, SIXTY)];
  return {
    id,
    lab: zk("mended", clients, {}, fenced),
    seed: 1,
    steps: [before(pausedAt, A, 1.5, "pause"), at(60, { type: "resume", process: A })],
    endsAt: 70,
    expect: [
      { type: "loses", client: A, within: [30, 32.2] },
      { type: "believes", client: B, within: [30, 32.3] },
      { type: "writes", client: B, within: [30, 32.4] },
      { type: "overlap", clients: [A, B], from: [30, 32.3], to: [60, 60.3], why: "lease-ended" },
      { type: "stops", client: A, within: [60, 60.3] },
      ...(pausedAt === "check"
        ? ([
            { type: "lost-updates", count: 0 },
            { type: "refused", count: 0 },
            { type: "last-writer", client: B },
          ] as const)
        : fenced
          ? ([
              { type: "writes", client: A, within: [60, 60.1] },
              { type: "refused", client: A, count: 1 },
              { type: "lost-updates", count: 0 },
              { type: "last-writer", client: B },
            ] as const)
          : ([
              { type: "writes", client: A, within: [60, 60.1] },
              { type: "refused", count: 0 },
              { type: "lost-updates", count: 1 },
              { type: "last-writer", client: A },
            ] as const)),
    ],
  };
}

/** A is paused from 2 s to 60 s. The published program ignores the expiry of its session. */
function sessionLost(variant: "published" | "mended"): LabCase {
  return {
    id: `session-lost-${variant}`,
    lab: zk(
      variant,
      [who(0, { work: 80 * SECOND }), who(1, SIXTY)],
      variant === "published" ? { limit: 100 * SECOND } : {},
    ),
    seed: 1,
    steps: [at(2, { type: "pause", process: A }), at(60, { type: "resume", process: A })],
    endsAt: 90,
    expect: [
      { type: "believes", client: B, within: [30, 32.3] },
      { type: "overlap", clients: [A, B], from: [30, 32.3], to: variant === "published" ? [80, 80.3] : [60, 61.5] },
      { type: "stops", client: A, within: variant === "published" ? [80, 80.3] : [60, 61.5] },
    ],
  };
}

/** A is partitioned from 2 s to 60 s and keeps running. */
function cutOffZk(id: string, variant: "published" | "expired-only" | "mended"): LabCase {
  const clients = [who(0, { work: 50 * SECOND }), who(1, SIXTY)];
  return {
    id,
    lab: zk(variant, clients, variant === "published" ? { limit: 100 * SECOND } : {}),
    seed: 1,
    steps: [at(2, { type: "partition", groups: [[A], [...SERVERS, B]] }), at(60, { type: "heal" })],
    endsAt: 70,
    expect: [
      { type: "believes", client: B, within: [30, 32.3] },
      ...(variant === "mended"
        ? ([
            { type: "stops", client: A, within: [19.9, 20.1] },
            { type: "state", client: A, state: "gave-up" },
            { type: "no-overlap" },
          ] as const)
        : ([
            { type: "stops", client: A, within: [50, 50.3] },
            { type: "overlap", clients: [A, B], from: [30, 32.3], to: [50, 50.3], why: "lease-ended" },
          ] as const)),
    ],
  };
}

/** B's watch is on n2, which crashes at 3 s. */
function disconnected(id: string, variant: "published" | "mended" | "no-rewatch"): LabCase {
  const clients = [who(0, { work: 10 * SECOND }, { server: 0 }), who(1), who(2, {}, { server: 0 })];
  const limit = variant === "published" ? 100 * SECOND : null;
  return {
    id,
    lab: zk(variant, clients, { limit }),
    seed: AT_N2,
    steps: [at(3, { type: "crash", process: SERVERS[1] as ProcessId })],
    endsAt: 60,
    expect:
      variant === "published"
        ? [
            // The disconnect is delivered as a watch event too.
            { type: "variable", client: B, name: "woken", value: "Disconnected" },
            { type: "overlap", clients: [A, B], from: [3, 3.3], to: [9, 9.4], why: "connection" },
          ]
        : variant === "mended"
          ? [
              { type: "believes", client: B, within: [10, 10.4] },
              { type: "believes", client: C, within: [16, 16.5] },
              { type: "no-overlap" },
            ]
          : [
              // B's new server does not have its watch.
              { type: "never-believes", client: B },
              { type: "never-believes", client: C },
              { type: "state", client: B, state: "waiting" },
              { type: "final-holder", client: B },
              { type: "watch-events", what: "NodeDeleted", count: 0 },
            ],
  };
}

/** A releases the lock after B sets its watch and before B creates its latch. */
function beforeLatch(variant: "published" | "mended"): LabCase {
  const step = variant === "published" ? "listen" : "await";
  return {
    id: `event-before-latch-${variant}`,
    lab: zk(variant, [who(0), who(1), who(2, { limit: 100 * SECOND })], { limit: 30 * SECOND }),
    seed: 1,
    steps: [
      {
        when: { step, client: B, from: 1 },
        action: { do: "command", command: { type: "hold-back", client: B, on: true } },
      },
      at(6.5, { type: "hold-back", client: B, on: false }),
    ],
    endsAt: 60,
    expect:
      variant === "published"
        ? [
            // No further event arrives. B times out after 30 s and assumes that it has the lock.
            { type: "variable", client: B, name: "woken", value: "timeout" },
            { type: "believes", client: B, within: [36, 37] },
            { type: "holders", clients: [A, B, C] },
          ]
        : [
            { type: "believes", client: B, within: [6.5, 6.8] },
            { type: "believes", client: C, within: [12.5, 13] },
            { type: "no-overlap" },
          ],
  };
}

/** The root's sequence counter is at 2147483646. After two more nodes it overflows to negative numbers. */
function overflow(id: string, variant: "mended" | "by-text"): LabCase {
  return {
    id,
    lab: { ...zk(variant, [who(0, { work: 10 * SECOND }), who(1), who(2)]), setup: { sequenceFrom: 2_147_483_646 } },
    seed: 1,
    steps: [],
    endsAt: 40,
    expect:
      variant === "mended"
        ? [
            { type: "holders", clients: [A, B, C] },
            { type: "believes", client: C, within: [16, 16.7] },
            { type: "no-overlap" },
            { type: "lost-updates", count: 0 },
          ]
        : [
            // A minus sign sorts before every digit.
            { type: "overlap", clients: [A, C], from: [2, 2.3], why: "misread" },
            { type: "out-of-turn", count: 1 },
          ],
  };
}

/**
 * A's only server crashes after creating A's node but before responding, and restarts at 31 s. At 30.2 s A's library
 * abandons the session, by its own clock. A new leader, from 12 s on, has given that session a full timeout again.
 */
function oldSession(id: string, variant: "takes-found" | "asks-owner"): LabCase {
  const [n1, n2] = SERVERS as readonly [ProcessId, ProcessId];
  return {
    id,
    lab: zk(variant, [who(0, { work: 20 * SECOND }, { server: 1 }), who(1, { work: 15 * SECOND }, { server: 2 })]),
    seed: 1,
    steps: [
      {
        when: { step: "create", client: A, from: 0 },
        action: { do: "drop", message: { from: A, request: "create", answer: true } },
      },
      at(0.2, { type: "crash", process: n2 }),
      at(10, { type: "crash", process: n1 }),
      at(10.5, { type: "restart", process: n1 }),
      at(31, { type: "restart", process: n2 }),
    ],
    endsAt: 75,
    expect:
      variant === "takes-found"
        ? [
            { type: "believes", client: A, within: [31, 33.5] },
            { type: "believes", client: B, within: [41, 46] },
            // A's new session is alive but its node is gone, and nothing notifies it.
            { type: "overlap", clients: [A, B], from: [41, 46], to: [51, 54], why: "lease-ended" },
          ]
        : [
            { type: "believes", client: B, within: [31, 34] },
            { type: "believes", client: A, within: [46, 50] },
            // The first node is A's, although A does not know of it.
            { type: "holders", clients: [A, B, A] },
            { type: "no-overlap" },
          ],
  };
}

/** All servers are down from 0.5 s on. B starts later, with a wait limit of two seconds. */
function serversAway(variant: "published" | "mended"): LabCase {
  return {
    id: `servers-away-${variant}`,
    lab: zk(variant, [who(0), who(1)], { limit: 2 * SECOND }),
    seed: 1,
    steps: SERVERS.map((process) => at(0.5, { type: "crash", process })),
    endsAt: 60,
    expect: [
      { type: "never-believes", client: B },
      variant === "published"
        ? { type: "state", client: B, state: "acquiring" }
        : { type: "state", client: B, state: "gave-up", within: [3, 3.3] },
    ],
  };
}

/** All fifty nodes exist before any client reads the queue, so arrivals wake nobody. */
function fiftyAtOnce(): LabCase {
  const clients = Array.from({ length: 50 }, (_, i) => who(0, i === 0 ? { work: 10 * SECOND } : { work: SECOND / 10 }));
  const ids = clients.map((_, i) => `c${i + 1}` as ProcessId);
  return {
    id: "fifty-herd-at-once",
    lab: zk("herd", clients),
    seed: 1,
    steps: [
      ...ids.map((client) => at(0.04, { type: "hold-back", client, on: true })),
      ...ids.map((client) => at(1, { type: "hold-back", client, on: false })),
    ],
    endsAt: 20,
    expect: [{ type: "no-overlap" }, { type: "tokens-rise" }, { type: "notifications", count: 1_225 }],
  };
}

/** A and B hold the lock in turn. The leader removes empty containers once a minute, and C arrives after that. */
function idleRoot(id: string, variant: string, expect: LabCase["expect"]): LabCase {
  const lab = zk(variant, [who(0), who(1), who(62)], {}, true);
  return {
    id,
    lab,
    seed: 1,
    steps: [],
    endsAt: 70,
    expect: [{ type: "holders", clients: [A, B, C] }, { type: "no-overlap" }, ...expect],
  };
}

export const CASES: readonly LabCase[] = [
  {
    id: "three-clients-zookeeper",
    lab: zk("mended", [who(0), who(0.1), who(0.2)]),
    seed: 1,
    steps: [],
    endsAt: 25,
    expect: [
      { type: "believes", client: A, within: [0, 0.4] },
      { type: "believes", client: B, within: [6, 6.5] },
      { type: "believes", client: C, within: [12, 12.8] },
      { type: "no-overlap" },
      { type: "notifications", count: 2 },
      { type: "tokens-rise" },
    ],
  },
  {
    id: "holder-dies-zookeeper",
    lab: zk("mended", [who(0, SIXTY), who(1)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 36,
    expect: [
      { type: "loses", client: A, within: [30, 32.2] },
      { type: "believes", client: B, within: [30, 32.3] },
      { type: "no-overlap" },
      { type: "without-holder", within: [27, 29.3] },
    ],
  },
  pauseZk("pause-zookeeper", true, "write"),
  pauseZk("pause-zookeeper-open", false, "write"),
  pauseZk("pause-zookeeper-check", false, "check"),
  {
    id: "waiter-dies-zookeeper-published",
    lab: zk("published", [who(0, SIXTY), who(0.1), who(0.2)], { limit: 100 * SECOND }),
    seed: 1,
    steps: [at(3, { type: "crash", process: B })],
    endsAt: 45,
    expect: [
      { type: "woken", client: C, within: [30, 32.3] },
      { type: "overlap", clients: [A, C], from: [30, 32.3], why: "not-first" },
      { type: "holders", clients: [A] },
    ],
  },
  {
    id: "waiter-dies-zookeeper-mended",
    lab: zk("mended", [who(0, SIXTY), who(0.1), who(0.2)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: B })],
    endsAt: 66,
    expect: [
      { type: "no-overlap" },
      { type: "woken", client: C, within: [30, 32.3] },
      { type: "believes", client: C, within: [60, 60.6] },
      { type: "notifications", count: 2 },
      { type: "out-of-turn", count: 0 },
    ],
  },
  {
    id: "timed-out-wait-published",
    lab: zk("published", TIMED_OUT, { limit: 30 * SECOND }),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { type: "believes", client: B, within: [31, 32] },
      { type: "believes", client: C, within: [32, 33] },
      { type: "overlap", clients: [A, B], from: [31, 32], to: [37, 38], why: "timed-out" },
      { type: "overlap", clients: [A, C], from: [32, 33], why: "timed-out" },
      { type: "overlap", clients: [B, C], from: [32, 33] },
      { type: "out-of-turn", count: 2 },
      { type: "holders", clients: [A] },
      { type: "final-holder", client: A },
      { type: "stops", client: B, within: [37, 38] },
    ],
  },
  {
    id: "timed-out-wait-mended",
    lab: zk("mended", TIMED_OUT, { limit: 30 * SECOND }),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { type: "state", client: B, state: "gave-up", within: [31, 31.3] },
      // B's node is deleted. C wakes, rereads the queue, and watches A for the rest of its limit.
      { type: "woken", client: C, within: [31, 31.4] },
      { type: "state", client: C, state: "gave-up", within: [32, 32.3] },
      { type: "never-believes", client: B },
      { type: "never-believes", client: C },
      { type: "no-overlap" },
    ],
  },
  {
    id: "timed-out-wait-patient",
    lab: zk("mended", TIMED_OUT),
    seed: 1,
    steps: [],
    endsAt: 75,
    expect: [
      { type: "believes", client: B, within: [60, 60.4] },
      { type: "believes", client: C, within: [66, 66.6] },
      { type: "holders", clients: [A, B, C] },
      { type: "no-overlap" },
    ],
  },
  ...(["mended", "herd"] as const).map(
    (variant): LabCase => ({
      id: `fifty-${variant}`,
      // The first client holds the lock until all others have joined and read the queue.
      lab: zk(
        variant,
        Array.from({ length: 50 }, (_, i) => who(0.1 * i, i === 0 ? { work: 10 * SECOND } : { work: SECOND / 10 })),
      ),
      seed: 1,
      steps: [],
      endsAt: 20,
      expect: [
        { type: "no-overlap" },
        { type: "tokens-rise" },
        { type: "notifications", count: variant === "mended" ? 49 : 2_401 },
      ],
    }),
  ),
  fiftyAtOnce(),
  sessionLost("published"),
  sessionLost("mended"),
  cutOffZk("cut-off-zookeeper-published", "published"),
  cutOffZk("cut-off-zookeeper-told-late", "expired-only"),
  cutOffZk("cut-off-zookeeper-mended", "mended"),
  disconnected("disconnected-published", "published"),
  disconnected("disconnected-mended", "mended"),
  disconnected("disconnected-no-rewatch", "no-rewatch"),
  beforeLatch("published"),
  beforeLatch("mended"),
  overflow("overflow-mended", "mended"),
  overflow("overflow-by-text", "by-text"),
  oldSession("old-session-taken", "takes-found"),
  oldSession("old-session-asked", "asks-owner"),
  serversAway("published"),
  serversAway("mended"),
  idleRoot("container-number", "container", [
    { type: "same-token", clients: [A, C] },
    { type: "refused", client: C, count: 1 },
    { type: "last-writer", client: B },
  ]),
  idleRoot("container-czxid", "czxid", [
    { type: "tokens-rise" },
    { type: "refused", count: 0 },
    { type: "last-writer", client: C },
  ]),
  {
    id: "two-mutexes-zookeeper",
    lab: zk("mended", [who(0, { twice: true }), who(1)]),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { type: "state", client: A, state: "waiting" },
      { type: "final-holder", client: A },
      { type: "writes-accepted", client: A, count: 0 },
      { type: "never-believes", client: B },
    ],
  },
];
