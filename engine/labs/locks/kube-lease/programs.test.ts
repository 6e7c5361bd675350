import { describe, expect, it } from "vitest";
import { lockScenario } from "../../../verify/fuzz/locks.ts";
import { run } from "../../../verify/run.ts";
import type { LabConfig } from "../../config.ts";
import { A, at, B, LEADER_IS_N1, N2, seconds, who } from "../../cases/parts.ts";
import type { LabCase, StoryStep } from "../../case.ts";
import { runLabCase } from "../../../verify/lab-case.ts";
import { leaseLab } from "./labs.ts";

function runSteps(lab: LabConfig, steps: readonly StoryStep[], endsAt: number, ...expected: LabCase["expect"]) {
  return runLabCase({ id: "lease", lab, seed: LEADER_IS_N1, steps, endsAt, expect: expected });
}

describe("a candidate", () => {
  const lab = leaseLab("published", [who(0, { work: seconds(3) }), who(1)], { options: { releaseOnCancel: true } });
  it.each([
    ["crash", "at once", [3, 8]],
    ["pause", "when its health check fails", [46, 60]],
  ] as const)("whose API server suffers a %s switches to another %s", (type, _, within) => {
    expect(
      runSteps(lab, [at(2, { type, process: N2 })], within[1], { type: "believes", client: B, within }).problems,
    ).toEqual([]);
  });

  it("that comes back after a crash waits out its own old Lease", () => {
    const steps = [at(1, { type: "crash", process: A }), at(2, { type: "restart", process: A })];
    expect(
      runSteps(leaseLab("published", [who(0)]), steps, 22, { type: "believes", client: A, nth: 1, within: [17, 22] })
        .problems,
    ).toEqual([]);
  });
});

describe("fuzzing the election", () => {
  const seeds = [1, 2, 3, 4, 5, 47];
  it("finds two leaders only in variants that do not promise exclusion, and no lost update with fencing", () => {
    const results = seeds.map((seed) => run(lockScenario(seed, "kube-lease-fenced")));
    expect(results.flatMap(({ failures }) => failures)).toEqual([]);
    expect(results.flatMap(({ lab }) => lab?.overlaps ?? [])).not.toEqual([]);
  });
});
