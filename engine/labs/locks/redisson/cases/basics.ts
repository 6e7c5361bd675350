/** Cases for Redisson's locks with healthy servers: renewal, lease time, reentry, fairness and client crashes. */
import { A, at, B, C, D, redisLab, seconds, who } from "../../../cases/parts.ts";
import type { LabCase } from "../../../case.ts";
import { redissonLab } from "../labs.ts";
import { NOT_OWNER } from "../library/settings.ts";

const FOUR = [who(0, { work: seconds(5) }), who(1), who(2), who(3)];
const OVERRUNS = [who(0, { work: seconds(14) }), who(1, { work: seconds(8) })];
const TEN = { ttl: seconds(10) };
/** A's late unlock leaves B's lock alone. */
const OVERRUN: LabCase["expect"] = [
  { type: "overlap", clients: [A, B], from: [10, 10.3], to: [14, 14.1], why: "expired" },
  { type: "loses", client: B, within: [18, 18.4] },
];

function withoutRedisson(id: string, release: string): LabCase {
  return {
    id,
    lab: { ...redisLab("redis-token", "published", OVERRUNS, TEN), fenced: false, setup: { release } },
    seed: 1,
    steps: [],
    endsAt: 20,
    expect: [...OVERRUN, { type: "variable", client: A, name: "released", value: "0" }],
  };
}

export const CASES: readonly LabCase[] = [
  {
    id: "redisson-renews",
    lab: redissonLab("watchdog", [who(0), who(1)]),
    seed: 1,
    steps: [],
    endsAt: 45,
    expect: [
      { type: "woken", client: B, within: [40, 40.1] },
      { type: "believes", client: B, within: [40, 40.1] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "redisson-lease-time",
    lab: redissonLab("lease-time", OVERRUNS, TEN),
    seed: 1,
    steps: [],
    endsAt: 20,
    expect: [...OVERRUN, { type: "variable", client: A, name: "exception", value: NOT_OWNER }],
  },
  withoutRedisson("late-unlock-delex", "8.8.0"),
  withoutRedisson("late-unlock-script", "7.0.15"),
  {
    id: "holder-dies-redisson",
    lab: redissonLab("watchdog", [who(0), who(1)]),
    seed: 1,
    steps: [at(3, { type: "crash", process: A })],
    endsAt: 35,
    expect: [
      { type: "believes", client: B, within: [30, 30.1] },
      { type: "notifications", count: 0 },
      { type: "no-overlap" },
    ],
  },
  {
    id: "redisson-reenters",
    lab: redissonLab("watchdog", [who(0), who(1)], { work: seconds(5), options: { reentry: "balanced" } }),
    seed: 1,
    steps: [],
    endsAt: 12,
    expect: [
      { type: "variable-set", client: A, name: "holdCount", value: "2", within: [0, 0.1] },
      { type: "holders", clients: [A, B] },
      { type: "no-overlap" },
    ],
  },
  {
    id: "redisson-unlock-forgotten",
    lab: redissonLab("watchdog", [who(0), who(1)], { work: seconds(5), options: { reentry: "forgotten" } }),
    seed: 1,
    steps: [],
    endsAt: 70,
    expect: [
      { type: "state", client: A, state: "done", within: [5, 5.1] },
      { type: "final-holder", client: A },
      { type: "never-believes", client: B },
    ],
  },
  {
    id: "redisson-wakes-all",
    lab: redissonLab("watchdog", FOUR, { work: seconds(2) }),
    seed: 1,
    steps: [],
    endsAt: 13,
    expect: [{ type: "notifications", count: 6 }, { type: "no-overlap" }],
  },
  {
    id: "redisson-fair",
    lab: redissonLab("fair", FOUR, { work: seconds(2) }),
    seed: 1,
    steps: [],
    endsAt: 13,
    expect: [{ type: "notifications", count: 3 }, { type: "holders", clients: [A, B, C, D] }, { type: "no-overlap" }],
  },
  {
    id: "redisson-fair-waiter-dies",
    lab: redissonLab("fair", FOUR.slice(0, 3), { options: { fairLockWaitTimeout: seconds(5) } }),
    seed: 1,
    steps: [at(3, { type: "crash", process: B })],
    endsAt: 40,
    expect: [
      { type: "believes", client: C, within: [35, 35.1] },
      { type: "without-holder", within: [29.9, 30.2] },
    ],
  },
];
