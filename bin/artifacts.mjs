/** The built files that the commands need. An installed package contains them; a checkout builds them on demand. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { UserError } from "./errors.mjs";
import { folderSite } from "./server.mjs";

/**
 * @typedef {object} Artifacts
 * @property {() => Promise<import("./server.mjs").Site>} site
 * @property {() => Promise<string>} gatewayPage the folder of gateway.html
 * @property {() => Promise<string>} commands the folder of node.mjs, check.mjs and export.mjs
 */

const ROOT = fileURLToPath(new URL("..", import.meta.url));

/** @returns {Promise<Artifacts>} */
export async function findArtifacts() {
  if (existsSync(join(ROOT, "scripts"))) {
    (await import("../scripts/lib/install.ts")).prepareCheckout();
    return (await import("../scripts/build/on-demand.ts")).onDemand();
  }
  return {
    site: async () => folderSite(packaged("dist")),
    gatewayPage: async () => packaged("dist-gateway/page"),
    commands: async () => packaged("dist-gateway"),
  };
}

/** @param {string} folder */
function packaged(folder) {
  if (existsSync(join(ROOT, folder))) return join(ROOT, folder);
  throw new UserError(
    `This copy of Lockstep has no ${folder}/, because its prepare script did not run during the install. ` +
      "Run npm pack in a clone and install the tarball, which needs no scripts.",
  );
}
