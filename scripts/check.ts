/** `npm run check`, the static checks. Every step runs even if one fails, so that one round shows all problems. */
import { checkLayers } from "./check/layers.ts";
import { ROOT } from "./lib/files.ts";
import { parseFlags } from "./lib/flags.ts";
import { stopwatch } from "./lib/log.ts";
import { runPackage, TOOLS } from "./lib/process.ts";

type Steps = Record<string, () => Promise<{ code: number; output: string }>>;

const KEEP = { output: "keep" } as const;
/** Every package is a development dependency, so this run leaves packages to the other one. */
const PRODUCTION = ["--production", "--include", "files,exports,types"];

/** These run at the same time. The last one occupies this process, so it starts after the others. */
const STEPS: Steps = {
  types: () => runPackage(TOOLS.tsc, ["-b"], KEEP),
  lint: () => runPackage(TOOLS.oxlint, [], KEEP),
  format: () => runPackage(TOOLS.biome, ["format", "."], KEEP),
  // The lock indexes are ignored by git, but they are what imports each lock.
  "unused code": () => runPackage(TOOLS.knip, ["--no-gitignore"], KEEP),
  "code that only tests use": () => runPackage(TOOLS.knip, ["--no-gitignore", ...PRODUCTION], KEEP),
  async layers() {
    const { code, modules, problems } = await checkLayers(ROOT);
    return { code, output: [...problems, `${modules} modules, ${problems.length} problems\n`].join("\n") };
  },
};

export async function main(args: string[]) {
  parseFlags({ args }, "Usage: npm run check");
  const failed = (await Promise.all(Object.entries(STEPS).map(runStep))).flat();
  if (failed.length === 0) return;
  console.log(`\nFailed: ${failed.join(", ")}`);
  process.exitCode = 1;
}

/** @returns the step's name, if it failed */
async function runStep([name, run]: [string, Steps[string]]): Promise<string[]> {
  const elapsed = stopwatch();
  const { code, output } = await run();
  console.log(`${output}${code === 0 ? "ok  " : "FAIL"} ${name} (${elapsed()})`);
  return code === 0 ? [] : [name];
}
