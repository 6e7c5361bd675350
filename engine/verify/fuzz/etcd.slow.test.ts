import { describe, expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import type { SystemRegistry } from "../../run/registry.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import { FakeEtcd, FakeStore, type BugRates, NO_BUGS } from "../../../e2e/fixtures/fake-etcd.ts";
import { fuzzCluster } from "./cluster.ts";

/** One fake member, n1, which keeps its store through crashes. */
function fakeRegistry(mistakes: BugRates): SystemRegistry {
  const store = new FakeStore();
  return {
    ...ALL_SYSTEMS,
    build: (spec, env) => (spec.kind === "client" ? ALL_SYSTEMS.build(spec, env) : new FakeEtcd(mistakes, store, env)),
    sim(spec) {
      const sim = ALL_SYSTEMS.sim(spec);
      const processes = sim.processes.map((one) => ({ ...one, present: one.kind === "client" || one.id === "n1" }));
      return { ...sim, processes };
    },
  };
}

const fuzz = (seed: number, mistakes: BugRates) =>
  fuzzCluster(seed, {
    system: "etcd",
    length: 3 * SECOND,
    registry: fakeRegistry(mistakes),
    properties: [{ is: "history" }],
  });
const SEEDS = Array.from({ length: 12 }, (_, i) => i + 1);

describe("the history checker, on a fake etcd member", () => {
  it("passes a store that applies one request after the other, whatever the network does", () => {
    const results = SEEDS.map((seed) => fuzz(seed, NO_BUGS));
    expect(results.map(({ verdicts }) => verdicts[0]?.status)).toEqual(SEEDS.map(() => "holds"));
    for (const name of ["operations", "localReads", "watchResponses"])
      expect(results.reduce((total, { counts }) => total + (counts[name] ?? 0), 0)).toBeGreaterThan(20);
  });

  it.each([
    ["staleReads", "linearizability"],
    ["doubledWrites", "linearizability"],
    ["lostEvents", "watch-guarantees"],
  ])("finds %s as a violation of %s", (mistake, rule) => {
    const mistakes = { ...NO_BUGS, [mistake]: 200_000 };
    expect(SEEDS.some((seed) => fuzz(seed, mistakes).failures[0]?.violation?.rule === rule)).toBe(true);
  });

  it("gives the same result for the same seed", () => {
    expect(fuzz(7, NO_BUGS)).toEqual(fuzz(7, NO_BUGS));
  });
});
