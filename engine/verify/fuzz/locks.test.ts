import { describe, expect, it } from "vitest";
import { run } from "../run.ts";
import type { Scenario } from "../scenario.ts";
import { shrink } from "../shrink.ts";
import { FUZZED_PROGRAMS, lockScenario } from "./locks.ts";

describe("fuzzing the lock programs", () => {
  const results = FUZZED_PROGRAMS.map((_, i) => run(lockScenario(i + 1)));

  it("covers all n programs within n consecutive seeds", () => {
    const programs = results.map(({ scenario: { spec } }) => `${spec.config.lab?.system}-${spec.config.lab?.variant}`);
    expect(programs.toSorted()).toEqual(FUZZED_PROGRAMS.map(({ id }) => id).toSorted());
  });

  it("finds no violation of a promised property", () => {
    expect(results.flatMap(({ failures }) => failures)).toEqual([]);
  });

  it("shrinks an overlap to faults that are all needed", () => {
    const overlaps = (scenario: Scenario) => (run(scenario).lab?.overlaps.length ?? 0) > 0;
    const scenario = Array.from({ length: 200 }, (_, i) => lockScenario(i, "zookeeper-mended")).find(
      (one) => one.faults.length > 3 && overlaps(one),
    ) as Scenario;
    const shrunk = shrink(scenario, "exclusion");
    expect(overlaps(shrunk)).toBe(true);
    expect(shrunk.faults.length).toBeGreaterThan(0);
    expect(shrunk.faults.length).toBeLessThan(scenario.faults.length);
    expect(shrunk.endsAt).toBeLessThan(scenario.endsAt);
    for (const i of shrunk.faults.keys())
      expect(overlaps({ ...shrunk, faults: shrunk.faults.toSpliced(i, 1) })).toBe(false);
  });

  it("refuses to shrink a scenario that violates nothing", () => {
    expect(() => shrink(lockScenario(1), "no-exception")).toThrow(/does not violate "no-exception"/);
  });

  it("gives the same result for a scenario that went through JSON", () => {
    expect(run(JSON.parse(JSON.stringify(lockScenario(3))))).toEqual(results[2]);
  });
});
