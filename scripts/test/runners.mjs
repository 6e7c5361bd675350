/** Starts each kind of test runner and reads its result. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { listFiles, readJson, readText, ROOT } from "../lib/files.mjs";
import { run, runPackage, runSource, TOOLS, which } from "../lib/process.mjs";
import { fromOutput, fromPlaywright, result, withExitCode } from "./results.mjs";

/**
 * @typedef {object} Context
 * @property {"keep" | "both"} output whether the runner's output is also shown as it comes
 * @property {string} report a file for the runner's report
 *
 * @typedef {import("./results.mjs").Result & { output?: string }} Outcome
 * @typedef {(context: Context) => Promise<Outcome>} Runner
 */

/**
 * @param {import("./results.mjs").Result} counts
 * @param {import("../lib/process.mjs").Exit} exit
 * @returns {Outcome}
 */
function outcome(counts, { code, output }) {
  return { ...withExitCode(counts, code), output: `${output}The runner exited with code ${code}.` };
}

/** @type {(...args: string[]) => Runner} */
export const vitest = (...args) => vitestWith({}, ...args);

/** @type {(env: NodeJS.ProcessEnv, ...args: string[]) => Runner} */
export const vitestWith =
  (env, ...args) =>
  async ({ output, report }) => {
    const reporters = ["--reporter=dot", `--reporter=${join(ROOT, "scripts/test/vitest-reporter.mjs")}`];
    const exit = await runPackage(TOOLS.vitest, ["run", ...reporters, ...args], {
      output,
      env: { ...env, TEST_REPORT: report },
    });
    return outcome(existsSync(report) ? readJson(report) : result(), exit);
  };

/** @type {(args: string[], env?: NodeJS.ProcessEnv) => Runner} */
export const playwright =
  (args, env) =>
  async ({ output, report }) => {
    const exit = await runPackage(TOOLS.playwright, ["test", "--reporter=dot,json", ...args], {
      output,
      env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: report },
    });
    return outcome(fromPlaywright(existsSync(report) ? readJson(report) : {}), exit);
  };

/** @type {(file: string, ...args: string[]) => Runner} */
export const script =
  (file, ...args) =>
  async ({ output }) => {
    const exit = await runSource(file, args, { output });
    return outcome(fromOutput(exit.output), exit);
  };

/** @type {(...args: string[]) => Runner} */
export const cli = (...args) => script("engine/harness/main.ts", ...args);

/** @type {(...args: string[]) => Runner} A fuzz run is one test, however many seeds it tries. */
export const fuzz =
  (...args) =>
  async ({ output }) =>
    oneTest(await runSource("engine/harness/main.ts", ["sim", ...args], { output }));

/** @type {(suite: string, programs: number, ...flags: string[]) => Runner} Fuzzing against a real server is one test too. */
export const liveFuzz =
  (suite, programs, ...flags) =>
  async (context) => {
    const all = await cli("conformance", suite, "--live", String(programs), ...flags)(context);
    return { ...all, passed: all.failed > 0 ? 0 : Math.min(all.passed, 1), failed: Math.min(all.failed, 1) };
  };

/** @type {Runner} */
export const actionlint = async ({ output }) => {
  if (which("actionlint") === null) return result({ skipped: ["actionlint is not installed"] });
  const cwd = join(ROOT, ".github/workflows");
  return oneTest(await run("actionlint", listFiles(cwd), { cwd, output }));
};

/** @param {import("../lib/process.mjs").Exit} exit */
function oneTest(exit) {
  return outcome(result({ passed: exit.code === 0 ? 1 : 0 }), exit);
}

/**
 * Finds conformance data that is not part of the repository; docs/internals/testing.md describes the folder.
 *
 * @param {string} name
 */
export function externalData(name) {
  const pointer = join(ROOT, ".ci/conformance-path");
  const base = process.env["LOCKSTEP_CONFORMANCE"] ?? (existsSync(pointer) ? readText(pointer).trim() : "");
  const folder = resolve(ROOT, base, name);
  return existsSync(folder) ? folder : null;
}

/** @type {(suite: string, name: string, isWanted?: (file: string) => boolean) => Runner} */
export const external =
  (suite, name, isWanted = () => true) =>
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
