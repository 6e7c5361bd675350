/** Cases for the fair lock: a restart of all servers, and a waiter that loses its queue position. */
import { SECOND } from "../../../../base/units.ts";
import { A, at, B, C, fairLab, LONG, SERVERS, who } from "../../../cases/parts.ts";
import { outlivesPowerCut } from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";

/**
 * B is partitioned for longer than its lease while it waits, so its key expires and C moves ahead. After the partition
 * heals, the fixed program queues again. The published one treats the next event as acquiring the lock.
 */
function lostPlace(variant: "published" | "mended"): LabCase {
  return {
    id: `lost-place-${variant}`,
    lab: fairLab(variant, [who(0, { work: 25 * SECOND }), who(0.1), who(0.2)]),
    seed: 1,
    steps: [at(3, { type: "partition", groups: [[B], [...SERVERS, A, C]] }), at(20, { type: "heal" })],
    endsAt: 45,
    expect:
      variant === "mended"
        ? [
            { type: "woken", client: C, within: [16.1, 16.9] },
            { type: "variable-set", client: B, name: "renewal", value: "TTL 0", within: [25, 25.3] },
            { type: "believes", client: C, within: [25, 25.4] },
            { type: "believes", client: B, within: [31, 31.5] },
            { type: "holders", clients: [A, C, B] },
            { type: "no-overlap" },
          ]
        : [
            { type: "overlap", clients: [A, C], from: [16.1, 16.9], to: [22, 23], why: "not-first" },
            { type: "believes", client: B, within: [25, 25.3] },
            // B's key is gone, so nobody holds the lock that B believes it holds.
            { type: "final-holder", client: null },
          ],
  };
}

export const CASES: readonly LabCase[] = [
  outlivesPowerCut("power-cut-fair", fairLab("mended", [who(0, LONG), who(1)])),
  lostPlace("published"),
  lostPlace("mended"),
];
