/** A link that the current engine cannot replay exactly is shown by the engine that recorded it, built from git history. */
import { UserError } from "../../bin/errors.mjs";
import { log } from "../lib/log.ts";
import { run } from "../lib/process.ts";

/** The last commit of each released engine before OLDEST_EXACT_ENGINE. Engines before 7 were not released. */
export const COMMITS: Readonly<Record<number, string>> = {
  7: "ee24db1954eb607b863342c715c0945913f19106",
};

/**
 * @param how whether missing history is an error or a warning
 * @returns the engines that this checkout can build
 */
export async function availableReleases({ required = false }: { required?: boolean } = {}): Promise<number[]> {
  const available = [];
  for (const [engine, commit] of Object.entries(COMMITS)) {
    const { code } = await run("git", ["cat-file", "-e", commit], { output: "keep" });
    const problem = `Engine ${engine} needs commit ${commit.slice(0, 7)}, which git cannot find here`;
    const remedy = "Use a full clone, or run git fetch --unshallow.";
    if (code === 0) available.push(Number(engine));
    else if (required) throw new UserError(`${problem}. ${remedy}`);
    else log(`Warning: ${problem}, so its links will replay on the current engine. ${remedy}`);
  }
  return available;
}
