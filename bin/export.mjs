import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { findArtifacts } from "./artifacts.mjs";

/**
 * Runs the bundled export command.
 *
 * @param {string[]} args
 * @param {Pick<import("../app/cli/export/command.ts").ExportHost, "command" | "encodeVideo">} [host]
 * @returns {Promise<number>} the exit code
 */
export async function runExport(args, host) {
  const artifacts = await findArtifacts();
  const assets = await artifacts.commands();
  /** @type {typeof import("../app/cli/export/command.ts")} */
  const { exportCommand } = await import(pathToFileURL(join(assets, "export.mjs")).href);
  /** @type {ReturnType<typeof artifacts.site> | undefined} An image needs no site. */
  let site;
  const readSite = async (/** @type {string} */ path) => {
    const file = (await (await (site ??= artifacts.site()))(`/${path}`)).get(`/${path}`);
    if (file === undefined) throw new Error(`This copy of Lockstep has no dist/${path}. Install it again.`);
    return file;
  };
  return await exportCommand(args, { ...host, assets, readSite });
}
