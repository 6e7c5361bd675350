import { describe, expect, it } from "vitest";
import { lockScenario } from "../../../verify/fuzz/locks.ts";
import { run } from "../../../verify/run.ts";
import type { LabConfig } from "../../config.ts";
import { A, at, B, C, N1, seconds, who } from "../../cases/parts.ts";
import type { LabCase, StoryStep } from "../../case.ts";
import { runLabCase } from "../../../verify/lab-case.ts";
import { redissonLab } from "./labs.ts";
import { NOT_WRITTEN } from "./library/settings.ts";

function runSteps(lab: LabConfig, steps: readonly StoryStep[], endsAt: number, ...expected: LabCase["expect"]) {
  return runLabCase({ id: "redisson", lab, seed: 1, steps, endsAt, expect: expected });
}

describe("Redisson", () => {
  const crash = [at(2, { type: "crash", process: N1 })];
  it("renews at the new primary after a failover, and its waiter is woken there", () => {
    const lab = redissonLab("watchdog", [who(0), who(1)], { ttl: seconds(9), work: seconds(14) }, { servers: 3 });
    expect(
      runSteps(lab, crash, 15, { type: "woken", client: B, within: [14, 14.1] }, { type: "no-overlap" }).problems,
    ).toEqual([]);
  });

  it("throws when its retries are exhausted and no server is reachable", () => {
    const thrown = { type: "variable", client: A, name: "exception", value: NOT_WRITTEN, within: [9, 9.1] } as const;
    expect(runSteps(redissonLab("watchdog", [who(3)]), crash, 10, thrown).problems).toEqual([]);
  });

  it("queues the fair lock's waiters behind the holder, whatever characters its name has", () => {
    const { queue } = runSteps(redissonLab("fair", [who(0), who(2), who(1)], {}, { lock: "订单{7}" }), [], 3).view;
    expect(queue.map(({ client }) => client)).toEqual([A, C, B]);
  });

  it("under fuzzing has two holders, but loses no update with fencing on one durable server", () => {
    const results = Array.from({ length: 30 }, (_, i) => run(lockScenario(i + 1, "redisson-fenced")));
    expect(results.flatMap(({ failures }) => failures)).toEqual([]);
    expect(results.flatMap(({ lab }) => lab?.overlaps ?? [])).not.toEqual([]);
  });
});
