import { describe, expect, it } from "vitest";
import { SECOND } from "../../../base/units.ts";
import { withClients, withParams } from "../../../labs/form.ts";
import { DEFAULT_CONFIG } from "../../../run/config.ts";
import { RunExecution } from "../../../run/execution.ts";
import { ALL_SYSTEMS } from "../../../run/systems.ts";
import { shrink } from "./counterexamples.ts";
import { LabSearch } from "./search.ts";
import { runTrial } from "./trial.ts";
import type { LabJob } from "../lab-types.ts";
import { cellOf, failureIn, headlineCell, reportCardOf, type SearchResults } from "../report-card.ts";
import { defaultLab } from "../default-search.ts";
import { resultsOf, searchOf } from "../testing.ts";

const at = (kind: string, step: string) => (job: LabJob) => job.kind === kind && job.step === step;
const runsIn = ({ jobs }: SearchResults) => jobs.flatMap((runs = []) => runs);
const BEFORE_WRITE = at("pause", "write");

describe("a pause before the fair lock's write", () => {
  const failingEnds = (fencing: "off" | "writes" | "reads") =>
    runsIn(resultsOf(searchOf(defaultLab("etcd-fair-mended", fencing)), BEFORE_WRITE))
      .filter((run) => run.trial.setup !== "probe" && failureIn(run, "stale-write"))
      .map(({ trial }) => trial.faults[0]?.until ?? "longest");

  it("loses an increment without fencing, and with fenced writes only if it ends after the rival's read", () => {
    expect(failingEnds("off")).toEqual(expect.arrayContaining(["read", "wrote", "longest"]));
    expect(failingEnds("writes")).toContain("read");
    expect(failingEnds("writes")).not.toContain("wrote");
    expect(failingEnds("writes")).not.toContain("longest");
  });

  it("loses none if the reads are fenced too, and its overlap is unavoidable", () => {
    const results = resultsOf(searchOf(defaultLab("etcd-fair-mended")), BEFORE_WRITE);
    expect(cellOf(results, "stale-write", BEFORE_WRITE).verdict).toBe("held");
    expect(runsIn(results).flatMap(({ failsWith = [] }) => failsWith)).toEqual(
      expect.arrayContaining(["writes", "off"]),
    );
    const { verdict, example } = cellOf(results, "overlap", BEFORE_WRITE);
    expect(verdict).toBe("unavoidable");
    expect(shrink(ALL_SYSTEMS, example!.trial, failureIn(example!, "overlap")!).spec.config.lab?.clients).toHaveLength(
      2,
    );
  });
});

