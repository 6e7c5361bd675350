import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { UsageError } from "../../engine/node/usage.ts";
import { removeSync } from "../../e2e/conformance/remove.ts";
import { type Measurement, median, quantile } from "./benchmark.ts";
import { Build, WORKING_TREE } from "./build.ts";
import { resolveCommit } from "./commit.ts";
import { BASELINE, type Benchmark, shared, timesBaseline, timesPeer } from "./definition.ts";
import { readOptions, select } from "./options.ts";
import { table } from "./report.ts";
import { resultOf } from "./result.ts";
import { alternate, type Side } from "./rounds.ts";
import { openSite } from "./site.ts";

const samples = (...values: readonly number[]): Measurement[] => values.map((value) => ({ value, note: "" }));
const buildAt = (root: string): Build => new Build(root, null, () => undefined);

function benchmark(fields: Partial<Benchmark>): Benchmark {
  const measure = (): Promise<Measurement> => Promise.reject(new Error("not measured in tests"));
  return { name: "puts", unit: "/s", better: "higher", budget: null, measure, ...fields };
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-bench-"));
  onTestFinished(() => removeSync(folder));
  return folder;
}

describe("statistics", () => {
  it("sorts numerically and interpolates", () => {
    expect(median([10, 9, 100])).toBe(10);
    expect(median([4, 1, 3, 2])).toBe(2.5);
    expect(quantile([0, 100], 0.95)).toBe(95);
  });

  it("reports the median and the range of the rounds", () => {
    expect(resultOf(benchmark({}), samples(30, 10, 1_000))).toMatchObject({
      value: 30,
      min: 10,
      max: 1_000,
      rounds: 3,
    });
  });

  it("takes the median of each round's ratio, not the ratio of the medians", () => {
    const { peer } = resultOf(benchmark({}), samples(10, 40, 90), {
      peer: { name: "Go", samples: samples(5, 80, 30) },
    });
    expect(peer).toMatchObject({ value: 30, ratio: { value: 2, min: 0.5, max: 3 } });
  });

  it("has no ratio to zero", () => {
    const { against } = resultOf(benchmark({}), samples(1, 1), { against: { name: BASELINE, samples: samples(0, 1) } });
    expect(against).toMatchObject({ value: 0.5, ratio: null });
  });
});

describe("budgets", () => {
  it.each([
    ["lower", 10, true],
    ["lower", 11, false],
    ["higher", 10, true],
    ["higher", 9, false],
  ] as const)("an absolute budget of 10 where %s is better, at %d", (better, value, ok) => {
    expect(resultOf(benchmark({ better, budget: 10 }), samples(value))).toMatchObject({ budget: 10, better, ok });
  });

  it("checks a ratio against the side that the budget names", () => {
    const others = { peer: { name: "Go", samples: samples(100) }, against: { name: BASELINE, samples: samples(20) } };
    const okWith = (fields: Partial<Benchmark>): boolean | null => resultOf(benchmark(fields), samples(50), others).ok;
    expect(okWith({ budget: timesPeer(0.6) })).toBe(false);
    expect(okWith({ budget: timesBaseline(2) })).toBe(true);
    expect(okWith({ budget: timesBaseline(2), better: "lower" })).toBe(false);
  });

  it.each([
    [timesPeer(0.6), {}, "needs --peers"],
    [timesPeer(0.6), { peer: { name: "Go", samples: "Go is not installed" } }, "not run: Go is not installed"],
    [timesBaseline(2), {}, `needs --against ${BASELINE}`],
    [timesBaseline(2), { against: { name: "1234567", samples: samples(1) } }, `needs --against ${BASELINE}`],
    [timesBaseline(2), { against: { name: BASELINE, samples: "failed" } }, "not checked"],
  ])("does not pass a ratio that was not measured (%#)", (budget, others, text) => {
    const result = resultOf(benchmark({ budget }), samples(50), others);
    expect(result).toMatchObject({ ok: null, budget: null, ratioBudget: budget });
    expect(table([result])).toContain(text);
    expect(table([result])).not.toMatch(/\bok\b/);
  });

  it("prints a target apart from the budget", () => {
    const seek = benchmark({ better: "lower", budget: timesBaseline(1.1), target: 50 });
    expect(table([resultOf(seek, samples(23))])).toContain("≤ 50 met");
    expect(table([resultOf(seek, samples(51))])).toContain("≤ 50 missed");
  });
});

