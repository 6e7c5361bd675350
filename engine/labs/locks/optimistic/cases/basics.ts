/** Cases for optimistic concurrency. A client that finds the version changed retries, so a pause blocks nobody. */
import { MS, SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { LabClientSpec, LabConfig } from "../../../config.ts";
import { A, at, B, before, doing, labOf, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

function counter(clients: readonly LabClientSpec[], work: number): LabConfig {
  return labOf("optimistic", "published", clients, { lock: "counter", work }, { lock: "counter" });
}

/** All clients read and write at the same time, so exactly one succeeds in each round. */
export function inLockstep(count: number): LabCase {
  const clients = Array.from({ length: count }, () => who(0));
  const sum = (count * (count + 1)) / 2;
  return {
    id: "optimistic-lockstep",
    lab: counter(clients, 100 * MS),
    seed: 1,
    steps: [],
    endsAt: 5,
    expect: [
      { type: "variable-sum", name: "attempts", sum },
      // Each client wrote a different value: 1, 2, 3, …
      { type: "variable-sum", name: "value", sum },
      ...clients.map((_, i) => ({ type: "state", client: `c${i + 1}` as ProcessId, state: "done" }) as const),
    ],
  };
}

export const CASES: readonly LabCase[] = [
  inLockstep(10),
  {
    id: "optimistic-pause",
    lab: counter([who(0), who(0.2, { rounds: 3 })], 1 * SECOND),
    seed: 1,
    steps: [before("compare-and-put", A, 0, "pause"), at(20, { type: "resume", process: A })],
    endsAt: 25,
    expect: [
      { type: "state", client: B, state: "done", within: [3, 3.6] },
      { type: "variable", client: B, name: "attempts", value: "3" },
      // A's update is based on an old version, so it is rejected and recomputed.
      { type: "variable-set", client: A, name: "attempts", value: "1", within: [20, 20.1] },
      { type: "variable", client: A, name: "value", value: "4", within: [21, 21.3] },
      { type: "variable", client: A, name: "attempts", value: "2" },
    ],
  },
  {
    // The version alone cannot show whether A's write succeeded, so A increments again.
    id: "optimistic-lost-reply",
    lab: counter([who(0), who(15)], 1 * SECOND),
    seed: 1,
    steps: [doing(0.5, { do: "drop", message: { from: A, request: "KV/Txn", answer: true } })],
    endsAt: 20,
    expect: [
      { type: "variable", client: A, name: "attempts", value: "2" },
      { type: "variable", client: A, name: "value", value: "2" },
      { type: "variable", client: B, name: "value", value: "3" },
    ],
  },
];
