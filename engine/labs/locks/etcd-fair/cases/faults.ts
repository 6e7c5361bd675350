/** Cases for the fair lock: a leader crash, a partitioned holder, and clock faults. */
import { SECOND } from "../../../../base/units.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import { A, A_WITH_N1_ALONE, at, B, doing, fairLab, LEADER_IS_N1, LONG, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";

const R1 = "r1" as ProcessId;

function cutOff(variant: "published" | "mended"): LabCase {
  return {
    id: `cut-off-${variant}`,
    lab: fairLab(variant, [who(0, LONG, { server: 0 }), who(1, LONG, { server: 1 })]),
    seed: LEADER_IS_N1,
    steps: A_WITH_N1_ALONE,
    endsAt: 60,
    expect:
      variant === "published"
        ? [
            { type: "believes", client: B, within: [19, 23] },
            { type: "stops", client: A, within: [40, 40.3] },
            { type: "overlap", clients: [A, B], from: [19, 23], to: [40, 40.3], why: "lease-ended" },
          ]
        : [
            { type: "believes", client: B, within: [19, 23] },
            { type: "stops", client: A, within: [15.9, 16.01] },
            { type: "no-overlap" },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  {
    id: "leader-dies",
    lab: fairLab("mended", [who(0, LONG), who(1)]),
    seed: 2,
    steps: [doing(9, { do: "to-leader", type: "crash" })],
    endsAt: 48,
    expect: [
      { type: "new-leader", within: [10, 13] },
      // The extension is one election timeout, for both A's and B's lease.
      { type: "leases-extended", count: 2, by: 1 },
      { type: "holders", clients: [A, B] },
      { type: "leases", at: 39, count: 2 },
      { type: "stops", client: A, within: [40, 40.5] },
      { type: "believes", client: B, within: [40, 41] },
      { type: "notifications", client: B, count: 1 },
      { type: "no-overlap" },
    ],
  },
  {
    id: "leader-and-holder-die",
    lab: fairLab("mended", [who(0, LONG), who(1)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: A }), doing(9, { do: "to-leader", type: "crash" })],
    endsAt: 48,
    expect: [{ type: "believes", client: B, within: [26, 30] }, { type: "no-overlap" }],
  },
  cutOff("published"),
  cutOff("mended"),
  {
    id: "fast-clock",
    lab: fairLab("mended", [who(0, LONG), who(1, { beatFirst: 5 * SECOND, beatEvery: 5 * SECOND })]),
    seed: 1,
    steps: [doing(0, { do: "leader-clock", driftPpm: 500_000, jumpUs: 0 })],
    endsAt: 20,
    expect: [
      { type: "loses", client: A, within: [11, 11.8] },
      { type: "believes", client: B, within: [11, 11.8] },
      { type: "overlap", clients: [A, B], from: [11, 11.8], to: [13, 13.3] },
    ],
  },
  {
    id: "wall-clock-jumps",
    lab: fairLab("mended", [who(0, LONG), who(1)]),
    seed: 1,
    steps: [
      doing(2, { do: "leader-clock", driftPpm: 0, jumpUs: 3_600 * SECOND }),
      doing(10, { do: "leader-clock", driftPpm: 0, jumpUs: -3_600 * SECOND }),
    ],
    endsAt: 45,
    expect: [
      { type: "stops", client: A, within: [40, 40.3] },
      { type: "believes", client: B, within: [40, 40.4] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "fence-by-hand",
    lab: fairLab("published", [who(0, { ...LONG, writes: [30 * SECOND] }), who(1, LONG)]),
    seed: 1,
    steps: [
      doing(12, { do: "drop", message: { from: A, request: "keep-alive" } }),
      at(20, { type: "fence", process: R1, on: true }),
    ],
    endsAt: 48,
    expect: [
      { type: "refused", client: A, count: 1 },
      { type: "last-writer", client: B },
    ],
  },
];
