/** Generates licence notices from the packages that end up in a bundle. Each target has its own process, and so its own list. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { readJson, readText, ROOT, write } from "../lib/files.ts";

/** Notices by package folder. */
const bundled = new Map<string, string>();
const RULE = `\n\n${"=".repeat(80)}\n\n`;

export function recordPackages(): Plugin {
  return {
    name: "record-packages",
    renderChunk: (_code, { moduleIds }) => recordModules(moduleIds),
  };
}

export function recordModules(moduleIds: readonly string[]) {
  for (const folder of foldersOf(moduleIds)) recordPackage(folder);
}

function foldersOf(moduleIds: readonly string[]) {
  return moduleIds.flatMap((id) => /[^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/")) ?? []);
}

/** The notices so far, for outputs that each contain only some of the packages. */
export function noticesByPackage() {
  const packages = [...new Set(bundled.values())].sort();
  return {
    notices: { own: ownNotices(), separator: RULE, packages },
    indexesOf: (moduleIds: readonly string[]) => [
      ...new Set(foldersOf(moduleIds).map((folder) => packages.indexOf(bundled.get(folder) ?? ""))),
    ],
  };
}

export function recordPackage(folder: string) {
  bundled.getOrInsertComputed(folder, noticeOf);
}

/** @param out the folder of the target that this process built */
export function savePackages(out: string) {
  write(join(out, "packages.json"), JSON.stringify([...bundled.values()].sort()));
}

/** @param others the folders of other targets to cover */
export function writeNotices(folder: string, others: readonly string[] = []) {
  // The byte order mark keeps authors' names intact on hosts that send no charset.
  write(join(folder, "LICENSES.txt"), `\uFEFF${notices(others)}`);
}

/** @param others the folders of other targets to cover */
export function noticesComment(others: readonly string[] = []) {
  return `<!--\n${notices(others).replaceAll(/--(?=!?>)/g, "-- ")}-->\n`;
}

function notices(others: readonly string[]) {
  const packages = new Set<string>([
    ...bundled.values(),
    ...others.flatMap((folder) => readJson(folder, "packages.json")),
  ]);
  return `${[ownNotices(), ...[...packages].sort()].join(RULE)}\n`;
}

function ownNotices() {
  return [...["NOTICE", "LICENSE"].map((name) => readText(ROOT, name).trimEnd()), "THIRD-PARTY NOTICES"].join(RULE);
}

export function noticeOf(folder: string) {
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

/** Some packages have their licence only in the README. */
function licenceText(folder: string) {
  const texts = (pattern: RegExp) =>
    readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isFile() && pattern.test(entry.name))
      .map(({ name }) => readText(folder, name).replaceAll("\r\n", "\n").trim())
      .join("\n\n");
  return (
    texts(/^(?:licen[cs]e|copying|notice)/i) || /^#+ licen[cs]e\s+([^#]*copyright[^#]*)/im.exec(texts(/^readme/i))?.[1]
  );
}
