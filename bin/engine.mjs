import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { findArtifacts } from "./artifacts.mjs";

/**
 * Loads the bundled Node host of the engine.
 *
 * @returns {Promise<typeof import("../engine/node/index.ts")>}
 */
export async function loadEngine() {
  const folder = await (await findArtifacts()).commands();
  return await import(pathToFileURL(join(folder, "node.mjs")).href);
}
