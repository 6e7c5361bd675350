/**
 * Checks the import layers in `.dependency-cruiser.mjs`, and rejects folder cycles.
 *
 * A checker that reads no files finds no violations, so this also checks that every source file was read and that every
 * top-level folder is in the table.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import swc from "@swc/core";
import type { ParseOptions } from "@swc/core";
import { cruise } from "dependency-cruiser";
import { folderCycles } from "./folder-cycles.ts";
import { forbidden, MAY, options } from "../../.dependency-cruiser.mjs";

/** Code listings are displayed as text, and are not modules of the project. */
const LISTINGS = /^engine\/labs\/locks\/[^/]+\/listings\//;

// dependency-cruiser does not enable TSX when it calls swc, which then fails to parse those files.
const { parseFileSync } = swc;
Object.assign(swc, {
  parseFileSync: (path: string, how: ParseOptions) =>
    parseFileSync(path, path.endsWith(".tsx") ? { ...how, syntax: "typescript", tsx: true } : how),
});

/** @param root the folder that holds engine/ and app/ */
export async function checkLayers(
  root: string,
): Promise<{ code: number; modules: number; problems: readonly string[] }> {
  const parts = ["engine", "app"].filter((part) => existsSync(join(root, part)));
  const problems = parts.flatMap((part) => forgotten(root, part));
  const { output } = await cruise(parts, {
    ...options,
    exclude: { path: LISTINGS.source },
    baseDir: root,
    ruleSet: { forbidden },
    validate: true,
  });
  if (typeof output === "string") throw new Error("the cruiser was asked for data");
  for (const { from, to, rule } of output.summary.violations) problems.push(`${from} → ${to}: ${rule.name}`);
  const sources = output.modules.filter(({ source }) => /^(?:engine|app)\/.*\.tsx?$/.test(source));
  problems.push(...folderCycles(sources));
  const files = parts.flatMap((part) => sourceFiles(root, part));
  const unseen = files.filter((file) => !sources.some(({ source }) => source === file));
  if (files.length === 0 || unseen.length > 0) problems.push(`not read: ${unseen.join(", ") || "no file at all"}`);
  return { code: problems.length === 0 ? 0 : 1, modules: sources.length, problems };
}

function forgotten(root: string, part: string) {
  return readdirSync(join(root, part), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() || /\.tsx?$/.test(entry.name))
    .map((entry) => `${part}/${entry.name}`)
    .filter((path) => !Object.hasOwn(MAY, path) && !/\.(?:test|d)\.tsx?$/.test(path))
    .map((path) => `${path} is not in the table of .dependency-cruiser.mjs`);
}

function sourceFiles(root: string, part: string) {
  return readdirSync(join(root, part), { recursive: true, encoding: "utf8" })
    .map((name) => `${part}/${name.replaceAll("\\", "/")}`)
    .filter((name) => /\.tsx?$/.test(name) && !name.endsWith(".d.ts") && !LISTINGS.test(name));
}
