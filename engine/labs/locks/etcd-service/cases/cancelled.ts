/** Cases for the Lock service: calls that are cancelled, are partitioned or lose their response. */
import { MS, SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { LabClientSpec, LabConfig } from "../../../config.ts";
import { A, at, B, C, doing, SERVERS, who } from "../../../cases/parts.ts";
import { call, etcdctlClient, LEASE, LOCK } from "../../../cases/terminal.ts";
import type { LabCase } from "../../../case.ts";
import { serviceLab } from "../labs.ts";

const LAST = "c50" as ProcessId;

const caller = (startAt: number, params: Partial<LabConfig["params"]> = {}): LabClientSpec =>
  who(startAt, params, { program: "etcd-mutex-service" });

/** B's wait limit expires at about the time it gets the lock. C must get the lock promptly either way. */
export function cancelled(limit: number): LabCase {
  return {
    id: "cancelled-at-its-turn",
    lab: serviceLab([caller(0), caller(0.1, { limit, work: 1 * SECOND }), caller(0.2)]),
    seed: 1,
    steps: [],
    endsAt: 10,
    expect: [{ type: "no-overlap" }, { type: "state", client: C, state: "done" }],
  };
}

export const CASES: readonly LabCase[] = [
  {
    // B cancels just after the lock was granted, with the response in flight. Its key is removed.
    ...cancelled(1_965 * MS),
    expect: [
      { type: "never-believes", client: B },
      { type: "state", client: B, state: "gave-up" },
      { type: "holders", clients: [A, B, C] },
      { type: "believes", client: C, within: [2, 2.4] },
      { type: "no-overlap" },
    ],
  },
  {
    // B's wait limit expires. The service deletes its key, so nobody waits for it.
    id: "abandoned-service",
    lab: serviceLab([caller(0, { work: 6 * SECOND }), caller(1, { limit: 3 * SECOND }), caller(2)]),
    seed: 1,
    steps: [],
    endsAt: 15,
    expect: [
      { type: "state", client: B, state: "gave-up", within: [4, 4.3] },
      { type: "believes", client: C, within: [6, 6.3] },
      { type: "holders", clients: [A, C] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "fifty-cancelled",
    lab: serviceLab([
      caller(0, { work: 10 * SECOND }),
      ...Array.from({ length: 48 }, (_, i) => caller(0.5 + 0.02 * i, { limit: 3 * SECOND })),
      caller(2),
    ]),
    seed: 1,
    steps: [],
    endsAt: 15,
    expect: [
      { type: "holders", clients: [A, LAST] },
      { type: "believes", client: LAST, within: [10, 10.4] },
      { type: "no-overlap" },
    ],
  },
  {
    // B is partitioned from all servers while it waits. Its call ends at its limit, and its key with its lease.
    id: "cut-off-waiting",
    lab: serviceLab([
      caller(0, { work: 8 * SECOND }),
      caller(1, { limit: 4 * SECOND, ttl: 10 * SECOND, beatEvery: 3 * SECOND }),
      caller(2),
    ]),
    seed: 1,
    steps: [at(3, { type: "partition", groups: [[B], [...SERVERS, A, C]] })],
    endsAt: 25,
    expect: [
      { type: "state", client: B, state: "gave-up", within: [5, 5.3] },
      { type: "never-believes", client: B },
      // B's lease was granted or renewed at 1.1 and perhaps once more, and lasts for ten seconds.
      { type: "believes", client: C, within: [11, 12] },
      { type: "no-overlap" },
    ],
  },
  {
    // A unlocks but loses the response, locks again in the same session, and then retries the unlock.
    id: "unlock-again",
    lab: serviceLab([
      etcdctlClient([
        call(0, "Lease/LeaseGrant", { ttl: 60, id: LEASE }),
        call(0.1, "Lock/Lock", LOCK),
        call(2, "Lock/Unlock", { key: "q/1234" }, 1),
        call(3.5, "Lock/Lock", LOCK),
        call(5, "Lock/Unlock", { key: "q/1234" }),
      ]),
      caller(4),
    ]),
    seed: 1,
    steps: [doing(1, { do: "drop", message: { from: A, request: "Lock/Unlock", answer: true } })],
    endsAt: 10,
    expect: [
      { type: "variable-set", client: A, name: "3", value: "no answer", within: [3, 3.1] },
      { type: "variable-set", client: A, name: "4", value: "q/1234", within: [3.5, 3.6] },
      // A holds the lock from its fourth call. The retried unlock, meant for the first hold, releases it.
      { type: "variable-set", client: A, name: "5", value: "OK", within: [5, 5.1] },
      { type: "believes", client: B, within: [5, 5.3] },
    ],
  },
];
