/** `npm run conformance | sim | mutants | golden | bench`: runs that command of `scripts/test/harness.ts`. */
import { ensureChromium } from "./lib/browsers.ts";
import { runSource } from "./lib/process.ts";

export async function main(args: string[]) {
  // Benchmarks measure the V8 that users have.
  const options = args[0] === "bench" ? { env: { CHROMIUM_PATH: await ensureChromium() }, v8Flags: [] } : {};
  process.exitCode = (await runSource("scripts/test/harness.ts", args, options)).code;
}
