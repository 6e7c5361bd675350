import { expect, it } from "vitest";
import { present } from "../base/assert.ts";
import { MS, SECOND } from "../base/units.ts";
import { labRunConfig } from "../run/labs.ts";
import { Run } from "../run/run.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { labOf, who } from "./cases/parts.ts";
import { declarationOf } from "./catalog.ts";
import type { LabConfig } from "./config.ts";
import { electionMsMaxInLab } from "./described.ts";
import { overridesOf, withCluster, withProgram } from "./form.ts";
import { checkLab } from "./validation.ts";

function labOn(heartbeatMs: number, electionMs: number, betweenMs: number): LabConfig {
  const sites = [2, 2, 1].map((members, i) => ({
    name: `site-${i}`,
    members,
    latencies: Array.from({ length: i }, () => betweenMs * MS),
  }));
  const timers = { heartbeatMs, electionMs };
  const description = { topology: { names: [], sites }, latency: MS, timers, preVote: true, writer: false };
  return withCluster(labOf("etcd-fair", "mended", [who(0)], {}), description);
}

it.each([
  [100, 1_000, 70],
  [100, 1_000, 200],
  [500, 5_000, 150],
  [1_000, electionMsMaxInLab(300 * MS), 300],
])("has a leader after its warm-up, with timers of %i and %i ms and sites %i ms apart", async (...figures) => {
  const lab = labOn(...figures);
  expect(checkLab(lab)).toBeNull();
  const leaderless = [];
  for (let seed = 1; seed <= 5; seed++) {
    const run = new Run({ seed, config: labRunConfig(lab) }, [], undefined, ALL_SYSTEMS);
    while (run.position.at < lab.warmUp) await run.advance(lab.warmUp);
    if (!run.keyframe().status?.leader) leaderless.push(seed);
  }
  expect(leaderless).toEqual([]);
});

it("keeps its warm-up for another lock, and does not list it as an override", () => {
  const lab = withProgram(labOn(500, 5_000, 150), present(declarationOf("etcd-mutex-3.4"), "a program"));
  expect([lab.servers, lab.warmUp, overridesOf(lab)]).toEqual([5, 22 * SECOND, []]);
});
