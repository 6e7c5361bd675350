/** Cases for the fair lock with manual reads, puts and compactions, and with fifty clients. */
import { SECOND } from "../../../../base/units.ts";
import { prefixEnd } from "../../../../systems/etcd/core/api/bytes.ts";
import type { LabClientSpec } from "../../../config.ts";
import { A, at, B, C, D, doing, fairLab, LEADER_IS_N1, LONG, N1, N2, N3, seconds, who } from "../../../cases/parts.ts";
import { foreignKey } from "../../../cases/plots.ts";
import { call, etcdctlClient } from "../../../cases/terminal.ts";
import type { LabCase } from "../../../case.ts";
import { LAST_REVISION } from "../../by-hand/terminals.ts";

const PREFIX = "/lock/mylock/";
const READ = { key: PREFIX, rangeEnd: prefixEnd(PREFIX) };

/** The first client holds the lock until all others have joined and read the queue. */
function fifty(): readonly LabClientSpec[] {
  return Array.from({ length: 50 }, (_, i) => who(0.1 * i, { work: i === 0 ? 10 * SECOND : SECOND / 10 }));
}

export const CASES: readonly LabCase[] = [
  foreignKey("foreign-key-published", fairLab("published", [who(1), who(1.1)])),
  foreignKey("foreign-key-mended", fairLab("mended", [who(1), who(1.1)])),
  {
    id: "missed-delete-compacted",
    lab: fairLab("mended", [
      who(0),
      who(5),
      who(5.5),
      etcdctlClient([
        call(6.5, "KV/Put", { key: "/other", value: "x" }),
        call(6.6, "KV/Compact", { revision: LAST_REVISION }),
      ]),
    ]),
    seed: 1,
    steps: [doing(5, { do: "delay", message: { from: B, request: "watch-create" }, until: 7 })],
    endsAt: 30,
    expect: [
      { type: "variable", client: D, name: "2", value: "OK" },
      { type: "watch-events", what: "watch-over", count: 1 },
      { type: "believes", client: B, within: [7, 7.3] },
      { type: "believes", client: C, within: [13, 13.4] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "cut-off-guarded",
    lab: fairLab("mended", [
      who(
        0,
        { ...LONG, work: 60 * SECOND, writes: [seconds(1), seconds(30), seconds(46)], ownDeadline: false },
        { server: 0, variant: "guarded" },
      ),
      who(1, { writes: [] }, { server: 1 }),
      etcdctlClient(
        [
          call(30, "KV/Range", { ...READ, serializable: true }, 5),
          call(30.5, "KV/Range", READ, 5),
          call(55, "KV/Range", { ...READ, serializable: true }, 5),
        ],
        0,
      ),
    ]),
    seed: LEADER_IS_N1,
    steps: [
      at(2, {
        type: "partition",
        groups: [
          [A, C, N1],
          [N2, N3, B],
        ],
      }),
      at(45, { type: "heal" }),
    ],
    endsAt: 60,
    expect: [
      { type: "steps-down", process: N1, within: [2, 4] },
      { type: "new-leader", not: N1, within: [3, 6] },
      { type: "believes", client: B, within: [19, 23] },
      { type: "variable", client: C, name: "1", value: "2 keys" },
      { type: "variable", client: C, name: "2", value: "context deadline exceeded" },
      { type: "variable", client: C, name: "3", value: "0 keys" },
      { type: "variable", client: A, name: "guard", value: "succeeded, no answer, not succeeded" },
    ],
  },
  {
    id: "fifty-fair",
    lab: fairLab("mended", fifty()),
    seed: 1,
    steps: [],
    endsAt: 20,
    expect: [
      { type: "no-overlap" },
      { type: "tokens-rise" },
      { type: "watch-events", what: "DELETE", count: 49 },
      { type: "notifications", count: 49 },
    ],
  },
  {
    id: "fifty-fair-herd",
    lab: { ...fairLab("mended", fifty()), variant: "herd" },
    seed: 1,
    steps: [],
    endsAt: 20,
    expect: [
      { type: "no-overlap" },
      { type: "tokens-rise" },
      { type: "watch-events", what: "PUT", count: 1_176 },
      { type: "watch-events", what: "DELETE", count: 1_225 },
    ],
  },
];
