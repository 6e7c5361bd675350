/** The totals are checked against real runs of the runners. */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { ROOT } from "../lib/files.ts";
import { run } from "../lib/process.ts";
import { fromOutput, result, summarize, withExitCode } from "./results.ts";
import { playwright, vitest } from "./runners.ts";
import { selectStages } from "./stages.ts";
import { tempFolder } from "./temp.ts";

const SUITES = [
  {
    name: "Vitest",
    runner: (root: string) => vitest("--root", root, "--retry=1"),
    source: `import { expect, test } from "vitest";
      let tries = 0;
      test("passes", () => {});
      test("skips", ({ skip }) => skip("no Go"));
      test("wobbles", () => expect(tries++).toBe(1));`,
  },
  {
    name: "Playwright",
    runner: (root: string) => playwright(["--config", root, "--retries=1", "--output", join(root, "out")]),
    source: `import { expect, test } from "@playwright/test";
      test("passes", () => {});
      test("skips", () => test.skip(true, "no Go"));
      test("wobbles", () => expect(test.info().retry).toBe(1));`,
  },
];

it.each(SUITES)("$name: a skip has its reason, and a flaky test fails the run", async ({ runner, source }) => {
  const root = tempFolder({ "a.test.mjs": source });
  symlinkSync(join(ROOT, "node_modules"), join(root, "node_modules"), "junction");
  expect(summarize(await runner(root)({ output: "keep", report: join(root, "report.json") }))).toEqual({
    exitCode: 1,
    text: expect.stringMatching(
      /^Skipped 1: no Go\nFlaky.*wobbles\nSlowest files:\n +[\d.]+ s {2}\S*a\.test\.mjs\n1 passed, 0 failed, 1 skipped, 1 flaky$/,
    ),
  });
});

it("a runner that crashes or finds nothing is a failure", () => {
  expect(withExitCode(result({ passed: 9 }), 1).failed).toBe(1);
  expect(withExitCode(fromOutput(""), 0).failed).toBe(1);
});

it("a command-line suite reports its partial skips", () => {
  expect(fromOutput("skipped: no JDK\nskipped seed 3: unstable\n1 skipped\n7 passed, 2 failed\n")).toEqual(
    result({ passed: 7, failed: 2, skipped: ["no JDK", "unstable"] }),
  );
});

it("npm test fails if everything that it selects is skipped", async () => {
  const env = { LOCKSTEP_CONFORMANCE: tempFolder() };
  const exit = await run(process.execPath, ["scripts/run.mjs", "test", "transcripts"], { env, output: "keep" });
  expect(exit).toEqual({ code: 1, output: expect.stringMatching(/No test ran.*\n0 passed, 1 failed, 1 skipped\n$/) });
});

it.each([
  ["unit", ["unit tests", "slow unit tests"]],
  ["mutants", ["mutants"]],
  ["fuzz: etcd", ["fuzz: etcd", "fuzz: etcd"]],
  ["kubernetes", ["live: kubernetes"]],
  ["paxos", []],
])("npm test %s selects %j", (word, names) => {
  expect(selectStages("quick", [word]).map(({ name }) => name)).toEqual(names);
});
