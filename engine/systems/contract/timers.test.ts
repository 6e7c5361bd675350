import { expect, it } from "vitest";
import { MS, SECOND } from "../../base/units.ts";
import { labOf, who } from "../../labs/cases/parts.ts";
import { clusterOf } from "../../labs/config.ts";
import { checkLab } from "../../labs/validation.ts";
import { DEFAULT_CONFIG } from "../../run/config.ts";
import { etcdMemberConfig } from "../etcd/cluster.ts";
import { dialTimeout, minLeaseTtl, requestTimeout } from "../etcd/core/member/config.ts";
import { timingOf } from "./config.ts";
import { timersProblem } from "./timers.ts";

const timers = { heartbeatMs: 500, electionMs: 5_000 };

it("etcd's other timeouts follow from the timers by its formulas", () => {
  const member = etcdMemberConfig({ ...DEFAULT_CONFIG, timers });
  expect([requestTimeout(member), dialTimeout(member), minLeaseTtl(member)]).toEqual([15 * SECOND, 6 * SECOND, 8]);
});

it("the election timeout is a whole number of heartbeats", () => {
  const timing = timingOf({ timing: "paper", timers: { heartbeatMs: 300, electionMs: 2_000 } });
  expect(timing).toEqual({ tick: 300 * MS, electionTicks: 6, electionSpreadTicks: 6, heartbeatTicks: 1 });
});

it.each([
  [100, 499, /^electionMs is 499, .* from 500 \(5 heartbeat intervals\) to 50000$/],
  [100, 50_001, /^electionMs is 50001, /],
  [0, 1_000, /^heartbeatMs is 0, .* from 1 to 10000$/],
  [0.5, 1_000, /^heartbeatMs is 0.5, /],
])("%d and %d ms are refused with the field and its limits", (heartbeatMs, electionMs, message) =>
  expect(timersProblem({ heartbeatMs, electionMs })).toMatch(message),
);

it("a lab has timers only if its servers run Raft", () => {
  const lab = (system: "etcd-fair" | "redis-token", own = timers) => ({
    ...labOf(system, "published", [who(0)]),
    setup: { timers: own },
  });
  expect([checkLab(lab("etcd-fair")), timingOf(clusterOf(lab("etcd-fair"))).tick]).toEqual([null, 500 * MS]);
  expect(checkLab(lab("etcd-fair", { ...timers, electionMs: 1 }))).toMatchObject({ field: "electionMs", min: 2_500 });
  expect(checkLab(lab("redis-token"))).toMatchObject({ field: "unknown", path: "setup.timers" });
});
