/** Size budgets of the built site. pako compresses the same on every Node version, which Node's own zlib does not. */
import { readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { gzip } from "pako";
import { listFiles, readText } from "../lib/files.mjs";

/**
 * @param {string} site
 * @returns {{ line: string, exceeded: boolean }[]}
 */
export function measureBudgets(site) {
  const compressed = (/** @type {string} */ file) => gzip(readFileSync(file), { level: 9 }).length;
  const current = listFiles(site).filter((name) => !/^v\d+\/|\/preview\.[\w-]+\.png$/.test(name));
  return [
    budget("Initial scripts, gzip", initialScripts(site).map(compressed), 120_000),
    budget("lockstep.js, gzip", [compressed(join(site, "lockstep.js"))], 4_500),
    budget("Largest hosted embed before it plays, gzip", largestEmbed(site, compressed), 250_000),
    budget(
      "Site without older engines and previews",
      current.map((name) => statSync(join(site, name)).size),
      40_000_000,
    ),
  ];
}

/** @param {string} folder */
export function commandsBudget(folder) {
  const bundles = listFiles(folder).filter((name) => name.endsWith(".mjs"));
  return budget(
    "Node bundles",
    bundles.map((name) => statSync(join(folder, name)).size),
    6_000_000,
  );
}

/**
 * @param {string} name
 * @param {readonly number[]} sizes
 * @param {number} limit
 */
function budget(name, sizes, limit) {
  if (sizes.length === 0) throw new Error(`${name}: no file was found.`);
  const bytes = sizes.reduce((sum, size) => sum + size);
  return {
    line: `${name}: ${bytes.toLocaleString("en-US")} of ${limit.toLocaleString("en-US")} bytes`,
    exceeded: bytes > limit,
  };
}

/**
 * The scripts that index.html names, and their static imports.
 *
 * @param {string} site
 */
function initialScripts(site) {
  const named = readText(site, "index.html").matchAll(/(?:src|href)="\.\/([^"]+\.js)"/g);
  const found = new Set([...named].map(([, path = ""]) => join(site, path)));
  for (const path of found)
    for (const [, name = ""] of readText(path).matchAll(
      /(?:^|[;}\n])import(?:[^"'();]*?from)?\s*["']\.\/([^"']+\.js)["']/g,
    ))
      found.add(join(path, "..", name));
  return [...found];
}

/**
 * The sizes of the files that `<lockstep-story>` loads for the built-in story that needs the most. A browser test
 * checks that it loads no others.
 *
 * @param {string} site
 * @param {(file: string) => number} sizeOf
 */
function largestEmbed(site, sizeOf) {
  const scripts = listFiles(join(site, "player"));
  const block = (/** @type {string} */ name) => `player/${scripts.find((file) => file.startsWith(`${name}.`))}`;
  const size = (/** @type {string} */ path) => sizeOf(join(site, path));
  const stories = listFiles(join(site, "replays")).map((replay) => {
    const id = basename(replay, ".js");
    // A slider has no poster. Its views are in the block of their folder's name, and they draw with d3.
    if (id.startsWith("control-"))
      return [id, "control", "d3-array", "d3-scale"].reduce((sum, name) => sum + size(block(name)), 0);
    const posters = listFiles(join(site, "story", id)).filter((name) => name.startsWith("poster."));
    return size(block(id)) + Math.max(...posters.map((name) => size(`story/${id}/${name}`)));
  });
  return [...["lockstep.js", "player/here.gif", "player.html", block("main")].map(size), Math.max(...stories)];
}
