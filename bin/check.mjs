import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { findArtifacts } from "./artifacts.mjs";

/**
 * Runs the bundled check command.
 *
 * @param {string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function runCheck(args) {
  const folder = await (await findArtifacts()).commands();
  /** @type {typeof import("../app/cli/check/command.ts")} */
  const { checkCommand } = await import(pathToFileURL(join(folder, "check.mjs")).href);
  return await checkCommand(args, folder);
}
