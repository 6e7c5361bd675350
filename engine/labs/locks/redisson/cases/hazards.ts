/** Cases for Redisson's locks: a paused holder and server failures. */
import type { OptionValues } from "../../../../systems/contract/options.ts";
import { A, at, B, before, N1, N2, seconds, who } from "../../../cases/parts.ts";
import { powerCut } from "../../../cases/plots.ts";
import type { LabCase } from "../../../case.ts";
import { redissonLab } from "../labs.ts";
import { NOT_OWNER } from "../library/settings.ts";

const PAIR = redissonLab("watchdog", [who(0), who(1)]);
const REPLICA_LAGS = at(0, { type: "partition", groups: [[N1], [N2]] });
const FAILOVER = [REPLICA_LAGS, at(2, { type: "crash", process: N1 })];

function paused(id: string, fenced: boolean): LabCase {
  return {
    id,
    lab: redissonLab(fenced ? "fenced" : "watchdog", [who(0, { writes: [seconds(1.9)] }), who(1)], {}, { fenced }),
    seed: 1,
    steps: [before("write", A, 1.5, "pause"), at(35, { type: "resume", process: A })],
    endsAt: 43,
    expect: [
      { type: "overlap", clients: [A, B], from: [30, 30.1], to: [40, 40.1], why: "expired" },
      { type: "lost-updates", count: fenced ? 0 : 1 },
      { type: "variable", client: A, name: "exception", value: NOT_OWNER },
    ],
  };
}

function replicated(variant: "watchdog" | "fenced", options: OptionValues = {}) {
  return redissonLab(
    variant,
    [who(0.5), who(7)],
    { work: seconds(10), options },
    { servers: 2, fenced: variant === "fenced" },
  );
}

const FORGOTTEN = { type: "overlap", clients: [A, B], from: [7, 7.1], why: "forgotten" } as const;

export const CASES: readonly LabCase[] = [
  paused("pause-redisson", false),
  paused("pause-redisson-fenced", true),
  {
    id: "redisson-failover-single",
    lab: replicated("watchdog", { redissonServers: "single" }),
    seed: 1,
    steps: FAILOVER,
    endsAt: 17,
    expect: [FORGOTTEN],
  },
  {
    id: "redisson-failover-checked",
    lab: replicated("watchdog"),
    seed: 1,
    steps: FAILOVER,
    endsAt: 17,
    expect: [
      { type: "believes", client: A, within: [3, 7] },
      { type: "believes", client: B, within: [13, 17] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "redisson-failover-no-replica",
    lab: replicated("fenced"),
    seed: 1,
    steps: [
      at(0, { type: "crash", process: N2 }),
      at(2, { type: "crash", process: N1 }),
      at(2.1, { type: "restart", process: N2 }),
    ],
    endsAt: 17,
    expect: [FORGOTTEN, { type: "same-token", clients: [A, B] }],
  },
  {
    id: "power-cut-redisson",
    lab: PAIR,
    seed: 1,
    steps: powerCut(PAIR),
    endsAt: 43,
    expect: [{ type: "overlap", clients: [A, B], from: [30, 30.1], to: [40, 40.1], why: "forgotten" }],
  },
];
