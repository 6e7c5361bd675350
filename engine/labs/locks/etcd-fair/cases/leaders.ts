/** Cases for the fair lock: leases across leader and membership changes, and a stuck heartbeat. */
import { SECOND } from "../../../../base/units.ts";
import type { NodeId } from "../../../../raft/types.ts";
import { memberOf } from "../../../../systems/etcd/core/member/config.ts";
import { DEFAULT_PARAMS } from "../../../config.ts";
import { A, at, B, fairLab, LEADER_IS_N1, LONG, N2, N3, who } from "../../../cases/parts.ts";
import { call, etcdctlClient } from "../../../cases/terminal.ts";
import type { LabCase } from "../../../case.ts";

/** A seed with which n2, the member that serves B's watch, is elected. */
const LEADER_IS_N2 = 7;

/**
 * A takes a ten-minute lease, never renews it, and crashes. Leadership is transferred every `every` seconds. Each new
 * leader resets the lease to the TTL remaining at the last checkpoint, or to the full TTL if there is no checkpoint.
 */
export function longLease(id: string, checkpoints: boolean, every: number, expect: LabCase["expect"]): LabCase {
  const params = { ...DEFAULT_PARAMS, ttl: 600 * SECOND, beatFirst: null, ownDeadline: true };
  return {
    id,
    lab: fairLab("mended", [who(0, LONG), who(1, { ...LONG, beatFirst: 1 * SECOND, beatEvery: 200 * SECOND })], {
      params,
      setup: { checkpoints },
    }),
    seed: LEADER_IS_N1,
    steps: [
      at(3, { type: "crash", process: A }),
      ...[N2, N3, N2, N3].flatMap((to, i) => {
        const when = every * (i + 1);
        return when < ENDS_AT ? [at(when, { type: "transfer", to })] : [];
      }),
    ],
    endsAt: ENDS_AT,
    expect,
  };
}

const ENDS_AT = 1_250;

/** A's heartbeat hangs after the first renewal. */
function stuckTimer(variant: "published" | "mended"): LabCase {
  const clients = [who(0, { ...LONG, beatEvery: 3_600 * SECOND }), who(1, LONG)];
  return {
    id: `timer-stuck-${variant}`,
    lab: fairLab(variant, clients),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect:
      variant === "published"
        ? [{ type: "overlap", clients: [A, B], from: [16, 16.8], to: [40, 40.3], why: "lease-ended" }]
        : [
            { type: "stops", client: A, within: [15.9, 16.01] },
            { type: "believes", client: B, within: [16, 16.8] },
            { type: "no-overlap" },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  {
    // The crashed leader served B's watch. The watch resumes on another member and misses nothing.
    id: "leader-dies-watched",
    lab: fairLab("mended", [who(0, LONG), who(1)]),
    seed: LEADER_IS_N2,
    steps: [at(9, { type: "crash", process: N2 })],
    endsAt: 48,
    expect: [
      { type: "new-leader", not: N2, within: [10, 13] },
      { type: "leases-extended", count: 2, by: 1 },
      { type: "holders", clients: [A, B] },
      { type: "variable-set", client: A, name: "renewal", value: "TTL 15", within: [1, 1.1] },
      { type: "stops", client: A, within: [40, 40.5] },
      { type: "believes", client: B, within: [40, 41] },
      { type: "notifications", client: B, count: 1 },
      { type: "no-overlap" },
    ],
  },
  longLease("long-lease", false, 400, [
    { type: "never-believes", client: B },
    { type: "holders", clients: [A] },
    { type: "final-holder", client: A },
  ]),
  longLease("long-lease-checkpoints", true, 400, [
    // The checkpoint at 300 s recorded half the TTL. The leader elected at 400 s grants that plus one second.
    { type: "loses", client: A, within: [700, 703] },
    { type: "believes", client: B, within: [700, 704] },
  ]),
  {
    // n3 is removed from the cluster while A holds the lock and B waits.
    id: "member-leaves",
    lab: fairLab("mended", [
      who(0, { work: 30 * SECOND }, { server: 0 }),
      who(1, {}, { server: 1 }),
      etcdctlClient(
        [call(5, "Cluster/MemberList", {}), call(8, "Cluster/MemberRemove", { id: memberOf("n3" as NodeId).id })],
        0,
      ),
    ]),
    seed: LEADER_IS_N1,
    steps: [at(12, { type: "crash", process: N3 })],
    endsAt: 40,
    expect: [
      { type: "stops", client: A, within: [30, 30.3] },
      { type: "believes", client: B, within: [30, 30.4] },
      { type: "holders", clients: [A, B] },
      { type: "no-overlap" },
    ],
  },
  stuckTimer("published"),
  stuckTimer("mended"),
];
