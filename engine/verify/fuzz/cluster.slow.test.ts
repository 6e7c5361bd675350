import { describe, expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { Run } from "../../run/run.ts";
import { TraceHash } from "../../trace/hash.ts";
import { run } from "../run.ts";
import { fuzzCluster } from "./cluster.ts";
import { GENERATORS } from "./generators.ts";

function hashed(seed: number) {
  const hash = new TraceHash();
  const result = fuzzCluster(seed, { length: 2 * SECOND, listener: (event) => hash.add(event) });
  return { ...result, hash: hash.digits() };
}

describe("a fuzz run of a Raft cluster", () => {
  it("depends only on its seed", () => {
    expect(hashed(3)).toEqual(hashed(3));
    expect(hashed(4).hash).not.toBe(hashed(3).hash);
  });

  it.each([1, 2, 3])("replays from its commands to the same hash (seed %i)", async (seed) => {
    const { scenario, commands, at, n, hash } = hashed(seed);
    const replay = new Run(scenario.spec, commands);
    replay.replay(n, at);
    await replay.advance(0);
    expect(replay.hash).toBe(hash);
  });

  it.each([1, 2, 3])("is reproduced by its scenario as JSON (seed %i)", (seed) => {
    const { scenario, commands, verdicts, events } = hashed(seed);
    expect(run(JSON.parse(JSON.stringify(scenario)))).toMatchObject({ commands, verdicts, events });
  });

  it("stops etcd's members gracefully and varies its timers, and violates no property", () => {
    const results = Array.from({ length: 40 }, (_, i) => fuzzCluster(i + 1, { system: "etcd", length: 5 * SECOND }));
    expect(results.flatMap(({ verdicts }) => verdicts.filter(({ status }) => status !== "holds"))).toEqual([]);
    const stopped = results.filter(({ commands }) => commands.some(({ command }) => command.type === "stop"));
    expect(stopped.length).toBeGreaterThan(3);
    expect(results.filter(({ scenario }) => scenario.spec.config.timers).length).toBeGreaterThan(3);
  });

  it("uses every kind of fault, makes progress, and violates no property", () => {
    const results = Array.from({ length: 60 }, (_, i) => fuzzCluster(i + 1, { length: 4 * SECOND }));
    expect(results.flatMap(({ verdicts }) => verdicts.filter(({ status }) => status !== "holds"))).toEqual([]);
    const labels = new Set(results.flatMap(({ injected }) => injected.map(({ label }) => label)));
    expect(GENERATORS.filter(({ name, isOptIn }) => !isOptIn && !labels.has(name))).toEqual([]);
    const total = (name: string) => results.reduce((sum, { counts }) => sum + (counts[name] ?? 0), 0);
    expect(total("elections")).toBeGreaterThan(60);
    expect(total("commits")).toBeGreaterThan(1_000);
    expect(total("writes")).toBeGreaterThan(500);
    expect(total("snapshots")).toBeGreaterThan(5);
  });

  it.each([
    ["§7: a member whose snapshot was lost gets another one", [2046, 2739], 8],
    ["thesis §4.2.2: a leader that was removed lets others lead", [90, 125], 8],
    ["thesis §4.2.3: a member that does not know of its removal does not block elections", [10_145, 17_023], 10],
  ])("%s", (_, seeds, seconds) => {
    for (const seed of seeds) expect(fuzzCluster(seed, { length: seconds * SECOND }).failures).toEqual([]);
  });
});
