/** Generates licence notices from the packages that end up in a bundle. Each target has its own process, and so its own list. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { readJson, readText, ROOT, write } from "../lib/files.mjs";

/** @type {Map<string, string>} notices by package folder */
const bundled = new Map();
const RULE = `\n\n${"=".repeat(80)}\n\n`;

/** @returns {import("vite").Plugin} */
export function recordPackages() {
  return {
    name: "record-packages",
    renderChunk: (_code, { moduleIds }) => recordModules(moduleIds),
  };
}

/** @param {readonly string[]} moduleIds */
export function recordModules(moduleIds) {
  for (const folder of foldersOf(moduleIds)) recordPackage(folder);
}

/** @param {readonly string[]} moduleIds */
function foldersOf(moduleIds) {
  return moduleIds.flatMap((id) => /[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/")) ?? []);
}

/** The notices so far, for outputs that each contain only some of the packages. */
export function noticesByPackage() {
  const packages = [...new Set(bundled.values())].sort();
  return {
    notices: { own: ownNotices(), separator: RULE, packages },
    /** @param {readonly string[]} moduleIds */
    indexesOf: (moduleIds) => [
      ...new Set(foldersOf(moduleIds).map((folder) => packages.indexOf(bundled.get(folder) ?? ""))),
    ],
  };
}

/** @param {string} folder */
export function recordPackage(folder) {
  if (!bundled.has(folder)) bundled.set(folder, noticeOf(folder));
}

/** @param {string} out the folder of the target that this process built */
export function savePackages(out) {
  write(join(out, "packages.json"), JSON.stringify([...bundled.values()].sort()));
}

/**
 * @param {string} folder
 * @param {readonly string[]} others the folders of other targets to cover
 */
export function writeNotices(folder, others = []) {
  // The byte order mark keeps authors' names intact on hosts that send no charset.
  write(join(folder, "LICENSES.txt"), `\uFEFF${notices(others)}`);
}

/** @param {readonly string[]} others the folders of other targets to cover */
export function noticesComment(others = []) {
  return `<!--\n${notices(others).replaceAll(/--(?=!?>)/g, "-- ")}-->\n`;
}

/** @param {readonly string[]} others */
function notices(others) {
  /** @type {Set<string>} */
  const packages = new Set([...bundled.values(), ...others.flatMap((folder) => readJson(folder, "packages.json"))]);
  return `${[ownNotices(), ...[...packages].sort()].join(RULE)}\n`;
}

function ownNotices() {
  return [...["NOTICE", "LICENSE"].map((name) => readText(ROOT, name).trimEnd()), "THIRD-PARTY NOTICES"].join(RULE);
}

/** @param {string} folder */
export function noticeOf(folder) {
  const { name, version, license, repository, homepage, author } = readJson(folder, "package.json");
  if (typeof license !== "string") throw new Error(`The bundled package ${name} declares no licence.`);
  const source = (repository?.url ?? repository ?? homepage ?? "").replace(/^git\+/, "");
  return [
    `${name} ${version} (${license})`,
    `Source code: the npm package ${name}@${version}${source && `, ${source}`}`,
    "",
    licenceText(folder) ||
      `By ${author?.name ?? author ?? "its authors"}. Licence: https://spdx.org/licenses/${license}.html`,
  ].join("\n");
}

/**
 * Some packages have their licence only in the README.
 *
 * @param {string} folder
 */
function licenceText(folder) {
  const texts = (/** @type {RegExp} */ pattern) =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && pattern.test(entry.name))
      .map(({ name }) => readText(folder, name).replaceAll("\r\n", "\n").trim())
      .join("\n\n");
  return (
    texts(/^(?:licen[cs]e|copying|notice)/i) || /^#+ licen[cs]e\s+([^#]*copyright[^#]*)/im.exec(texts(/^readme/i))?.[1]
  );
}
