/** Cases for Redlock. */
import { SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { A, at, B, LONG, N1, N2, N3, redisLab, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

const N4 = "n4" as ProcessId;
const N5 = "n5" as ProcessId;
const TEN = { ttl: 10 * SECOND };

/**
 * A locks three of five servers and cannot reach the other two. One of the three then crashes and restarts. It loses
 * the lock (`published`), keeps it because every write is fsynced (`durable`), or stays down until the lock has expired
 * (`late`).
 */
function majorityForgets(how: "published" | "durable" | "late"): LabCase {
  const isPublished = how === "published";
  const lab = redisLab("redlock", "published", [who(0, { ...LONG, ownDeadline: !isPublished }), who(2, LONG)], TEN, 5);
  return {
    id: `redlock-majority-forgets-${how}`,
    lab: how === "durable" ? { ...lab, setup: { durable: true } } : lab,
    seed: 1,
    steps: [
      at(0, {
        type: "partition",
        groups: [
          [A, N1, N2, N3],
          [B, N4, N5],
        ],
      }),
      at(1, { type: "crash", process: N3 }),
      at(1.4, { type: "heal" }),
      at(how === "late" ? 12 : 1.5, { type: "restart", process: N3 }),
    ],
    endsAt: 13,
    expect: [
      { type: "variable-set", client: A, name: "granted", value: "3/5", within: [0, 0.3] },
      { type: "believes", client: A, within: [0, 0.4] },
      isPublished
        ? { type: "overlap", clients: [A, B], from: [2, 2.4], why: "forgotten" }
        : { type: "believes", client: B, within: [10, 11] },
    ],
  };
}

/** Each client reaches two of five servers and the fifth is isolated. Both release what they got and retry later. */
const SPLIT: LabCase = {
  id: "redlock-split",
  lab: redisLab("redlock", "published", [who(0, { work: 1 * SECOND }), who(0, { work: 1 * SECOND })], TEN, 5),
  seed: 1,
  steps: [at(0, { type: "partition", groups: [[A, N1, N2], [B, N4, N5], [N3]] }), at(2, { type: "heal" })],
  endsAt: 12,
  expect: [
    { type: "variable-set", client: A, name: "granted", value: "2/5", within: [0, 0.5] },
    { type: "variable-set", client: B, name: "granted", value: "2/5", within: [0, 0.5] },
    { type: "without-holder", within: [2, 3.5] },
    { type: "state", client: A, state: "done" },
    { type: "state", client: B, state: "done" },
    { type: "no-overlap" },
  ],
};

export const CASES: readonly LabCase[] = [
  majorityForgets("published"),
  majorityForgets("durable"),
  majorityForgets("late"),
  SPLIT,
  {
    id: "redlock-one-forgets",
    lab: redisLab("redlock", "published", [who(0, { work: 8 * SECOND }), who(2)], TEN, 5),
    seed: 1,
    steps: [at(1, { type: "crash", process: N1 }), at(1.5, { type: "restart", process: N1 })],
    endsAt: 7,
    expect: [
      { type: "believes", client: A, within: [0, 0.3] },
      { type: "variable-set", client: B, name: "granted", value: "1/5", within: [2, 2.3] },
      { type: "never-believes", client: B },
      { type: "holders", clients: [A] },
      { type: "final-holder", client: A },
    ],
  },
  {
    id: "redlock-at-once",
    lab: redisLab("redlock", "published", [who(0, { work: 1 * SECOND }), who(0, { work: 1 * SECOND })], TEN, 5),
    seed: 1,
    steps: [],
    endsAt: 10,
    expect: [
      { type: "no-overlap" },
      { type: "state", client: A, state: "done" },
      { type: "state", client: B, state: "done" },
    ],
  },
];
