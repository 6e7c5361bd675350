/** Versions 4 and 5 of `redlock` have different APIs, so a check uses the version that the user's project has. */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { joinSource, splitSource } from "../../../engine/labs/own/driver.ts";
import { readTextFile } from "../../../engine/node/text-file.ts";
import { markedRedlock, packagesIn, withRedlock } from "../../../engine/systems/all/libraries.ts";

/** Marks the source with the installed version, unless it names one itself. */
export function withInstalledRedlock(source: string, file: string): string {
  if (!packagesIn(source).includes("redlock") || markedRedlock(source) !== undefined) return source;
  // Version 5 does not export its manifest, so `resolve` would not find it.
  const folders = createRequire(resolve(file)).resolve.paths("redlock") ?? [];
  const manifest = folders.map((folder) => join(folder, "redlock", "package.json")).find(existsSync);
  const isOlder = manifest !== undefined && /"version"\s*:\s*"v?[0-4]\./.test(readTextFile(manifest, "Cannot read"));
  // In the driver, the marker would count as the user's edit.
  const { module, driver } = splitSource(source);
  return isOlder ? joinSource({ module: withRedlock(module, "4"), driver }) : source;
}
