/** `npm run conformance | sim | mutants | golden | bench`: runs that command of `engine/harness/`. */
import { ensureChromium } from "./lib/browsers.mjs";
import { runSource } from "./lib/process.mjs";

/** @param {string[]} args */
export async function main(args) {
  const env = args[0] === "bench" ? { CHROMIUM_PATH: await ensureChromium() } : {};
  process.exitCode = (await runSource("engine/harness/main.ts", args, { env })).code;
}
