import { join } from "node:path";
import { write } from "../lib/files.mjs";
import { bundle } from "../vite/bundle.mjs";

/**
 * The gateway's Node side is one file, so that the package has no dependencies.
 *
 * @param {import("./targets.mjs").Job} job
 */
export async function buildGatewayHost({ files }) {
  write(join(files, "node.mjs"), (await bundle("engine/node/index.ts", "node")).code);
}
