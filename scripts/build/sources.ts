import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { digest, ROOT } from "../lib/files.ts";

const NOT_BUILT = /\.test\.\w+$|\.tsbuildinfo$|^(?:node_modules|\.DS_Store)$/;

/** By path and change time, because most targets share their sources. */
const known = new Map<string, string>();

/**
 * Hashes the names and contents of source files. Timestamps do not count, so switching branches and back rebuilds
 * nothing.
 *
 * @param paths files or folders
 */
export function hashSources(paths: readonly string[], folder: string = ROOT): string {
  return digest(paths.map((path) => `${path} ${hashOf(join(folder, path))}`).join());
}

function hashOf(path: string) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) return "missing";
  if (stat.isDirectory())
    return hashSources(
      readdirSync(path)
        .filter((name) => !NOT_BUILT.test(name))
        .sort(),
      path,
    );
  const version = `${path} ${stat.ctimeMs} ${stat.size}`;
  return known.getOrInsertComputed(version, () => digest(readFileSync(path)));
}
