/** `npm run conformance | sim | mutants | golden | bench`: runs that command of `engine/harness/`. */
import { ensureChromium } from "./lib/browsers.mjs";
import { runSource } from "./lib/process.mjs";

/** @param {string[]} args */
export async function main(args) {
  // Benchmarks measure the V8 that users have.
  const options = args[0] === "bench" ? { env: { CHROMIUM_PATH: await ensureChromium() }, v8Flags: [] } : {};
  process.exitCode = (await runSource("engine/harness/main.ts", args, options)).code;
}
