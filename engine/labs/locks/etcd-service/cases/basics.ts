/** Cases for the Lock service: queueing, locking twice on one lease, and a waiter whose lease has expired. */
import { SECOND } from "../../../../base/units.ts";
import { NO_LEASE } from "../../../../systems/etcd/core/api/ids.ts";
import { A, B, C, D, E, who } from "../../../cases/parts.ts";
import { foreignKey } from "../../../cases/plots.ts";
import { call, etcdctlClient, LEASE, LOCK } from "../../../cases/terminal.ts";
import type { LabCase } from "../../../case.ts";
import { serviceLab } from "../labs.ts";

const SERVICE = { program: "etcd-mutex-service" };

function expiredInService(compat: "3.4" | "3.5"): LabCase {
  const clients = [
    who(0, { work: 20 * SECOND }, SERVICE),
    who(0.1, { ttl: 5 * SECOND, beatFirst: null }, SERVICE),
    who(0.2, {}, SERVICE),
  ];
  return {
    id: `service-expired-${compat}`,
    lab: serviceLab(clients, compat),
    seed: 1,
    steps: [],
    endsAt: 25,
    expect:
      compat === "3.4"
        ? [
            { type: "leases", at: 5, count: 3 },
            { type: "leases", at: 5.9, count: 2 },
            { type: "believes", client: B, within: [20, 20.3] },
            { type: "believes", client: C, within: [20, 20.3] },
            // The revision comes from the response header.
            { type: "same-variable", clients: [B, C], name: "revision" },
            { type: "overlap", clients: [B, C], from: [20, 20.3], why: "lease-ended" },
          ]
        : [
            { type: "never-believes", client: B },
            { type: "state", client: B, state: "gave-up", within: [20, 20.3] },
            { type: "variable", client: B, name: "error", value: "mutex: session is expired" },
            { type: "believes", client: C, within: [20, 20.3] },
            { type: "no-overlap" },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  {
    // A Lock call without a lease. The server grants one itself, and nobody renews it.
    id: "service-no-lease",
    lab: serviceLab([etcdctlClient([call(0, "Lock/Lock", { name: "q", lease: NO_LEASE })]), who(1, {}, SERVICE)]),
    seed: 1,
    steps: [],
    endsAt: 66,
    expect: [
      { type: "believes", client: B, within: [60, 61.7] },
      { type: "leases", at: 50, count: 2 },
      { type: "leases", at: 65.9, count: 0 },
    ],
  },
  foreignKey("foreign-key-service", serviceLab([who(1, {}, SERVICE), who(1.1, {}, SERVICE)])),
  {
    // All clients use the leader. On a follower, ReadIndex adds tens of milliseconds to each handover.
    id: "service-queue",
    lab: serviceLab([0, 0.1, 0.2, 0.3, 0.4].map((start) => who(start, {}, { ...SERVICE, server: 0 }))),
    seed: 1,
    steps: [],
    endsAt: 15,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      { type: "believes", client: B, within: [2, 2.3] },
      { type: "believes", client: C, within: [4, 4.3] },
      { type: "believes", client: D, within: [6, 6.3] },
      { type: "believes", client: E, within: [8, 8.3] },
      { type: "holders", clients: [A, B, C, D, E] },
      { type: "no-overlap" },
    ],
  },
  {
    // c1 is A, who calls twice on one lease; c2 is B.
    id: "service-same-session",
    lab: serviceLab([
      etcdctlClient([
        call(0, "Lease/LeaseGrant", { ttl: 60, id: LEASE }),
        call(0.1, "Lock/Lock", LOCK),
        call(0.5, "Lock/Lock", LOCK),
        call(3, "Lock/Unlock", { key: "q/1234" }),
        call(4, "Lock/Unlock", { key: "q/1234" }),
      ]),
      who(1, {}, SERVICE),
    ]),
    seed: 1,
    steps: [],
    endsAt: 10,
    expect: [
      { type: "variable", client: A, name: "2", value: "q/1234" },
      // Returns at once, because A already holds the lock.
      { type: "variable", client: A, name: "3", value: "q/1234", within: [0.5, 0.6] },
      { type: "believes", client: B, within: [3, 3.3] },
      { type: "variable", client: A, name: "5", value: "OK" },
    ],
  },
  {
    // c1 holds until 2; c2 and c3 wait on one lease.
    id: "service-two-calls",
    lab: serviceLab([
      who(0, {}, SERVICE),
      etcdctlClient([call(0.2, "Lease/LeaseGrant", { ttl: 60, id: LEASE }), call(0.4, "Lock/Lock", LOCK)]),
      etcdctlClient([call(0.5, "Lock/Lock", LOCK)]),
    ]),
    seed: 1,
    steps: [],
    endsAt: 5,
    expect: [
      { type: "stops", client: A, within: [2, 2.3] },
      { type: "variable", client: B, name: "2", value: "q/1234", within: [2, 2.3] },
      { type: "variable", client: C, name: "1", value: "q/1234", within: [2, 2.3] },
    ],
  },
  expiredInService("3.4"),
  expiredInService("3.5"),
];
