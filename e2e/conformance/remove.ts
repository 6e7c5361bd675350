import { lstatSync, readdirSync, rmdirSync, unlinkSync } from "node:fs";
import { join } from "node:path";

/** For callers that cannot await `rm`. On Windows, some Node versions crash in `rmSync` if the path is not ASCII. */
export function removeSync(path: string): void {
  const stat = lstatSync(path, { throwIfNoEntry: false });
  if (stat === undefined) return;
  if (!stat.isDirectory()) return unlinkSync(path);
  for (const name of readdirSync(path)) removeSync(join(path, name));
  rmdirSync(path);
}
