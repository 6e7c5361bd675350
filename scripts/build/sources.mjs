import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { digest, ROOT } from "../lib/files.mjs";

const NOT_BUILT = /\.test\.\w+$|\.tsbuildinfo$|^(?:node_modules|\.DS_Store)$/;

/** @type {Map<string, string>} by path and change time, because most targets share their sources */
const known = new Map();

/**
 * Hashes the names and contents of source files. Timestamps do not count, so switching branches and back rebuilds nothing.
 *
 * @param {readonly string[]} paths files or folders
 * @param {string} folder
 * @returns {string}
 */
export function hashSources(paths, folder = ROOT) {
  return digest(paths.map((path) => `${path} ${hashOf(join(folder, path))}`).join());
}

/** @param {string} path */
function hashOf(path) {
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
  if (!known.has(version)) known.set(version, digest(readFileSync(path)));
  return known.get(version);
}
