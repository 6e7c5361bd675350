import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { findArtifacts } from "./artifacts.mjs";

/**
 * Loads the gateway's Node side.
 *
 * @returns {Promise<typeof import("../engine/node/index.ts")>}
 */
export async function loadEngine() {
  const folder = await (await findArtifacts()).gatewayHost();
  return await import(pathToFileURL(join(folder, "node.mjs")).href);
}
