import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { findArtifacts } from "./artifacts.mjs";

/** Loads the bundled check command. `assets` is the folder of its worker and runtime. */
export async function loadChecker() {
  const assets = await (await findArtifacts()).commands();
  /** @type {typeof import("../app/cli/check/command.ts")} */
  const bundled = await import(pathToFileURL(join(assets, "check.mjs")).href);
  return { ...bundled, assets };
}

/** @type {(args: string[]) => Promise<number>} Returns the exit code. */
export const runCheck = (args) => loadChecker().then(({ checkCommand, assets }) => checkCommand(args, assets));
