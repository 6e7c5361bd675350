/** `npm run check`. Every step runs even if one fails, so that one round shows all problems. */
import { checkLayers } from "./check/layers.mjs";
import { ROOT } from "./lib/files.mjs";
import { parseFlags } from "./lib/flags.mjs";
import { stopwatch } from "./lib/log.mjs";
import { runPackage, runSource, TOOLS } from "./lib/process.mjs";

/** @typedef {Record<string, () => Promise<{ code: number }>>} Steps */

/** @type {Steps} */
const STATIC = {
  types: () => runPackage(TOOLS.tsc, ["-b"]),
  lint: () => runPackage(TOOLS.oxlint, []),
  format: () => runPackage(TOOLS.biome, ["format", "."]),
  // The lock indexes are ignored by git, but they are what imports each lock.
  "unused code": () => runPackage(TOOLS.knip, ["--no-gitignore"]),
  async layers() {
    const { code, modules, problems } = await checkLayers(ROOT);
    console.log([...problems, `${modules} modules, ${problems.length} problems`].join("\n"));
    return { code };
  },
};

/** @type {Steps} */
const TESTS = {
  "unit tests": () => runPackage(TOOLS.vitest, ["run", "--reporter=dot"]),
  "a hundred seeds": () => runSource("engine/harness/main.ts", ["sim", "--seeds", "1..100"]),
};

/** @param {string[]} args */
export async function main(args) {
  const usage = "Usage: npm run check -- [--no-tests]";
  const { values } = parseFlags({ args, options: { "no-tests": { type: "boolean" } } }, usage);
  const failed = [];
  for (const [name, step] of Object.entries(values["no-tests"] ? STATIC : { ...STATIC, ...TESTS })) {
    const elapsed = stopwatch();
    const { code } = await step();
    if (code !== 0) failed.push(name);
    console.log(`${code === 0 ? "ok  " : "FAIL"} ${name} (${elapsed()})`);
  }
  if (failed.length === 0) return;
  console.log(`\nFailed: ${failed.join(", ")}`);
  process.exitCode = 1;
}