describe("a pass is earned", () => {
  it("a lab with one client is searched with rivals", () => {
    const results = resultsOf(searchOf(withClients(defaultLab("redisson-watchdog"), 1)), at("pause", "compute"));
    expect(cellOf(results, "stale-write", at("pause", "compute")).verdict).toBe("violated");
  });

  it("rivals that give up at once are followed by one that comes late", () => {
    const paused = at("pause", "compute");
    const results = resultsOf(searchOf(defaultLab("etcd-txn-published", "off")), paused);
    const { verdict, example } = cellOf(results, "stale-write", paused);
    expect([verdict, example?.trial.setup]).toEqual(["violated", "long-hold"]);
  });

  it("a counter that no client increments is not tested", () => {
    const { plan } = searchOf(withParams(defaultLab("redis-token-counted"), { writes: [] }));
    expect(cellOf({ plan, jobs: [], isRunning: false }, "stale-write", null)).toMatchObject({
      verdict: "not-tested",
      reason: "no-counter",
    });
  });

  it("a run goes on after a clock jump", () => {
    const jumps = at("clock-jump", "compute");
    expect(cellOf(resultsOf(searchOf(defaultLab("etcd-fair-mended")), jumps), "no-progress", jumps).verdict).toBe(
      "held",
    );
  });

  it("a cancelled search holds only what it has finished, and a program without exclusion is not judged for it", () => {
    const results = resultsOf(searchOf(defaultLab("pg-version-mended")), ({ kind }) => kind === "crash");
    const verdictsOf = (row: string, isRunning = false) =>
      reportCardOf({ ...results, isRunning }).flatMap((cell) => (cell.row === row ? cell.verdict : []));
    expect(verdictsOf("crash")).toEqual(["held", "does-not-apply", "held"]);
    expect(verdictsOf("pause")).toEqual(["not-tested", "does-not-apply", "not-tested"]);
    expect(verdictsOf("pause", true)).toEqual(["pending", "does-not-apply", "pending"]);
  });

  it("an exception after a fault is listed, and is no violation", () => {
    const paused = at("pause", "compute");
    const results = resultsOf(searchOf(defaultLab("redisson-fenced")), paused);
    expect(runsIn(results).flatMap(({ troubles }) => troubles.map(({ error }) => error))).toContainEqual(
      expect.stringContaining("IllegalMonitorStateException"),
    );
    expect(cellOf(results, "no-progress", paused).verdict).toBe("held");
  });

  it("work that outlasts the lock fails without a fault, which is the headline", () => {
    const { plan } = searchOf(withParams(defaultLab("redis-token-counted"), { work: 30 * SECOND }));
    expect(headlineCell(reportCardOf({ plan, jobs: [], isRunning: false }))).toMatchObject({
      row: "none",
      property: "overlap",
    });
  });
});

describe("the runs of a search", () => {
  it("do not depend on the order of the jobs, or on starting from a checkpoint", () => {
    const [one, other] = [searchOf(defaultLab("redis-token-counted")), searchOf(defaultLab("redis-token-counted"))];
    const sample = [...one.plan.jobs.keys()].filter((job) => job % 15 === 0);
    const results = sample.map((job) => one.run(job));
    expect(sample.toReversed().map((job) => other.run(job))).toEqual(results.toReversed());
    for (const { failsWith: _, ...result } of results.flat())
      expect(runTrial(ALL_SYSTEMS, result.trial)).toMatchObject(result);
  });

  it("replay from their recordings, for every cell that fails", () => {
    const failed = reportCardOf(resultsOf(searchOf(defaultLab("redis-timestamp-published")))).filter(
      ({ failures }) => failures > 0,
    );
    expect(failed.length).toBeGreaterThan(5);
    for (const { example, property } of failed) {
      const run = runTrial(ALL_SYSTEMS, shrink(ALL_SYSTEMS, example!.trial, failureIn(example!, property)!));
      const { spec, commands, n, at, hash } = JSON.parse(JSON.stringify(run.recording));
      const replay = new RunExecution(spec, null, ALL_SYSTEMS);
      while (replay.replayOne(commands, { n, at, commands: commands.length }));
      expect([replay.hash.digits(), failureIn(run, property)?.kind]).toEqual([hash, property]);
    }
  });

  it("inject the second fault of a pair after the first", () => {
    const tested = searchOf(defaultLab("redis-token-counted"), { pairs: true })
      .run(0)
      .filter(({ status }) => status !== "not-tested");
    expect(tested.length).toBeGreaterThan(2);
    for (const { trial } of tested) {
      const [first, second] = runTrial(ALL_SYSTEMS, trial).injected;
      expect(second!.at).toBeGreaterThan(first!.at);
    }
  });

  it("are as many for 20 clients as for 4", () => {
    const jobsFor = (count: number) => searchOf(withClients(defaultLab("zookeeper-mended"), count)).plan.jobs.length;
    expect(jobsFor(20)).toBe(jobsFor(4));
  });

  it("need a lock", () => {
    expect(() => new LabSearch(ALL_SYSTEMS, { spec: { seed: 1, config: DEFAULT_CONFIG } })).toThrow(RangeError);
  });
});
