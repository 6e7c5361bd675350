import { describe, expect, it } from "vitest";
import { SECOND } from "../../base/units.ts";
import { declarationOf } from "../../labs/catalog.ts";
import { withClients, withProgram } from "../../labs/form.ts";
import { labOf } from "../../labs/stories/parts.ts";
import { DEFAULT_CONFIG, type RunSpec } from "../../scenario/config.ts";
import { RunExecution } from "../../scenario/execution.ts";
import { labRunConfig } from "../../scenario/labs.ts";
import { ALL_SYSTEMS } from "../../scenario/systems.ts";
import { searchLab } from "./lab-search.ts";
import { runTrial } from "./lab-trial.ts";
import type { FailureKind, LabPlan, LabTrialResult, LabTrialRun } from "./lab-types.ts";

function specOf(program: string, clients = 2, changes = {}) {
  const lab = withProgram(withClients(labOf("etcd-fair", "mended", []), clients), declarationOf(program)!);
  return { seed: 1, config: labRunConfig({ ...lab, ...changes }) };
}

const STOP = new Error("The test has seen enough results.");

async function search(spec: RunSpec, { pairs = false, runs = Number.POSITIVE_INFINITY } = {}) {
  const found = {
    plan: {} as LabPlan,
    results: [] as LabTrialResult[],
    smallest: {} as Record<FailureKind, LabTrialRun>,
  };
  await searchLab(ALL_SYSTEMS, { spec, pairs }, (update) => {
    if (update.is === "plan") found.plan = update.plan;
    else if (update.is === "counterexample") found.smallest[update.failure] = update.run;
    else if (found.results.length === runs) throw STOP;
    else found.results.push(update.result);
  }).catch((error) => (error === STOP ? undefined : Promise.reject(error)));
  return found;
}

const kindsIn = (results: LabTrialResult[]) =>
  [...new Set(results.flatMap(({ failures }) => failures.map(({ kind }) => kind)))].sort();

describe("the search of a lock lab", () => {
  it("finds that a pause before the write breaks the fair lock, and needs only two of three clients", async () => {
    const { plan, smallest } = await search(specOf("etcd-fair-mended", 3), { runs: 5 });
    expect(plan.baseline.status).toBe("passed");
    expect(plan.kinds).not.toContain("clock-jump");
    const { trial, failures, account } = smallest["stale-write"];
    expect(trial.faults).toMatchObject([{ kind: "pause", client: "c1", step: "write", duration: 17 * SECOND }]);
    expect(failures).toMatchObject([
      { kind: "overlap", client: "c1", other: "c2", cause: "lease-ended" },
      { kind: "stale-write", client: "c1", other: "c2" },
    ]);
    expect(account.clients).toHaveLength(2);
  });

  it.each(["redis-token-counted", "pg-version-published"])(
    "runs what it planned for %s, and a run from a checkpoint equals one from the start",
    async (program) => {
      const { plan, results } = await search(specOf(program));
      expect(results).toHaveLength(plan.runs);
      expect(plan.cells.reduce((sum, { runs }) => sum + runs, 0)).toBe(plan.runs);
      const sample = results.filter(({ status }, i) => i % (status === "failed" ? 3 : 9) === 0);
      expect(sample.map(({ status }) => status)).toEqual(expect.arrayContaining(["passed", "failed"]));
      for (const result of sample) expect(runTrial(ALL_SYSTEMS, result.trial)).toMatchObject(result);
    },
  );

  it("records runs of every kind of fault that replay with the same hash and the same overlaps", async () => {
    const { plan, results } = await search(specOf("redis-timestamp-published"));
    for (const kind of plan.kinds) {
      const ofKind = results.filter(({ trial, status }) => trial.faults[0]?.kind === kind && status !== "not-tested");
      const { trial } = ofKind.find(({ status }) => status === "failed") ?? ofKind[0]!;
      const { recording, account } = runTrial(ALL_SYSTEMS, trial);
      const { spec, commands, n, at, hash } = JSON.parse(JSON.stringify(recording));
      const replay = new RunExecution(spec, null, ALL_SYSTEMS);
      let overlaps = 0;
      const believers = new Set();
      replay.listener = ({ process, event }) => {
        if (event.type !== "lock-believes" && event.type !== "crashed") return;
        if (event.type === "crashed" || !event.holds) return void believers.delete(process);
        overlaps += believers.size;
        believers.add(process);
      };
      while (replay.replayOne(commands, { n, at, commands: commands.length }));
      expect([kind, replay.hash.digits(), overlaps]).toEqual([kind, hash, account.overlaps.length]);
    }
  });

  it("shows that fencing tokens stop stale writes, but not overlapping holders", async () => {
    const [open, fenced] = [
      await search(specOf("redis-token-counted")),
      await search(specOf("redis-token-counted", 2, { fenced: true })),
    ];
    expect(kindsIn(open.results)).toEqual(["overlap", "stale-write"]);
    expect(kindsIn(fenced.results)).toEqual(["overlap"]);
  });

  it.each([
    ["optimistic-published", "stale-write", "miscount", 100],
    ["etcd-uses-published", "no-progress", "unlisted", 130],
    ["etcd-txn-published", "no-progress", "threw", 5],
  ] as const)("reports the failure of %s as %s", async (program, kind, cause, runs) => {
    const { smallest } = await search(specOf(program), { runs });
    expect(smallest[kind].failures).toContainEqual(expect.objectContaining({ kind, cause }));
  });

  it("raises no alarm for a counter with idempotent increments", async () => {
    const { results, smallest } = await search(specOf("pg-version-mended"));
    expect(new Set(results.map(({ status }) => status))).toEqual(new Set(["passed"]));
    expect(smallest).toEqual({});
  });

  it("needs no fault for a program that is wrong by itself", async () => {
    const { smallest } = await search(specOf("pg-version-unchecked", 3), { runs: 1 });
    expect(smallest["stale-write"].trial.faults).toEqual([]);
  });

  it("injects the second fault of a pair after the first, and drops a fault that the failure does not need", async () => {
    const { plan, results, smallest } = await search(specOf("redis-token-counted"), { pairs: true, runs: 60 });
    expect(plan.possibleRuns).toBeGreaterThan(plan.runs);
    const tested = results.filter(({ status }) => status !== "not-tested");
    expect(tested.length).toBeGreaterThan(50);
    for (const { trial } of tested.slice(0, 10)) {
      const [first, second] = runTrial(ALL_SYSTEMS, trial).injected;
      expect(second!.at).toBeGreaterThan(first!.at);
    }
    expect(smallest["overlap"].trial.faults).toHaveLength(1);
  });

  it("plans as many runs for 20 clients as for 4, and still finds a counterexample with 2", async () => {
    const [few, many] = [
      await search(specOf("zookeeper-mended", 4), { runs: 0 }),
      await search(specOf("zookeeper-mended", 20), { runs: 3 }),
    ];
    expect(many.plan.runs).toBe(few.plan.runs);
    expect(many.smallest["overlap"].account.clients).toHaveLength(2);
  });

  it("refuses a run without a lock", async () => {
    await expect(search({ seed: 1, config: DEFAULT_CONFIG })).rejects.toThrow(RangeError);
  });
});
