/** Starts each kind of test runner and reads its result. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { listFiles, readJson, readText, ROOT } from "../lib/files.ts";
import { type Exit, run, runPackage, runSource, TOOLS, which } from "../lib/process.ts";
import { fromOutput, fromPlaywright, result, type Result, withExitCode } from "./results.ts";

export interface Context {
  /** Whether the runner's output is also shown as it comes. */
  readonly output: "keep" | "both";
  /** A file for the runner's report. */
  readonly report: string;
}

export type Outcome = Result & { output?: string };

export type Runner = (context: Context) => Promise<Outcome>;

function outcome(counts: Result, { code, output }: Exit): Outcome {
  return { ...withExitCode(counts, code), output: `${output}The runner exited with code ${code}.` };
}

export const vitest = (...args: string[]): Runner => vitestWith({}, ...args);

export const vitestWith =
  (env: NodeJS.ProcessEnv, ...args: string[]): Runner =>
  async ({ output, report }) => {
    const reporters = ["--reporter=dot", `--reporter=${join(ROOT, "scripts/test/vitest-reporter.ts")}`];
    const exit = await runPackage(TOOLS.vitest, ["run", ...reporters, ...args], {
      output,
      env: { ...env, TEST_REPORT: report },
    });
    return outcome(existsSync(report) ? readJson(report) : result(), exit);
  };

export const playwright =
  (args: string[], env?: NodeJS.ProcessEnv): Runner =>
  async ({ output, report }) => {
    const exit = await runPackage(TOOLS.playwright, ["test", "--reporter=dot,json", ...args], {
      output,
      env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: report },
    });
    return outcome(fromPlaywright(existsSync(report) ? readJson(report) : {}), exit);
  };

export const script =
  (file: string, ...args: string[]): Runner =>
  async ({ output }) => {
    const exit = await runSource(file, args, { output });
    return outcome(fromOutput(exit.output), exit);
  };

export const cli = (...args: string[]): Runner => script("scripts/test/harness.ts", ...args);

/** A fuzz run is one test, however many seeds it tries. */
export const fuzz =
  (...args: string[]): Runner =>
  async ({ output }) =>
    oneTest(await runSource("scripts/test/harness.ts", ["sim", ...args], { output }));

/** Fuzzing against a real server is one test too. */
export const liveFuzz =
  (suite: string, programs: number, ...flags: string[]): Runner =>
  async (context) => {
    const all = await cli("conformance", suite, "--live", String(programs), ...flags)(context);
    return { ...all, passed: all.failed > 0 ? 0 : Math.min(all.passed, 1), failed: Math.min(all.failed, 1) };
  };

export const actionlint: Runner = async ({ output }) => {
  if (which("actionlint") === null) return result({ skipped: ["actionlint is not installed"] });
  const cwd = join(ROOT, ".github/workflows");
  return oneTest(await run("actionlint", listFiles(cwd), { cwd, output }));
};

function oneTest(exit: Exit) {
  return outcome(result({ passed: exit.code === 0 ? 1 : 0 }), exit);
}

/** Finds conformance data that is not part of the repository; docs/internals/testing.md describes the folder. */
export function externalData(name: string) {
  const pointer = join(ROOT, ".ci/conformance-path");
  const base = process.env["LOCKSTEP_CONFORMANCE"] ?? (existsSync(pointer) ? readText(pointer).trim() : "");
  const folder = resolve(ROOT, base, name);
  return existsSync(folder) ? folder : null;
}

export const external =
  (suite: string, name: string, isWanted: (file: string) => boolean = () => true): Runner =>
  async (context) => {
    const folder = externalData(name);
    if (folder === null)
      return result({ skipped: ["optional conformance data is not here (see docs/internals/testing.md)"] });
    const files = listFiles(folder)
      .map((file) => join(folder, file))
      .filter((file) => /\.(?:jsonl|txt)$/.test(file) && isWanted(file));
    // Without paths the command would fall back to the repository's own recordings.
    if (files.length === 0) return { ...result({ failed: 1 }), output: `${folder} has no cases.` };
    return await cli("conformance", suite, ...files)(context);
  };