describe("rounds", () => {
  function sides(calls: string[], failing?: string): Side[] {
    return ["a", "b", "c"].map((name) => async (round) => {
      calls.push(`${name}${round}`);
      await Promise.resolve();
      expect(calls.at(-1), "no other side runs meanwhile").toBe(`${name}${round}`);
      if (`${name}${round}` === failing) throw new Error("broken");
      return { value: round, note: name };
    });
  }

  it("starts each round with the next side", async () => {
    const calls: string[] = [];
    const results = await alternate(sides(calls), 4);
    expect(calls.join(" ")).toBe("a0 b0 c0 b1 c1 a1 c2 a2 b2 a3 b3 c3");
    expect(results[1]).toEqual([0, 1, 2, 3].map((value) => ({ value, note: "b" })));
  });

  it("continues without another side that fails", async () => {
    const calls: string[] = [];
    const [ours, failed] = await alternate(sides(calls, "b1"), 3);
    expect(calls.join(" ")).toBe("a0 b0 c0 b1 c1 a1 c2 a2");
    expect(ours).toHaveLength(3);
    expect(failed).toEqual(new Error("broken"));
  });

  it("stops when our own side fails", async () => {
    const calls: string[] = [];
    await alternate(sides(calls, "a0"), 3);
    expect(calls).toEqual(["a0"]);
  });

  it("shares an experiment only within one build and round", async () => {
    let runs = 0;
    const experiment = shared(async () => (runs += 1));
    const run = (root: string, round: number): Promise<number> =>
      experiment({ build: buildAt(root), round, log: () => undefined });
    expect([await run("new", 0), await run("old", 0), await run("new", 1), await run("new", 0)]).toEqual([1, 2, 3, 1]);
  });
});

describe("flags", () => {
  it("reads every flag", () => {
    const args = "--json --long --peers --against HEAD~1 --rounds 5 --only puts --only core".split(" ");
    const switches = { json: true, long: true, peers: true, all: false, help: false };
    expect(readOptions(args)).toEqual({ ...switches, against: "HEAD~1", rounds: 5, only: ["puts", "core"] });
    expect(readOptions([])).toMatchObject({ peers: false, against: null, rounds: null, only: [] });
  });

  it.each([
    ["--rounds 0", "--rounds takes"],
    ["--rounds 1.5", "--rounds takes"],
    ["--against", "--against"],
    ["--against --peers", "--against"],
    ["--against=", "--against takes"],
    ["--all --only puts", "either"],
    ["--fast", "Unknown option '--fast'"],
    ["puts", "Unexpected argument 'puts'"],
  ])("refuses %s", (line, message) => {
    expect(() => readOptions(line.split(" "))).toThrow(UsageError);
    expect(() => readOptions(line.split(" "))).toThrow(message);
  });

  it("selects the benchmarks that suit the comparison", () => {
    const peer = { name: "Go", method: [], prepare: () => "" };
    const all = [
      benchmark({ name: "core", peer }),
      benchmark({ name: "story", headline: true }),
      benchmark({ name: "seek" }),
    ];
    const names = (...args: readonly string[]): string[] => select(all, readOptions(args)).map(({ name }) => name);
    expect(names()).toEqual(["core", "story", "seek"]);
    expect(names("--peers")).toEqual(["core"]);
    expect(names("--against", "x")).toEqual(["story"]);
    expect(names("--peers", "--against", "x")).toEqual(["core", "story"]);
    expect(names("--peers", "--all")).toHaveLength(3);
    expect(names("--peers", "--only", "seek")).toEqual(["seek"]);
    expect(() => names("--only", "sek")).toThrow("Unknown benchmark: sek. Choose from: core, story, seek");
  });
});

describe("an earlier commit", () => {
  it("is refused if git does not know it", () => {
    const cwd = temporaryFolder();
    execFileSync("git", ["init", "--quiet"], { cwd });
    expect(() => resolveCommit("nonsense", cwd)).toThrow("--against nonsense: git finds no such commit");
  });

  it("has the benchmarks that its sources name, also in the baseline's folder", () => {
    const root = temporaryFolder();
    expect(buildAt(root).hasBenchmark("puts")).toBe(false);
    mkdirSync(join(root, "engine/cli/bench"), { recursive: true });
    writeFileSync(join(root, "engine/cli/bench/engine.ts"), '["etcd-puts", "puts/s", 100_000, "higher"]');
    expect(["etcd-puts", "puts"].map((name) => buildAt(root).hasBenchmark(name))).toEqual([true, false]);
    expect(["core", "why", "page-watchers"].filter((name) => !buildAt(WORKING_TREE).hasBenchmark(name))).toEqual([]);
  });
});

it("serves every file of the site, because the embed element probes for an image", async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, "here.gif"), "GIF89a");
  const site = await openSite(folder);
  onTestFinished(site.close);
  const response = await fetch(`${site.address}here.gif`);
  expect([response.headers.get("content-type"), await response.text()]).toEqual(["image/gif", "GIF89a"]);
});
