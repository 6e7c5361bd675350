import { setImmediate } from "node:timers/promises";
import { expect, it } from "vitest";
import { plannedRunsOf } from "./planned-runs.ts";
import { CACHED, Explorer } from "./explorer.ts";
import { DEFAULT_KINDS } from "./priority.ts";
import { twoWorkers } from "./testing.ts";
import type { Trial } from "./trial.ts";

const RUNS = {
  pass: { exitCode: 0 },
  fail: { exitCode: 1 },
  "fail-after-loss": { exitCode: 1, events: [{ type: "expired", held: true }] },
  "paused-dies": { exitCode: 1, hasPausedDied: true },
  hang: { exitCode: null },
  "pass-early": { exitCode: 0, injects: false },
  "fail-early": { exitCode: 1, injects: false },
  alone: { exitCode: 0, injects: false, connects: false },
  cached: { exitCode: 0, injects: false, connects: false, hasCachedGoTest: true },
} as const;

/** Searches two cases with a command whose runs end as scripted. */
async function search(
  script: readonly (keyof typeof RUNS)[],
  { jobs = 1, stopsAtFailure = false, confirmations = 1 } = {},
) {
  const clean = twoWorkers();
  const seen = { results: [] as string[], limits: [] as number[], concurrent: [] as number[], error: "", tally: "" };
  let running = 0;
  await new Explorer({
    clean,
    timeout: 10,
    jobs,
    stopsAtFailure,
    confirmations,
    runs: () => seen.limits.length,
    warn: () => undefined,
    async runTrial({ fault, limit }) {
      const run = {
        injects: fault !== null,
        connects: true,
        events: [],
        ...RUNS[script[seen.limits.length] ?? "pass"],
      };
      seen.limits.push(limit);
      seen.concurrent.push((running += 1));
      await setImmediate();
      running -= 1;
      const report = { clients: run.connects ? ["alice"] : [], injected: run.injects ? [{}] : [], events: run.events };
      return { ...run, limit, report, calls: clean.calls, output: run } as unknown as Trial;
    },
    stop: (error) => (seen.error = error),
    isStopped: () => seen.error !== "",
    onStart: () => undefined,
    onResult({ status, reason, repeated }) {
      seen.results.push(reason === null ? status : `${status}: ${reason}`);
      seen.tally ||= repeated ? `${repeated.failed} of ${repeated.of}` : "";
    },
  }).search(plannedRunsOf(clean, DEFAULT_KINDS).slice(0, 2));
  return seen;
}

it("repeats a failure that followed a lost lock a few times, and no other", async () => {
  expect(await search(["fail-after-loss", "pass", "pass", "fail"])).toMatchObject({
    results: ["failed", "passed"],
    tally: "2 of 4",
  });
  expect((await search(["fail-after-loss"])).tally).toBe("1 of 6");
  expect((await search(["fail"])).tally).toBe("1 of 2");
});

it("does not test a fault whose paused process died", async () => {
  expect((await search(["paused-dies"])).results).toEqual([
    expect.stringMatching(/^not-tested: a process died/),
    "passed",
  ]);
});

it("confirms a failure with a rerun and a run without the fault, whose limit has no fault in it", async () => {
  expect(await search(["hang", "fail", "pass", "pass"])).toMatchObject({
    results: ["failed", "passed"],
    limits: [16, 16, 10, 16],
    error: "",
  });
});

it.each([
  [["fail", "pass", "pass"], "unconfirmed: it passed when it was rerun with the same fault"],
  [["fail", "pass-early", "fail", "pass"], "failed"],
  [["fail", "pass-early", "pass-early", "pass-early", "pass"], "unconfirmed: in the reruns, the call did not occur"],
  [["pass-early"], "not-tested: the call did not occur"],
  [["alone"], "not-tested: no client connected"],
  [["fail-early", "pass"], "not-tested: the command exited with code 1 before the fault was injected"],
] as const)("%j is %s", async (script, result) => {
  const { results, limits, error } = await search(script);
  expect([results, limits.length, error]).toEqual([[result, "passed"], script.length + 1, ""]);
});

it.each([
  ["always after its first run", ["fail", "fail", "fail"]],
  ["on every second run", ["fail", "pass", "fail"]],
] as const)("stops at a command that fails %s", async (_when, script) => {
  expect(await search(script)).toMatchObject({
    results: ["unconfirmed: the command then failed without a fault too"],
    error: expect.stringContaining("now it exited with code 1 without any fault"),
  });
});

it.each([
  [["fail", "fail", "pass", "fail"], "3 of 4", "unconfirmed: it passed when it was rerun with the same fault"],
  [["fail", "fail", "fail", "fail"], "4 of 4", "failed"],
  [
    ["fail", "fail", "fail", "fail", "pass", "fail"],
    "4 of 4",
    "unconfirmed: the command then failed without a fault too",
  ],
] as const)("with three confirmations, %j fails in %s runs", async (script, tally, result) => {
  const seen = await search(script, { confirmations: 3 });
  expect([seen.tally, seen.results[0]]).toEqual([tally, result]);
});

it("stops at a cached go test, which does not count as passed", async () => {
  expect(await search(["cached"])).toMatchObject({ results: [], error: CACHED });
});

it("reruns a failure alone, and confirms no second failure unless asked for all", async () => {
  expect(await search(["fail", "fail", "fail", "pass"], { jobs: 2, stopsAtFailure: true })).toMatchObject({
    results: ["failed", "unconfirmed: the search ended before a rerun could confirm it"],
    concurrent: [1, 2, 1, 1],
  });
});
