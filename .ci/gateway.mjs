/** The gateway, in `dist-gateway/`: apart from the site, which is for publishing and must not be able to open a socket. */
import { readdirSync, renameSync, statSync } from "node:fs";
import { join } from "node:path";
import { bundle, write } from "./bundled.mjs";
import { installPackages } from "./install.mjs";
import { ROOT } from "./programs.mjs";

const OUT = join(ROOT, "dist-gateway");
const NODE = join(OUT, "node.mjs");

/** Its part in Node, unless that is newer than every source. Several tests may ask at once. */
export async function buildGatewayProgram() {
  await installPackages();
  const changed = (/** @type {string} */ path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const sources = readdirSync(join(ROOT, "engine"), { recursive: true, encoding: "utf8" });
  const built = changed(NODE);
  if (sources.every((name) => changed(join(ROOT, "engine", name)) < built)) return;
  write(`${NODE}.${process.pid}`, await bundle("engine/cli/gateway/index.ts", true));
  renameSync(`${NODE}.${process.pid}`, NODE);
}
