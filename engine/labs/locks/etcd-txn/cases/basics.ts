/** Cases for the transaction lock. */
import { SECOND } from "../../../../base/units.ts";
import { A, at, B, labOf, LONG, N1, N2, N3, who } from "../../../cases/parts.ts";
import {
  presetOf,
  clockJumps,
  holderCutOff,
  holderEnds,
  holderPauses,
  leaderDies,
  renewalLost,
} from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

const TXN = { ttl: 5 * SECOND, beatFirst: 0, beatEvery: 1 * SECOND, retry: 1 * SECOND };

/** A is partitioned from all servers from 2.5 s to 20 s. */
function closedChannel(id: string, variant: string, ownDeadline: boolean, expect: LabCase["expect"]): LabCase {
  const clients = [who(0, { ...LONG, ownDeadline }, { variant }), who(1, LONG, { variant: "retry" })];
  return {
    id,
    lab: labOf("etcd-txn", variant, clients, TXN),
    seed: 1,
    steps: [at(2.5, { type: "partition", groups: [[A], [N1, N2, N3, B]] }), at(20, { type: "heal" })],
    endsAt: 45,
    expect: [{ type: "believes", client: B, within: [7, 9.2] }, ...expect],
  };
}

const TXN_PRESET = presetOf("txn", "keep-alive", ["etcd-txn", "retry"], TXN);

export const CASES: readonly LabCase[] = [
  {
    id: "holder-dies-txn",
    lab: labOf("etcd-txn", "retry", [who(0, LONG), who(1)], TXN),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 20,
    expect: [
      { type: "believes", client: B, within: [7, 9.7] },
      { type: "no-overlap" },
      { type: "without-holder", within: [4, 6.7] },
    ],
  },
  {
    id: "holder-dies-txn-published",
    lab: labOf("etcd-txn", "published", [who(0, LONG), who(1)], TXN),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 20,
    expect: [
      { type: "never-believes", client: B },
      { type: "state", client: B, state: "gave-up" },
    ],
  },
  {
    id: "txn-herd",
    lab: labOf("etcd-txn", "watch", [who(0), who(0.1), who(0.2), who(0.3)], TXN),
    seed: 1,
    steps: [],
    endsAt: 30,
    // Each release wakes all remaining waiters.
    expect: [{ type: "no-overlap" }, { type: "notifications", count: 6 }],
  },
  holderEnds({
    name: "txn",
    system: "etcd-txn",
    variant: "watch",
    servers: 3,
    params: { ttl: 5 * SECOND, beatFirst: 0, beatEvery: 1 * SECOND },
    poll: 0,
  }),
  closedChannel("closed-channel-published", "published", false, [
    // A panics on the nil keep-alive response, in the middle of its work.
    { type: "state", client: A, state: "failed", within: [7, 8.2] },
    { type: "stops", client: A, within: [7, 8.2] },
  ]),
  closedChannel("closed-channel-unheeded", "retry", false, [
    { type: "overlap", clients: [A, B], from: [7, 9.2], to: [40, 40.3], why: "lease-ended" },
  ]),
  closedChannel("closed-channel-mended", "retry", true, [
    { type: "stops", client: A, within: [7, 7.1] },
    { type: "state", client: A, state: "gave-up" },
    { type: "no-overlap" },
  ]),
  holderPauses(TXN_PRESET, [5.9, 8.7]),
  leaderDies(TXN_PRESET),
  renewalLost(TXN_PRESET),
  clockJumps(TXN_PRESET),
  holderCutOff(TXN_PRESET, [5, 9], [9, 13]),
];
