/** Cases for the fair lock: lost responses, orphaned queue entries, rewritten keys, and a stale leader. */
import { SECOND } from "../../../../base/units.ts";
import { NEWEST } from "../../../../systems/etcd/core/releases.ts";
import { DEFAULT_PARAMS } from "../../../config.ts";
import { A, at, B, C, fairLab, LONG, N1, who } from "../../../cases/parts.ts";
import { holderEnds, lostAnswer } from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

/** A's put succeeds, but the response is lost. */
function lostPut(variant: "published" | "mended"): LabCase {
  return {
    id: `lost-reply-fair-${variant}`,
    lab: fairLab(variant, [who(0), who(1)]),
    seed: 1,
    steps: [lostAnswer("KV/Put")],
    endsAt: 60,
    expect:
      variant === "published"
        ? [
            // A's key is first in the queue, so A watches its own key.
            { type: "never-believes", client: A },
            { type: "never-believes", client: B },
            { type: "state", client: A, state: "waiting" },
            { type: "final-holder", client: A },
          ]
        : [
            { type: "state", client: A, state: "gave-up", within: [10, 10.3] },
            { type: "believes", client: B, within: [10, 10.4] },
            { type: "no-overlap" },
          ],
  };
}

function abandoned(variant: "published" | "mended"): LabCase {
  return {
    id: `abandoned-${variant}`,
    lab: fairLab(variant, [who(0), who(1, { limit: 3 * SECOND }), who(2)]),
    seed: 1,
    steps: [],
    endsAt: 60,
    expect: [
      { type: "state", client: B, state: "gave-up", within: [4, 4.3] },
      { type: "never-believes", client: B },
      { type: "no-overlap" },
      ...(variant === "published"
        ? ([
            // B's heartbeat still renews the lease, so the lock passes to a client that no longer wants it.
            { type: "never-believes", client: C },
            { type: "holders", clients: [A, B] },
            { type: "final-holder", client: B },
          ] as const)
        : ([
            { type: "woken", client: C, within: [4, 4.3] },
            { type: "believes", client: C, within: [6, 6.4] },
            { type: "holders", clients: [A, C] },
          ] as const)),
    ],
  };
}

/** A rewrites its own key at 3 s. C arrives at 4 s. */
function progressInKey(variant: "published" | "mended"): LabCase {
  return {
    id: `noted-in-key-${variant}`,
    lab: fairLab(
      variant,
      [who(0, { work: 20 * SECOND, writes: [3 * SECOND] }), who(1, { work: 10 * SECOND }), who(4)],
      {
        variant: `${variant}-noting`,
        params: { ...DEFAULT_PARAMS, writes: [], ownDeadline: variant === "mended" },
      },
    ),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect:
      variant === "published"
        ? [
            { type: "woken", client: B, within: [3, 3.3] },
            { type: "variable", client: B, name: "woken", value: "PUT", within: [3, 3.3] },
            { type: "overlap", clients: [A, B], from: [3, 3.3], to: [13, 13.4], why: "changed" },
            // By mod revision A is now last in the queue. C waits for A, and B takes the lock out of turn.
            { type: "out-of-turn", count: 1 },
          ]
        : [
            { type: "woken", client: B, within: [20, 20.3] },
            { type: "believes", client: B, within: [20, 20.4] },
            { type: "believes", client: C, within: [30, 30.5] },
            { type: "watch-events", what: "PUT", count: 0 },
            { type: "no-overlap" },
          ],
  };
}

/** The leader n1 is paused for longer than the lease TTL and then resumes. C arrives after that. */
function oldLeader(compat: "3.4" | "3.5"): LabCase {
  const clients = [
    who(0, { work: 60 * SECOND }, { server: 1 }),
    who(1, LONG, { server: 2 }),
    who(31, LONG, { server: 1 }),
  ];
  return {
    id: `old-leader-${compat}`,
    lab: fairLab("mended", clients, { setup: { release: compat === "3.4" ? "3.4.23" : NEWEST } }),
    seed: 1,
    steps: [at(2, { type: "pause", process: N1 }), at(30, { type: "resume", process: N1 })],
    endsAt: 50,
    expect:
      compat === "3.4"
        ? [
            // The new leader renewed both leases, but the stale leader revokes them. B has to queue again.
            { type: "leases", at: 29.9, count: 2 },
            { type: "leases", at: 30.05, count: 0 },
            { type: "loses", client: A, within: [30, 30.3] },
            { type: "woken", client: B, within: [30, 30.3] },
            { type: "overlap", clients: [A, B], from: [30, 30.3], to: [37, 37.3], why: "lease-ended" },
            { type: "variable-set", client: A, name: "renewal", value: "TTL 0", within: [37, 37.3] },
            { type: "never-believes", client: C },
          ]
        : [
            { type: "leases", at: 30.3, count: 2 },
            { type: "holders", clients: [A] },
            { type: "final-holder", client: A },
            { type: "never-believes", client: B },
            { type: "never-believes", client: C },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  holderEnds({
    name: "fair",
    system: "etcd-fair",
    variant: "mended",
    servers: 3,
    params: { ownDeadline: true },
    poll: 0,
  }),
  lostPut("published"),
  lostPut("mended"),
  {
    // A crashes and restarts at once. It gets a new identity, and so queues behind its own old key.
    id: "ghost-fair",
    lab: fairLab("mended", [who(0, { work: 10 * SECOND }), who(1)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: A }), at(4, { type: "restart", process: A })],
    endsAt: 40,
    expect: [
      { type: "believes", client: B, within: [16, 16.8] },
      { type: "believes", client: A, within: [22, 23], nth: 1 },
      { type: "no-overlap" },
    ],
  },
  abandoned("published"),
  abandoned("mended"),
  progressInKey("published"),
  progressInKey("mended"),
  oldLeader("3.4"),
  oldLeader("3.5"),
];
