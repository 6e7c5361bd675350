/**
 * Finds the folders of `engine/labs/locks/`, and writes their indexes to `engine/labs/generated/`, which git ignores.
 *
 * The indexes are files because Node and tsc do not support `import.meta.glob`. There is one per kind of module, so
 * that workers load no UI strings and the link parser loads no programs. `npm install`, the npm scripts, Vite and
 * vitest run this. To run it manually, use `npm run prepare`.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, unlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./files.ts";

/** For each index: a pattern for its files, whose capture group is the key, and the name that they export. */
const INDEXES = {
  lock: { files: /^([^/]+)\/lock\.ts$/, name: "LOCK" },
  programs: { files: /^([^/]+)\/programs\.ts$/, name: "PROGRAMS" },
  oracle: { files: /^([^/]+)\/oracle\.ts$/, name: "oracle" },
  "close-up": { files: /^([^/]+)\/close-up\.ts$/, name: "closeUp" },
  cases: { files: /^([^/]+\/cases\/[^/]+)\.ts$/, name: "CASES" },
  comparisons: { files: /^([^/]+)\/comparisons\.ts$/, name: "COMPARISONS" },
  en: { files: /^([^/]+)\/en\.ts$/, name: "EN" },
  zh: { files: /^([^/]+)\/zh\.ts$/, name: "ZH" },
};

/** The export `name` of the file at `path` in `locks/`. */
export type IndexEntry = { key: string; path: string; name: string };

/** @returns the entries of each index */
export function lockIndexes(root: string = ROOT): Record<string, IndexEntry[]> {
  const paths = readdirSync(join(root, "engine/labs/locks"), { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !path.endsWith(".test.ts"))
    .sort();
  const entriesOf = ({ files, name }: { files: RegExp; name: string }) =>
    paths.filter((path) => files.test(path)).map((path) => ({ key: path.replace(files, "$1"), path, name }));
  return Object.fromEntries(Object.entries(INDEXES).map(([kind, index]) => [kind, entriesOf(index)]));
}

export function indexLocks(root: string = ROOT) {
  const generated = join(root, "engine/labs/generated");
  mkdirSync(generated, { recursive: true });
  // An index left by another version of this script may import missing files, which would fail the type check.
  for (const name of readdirSync(generated))
    if (!Object.hasOwn(INDEXES, name.replace(/\.ts$/, ""))) unlinkSync(join(generated, name));
  for (const [kind, entries] of Object.entries(lockIndexes(root))) {
    const [file, text] = [join(generated, `${kind}.ts`), textOf(entries)];
    // Rewriting an unchanged file would trigger file watchers.
    if (!existsSync(file) || readFileSync(file, "utf8") !== text) writeFileSync(file, text);
  }
}

function textOf(entries: readonly IndexEntry[]) {
  return [
    "// Written by scripts/lib/lock-index.ts from the folders of ../locks. Do not edit.",
    ...entries.map(
      ({ path, name }, i) => `import { ${name} as found${i} } from ${JSON.stringify(`../locks/${path}`)};`,
    ),
    "export const FOUND = {",
    ...entries.map(({ key }, i) => `  ${JSON.stringify(key)}: found${i},`),
    "};\n",
  ].join("\n");
}
