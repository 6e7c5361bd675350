/** The spec files of the quick tier. Playwright compiles every file that it is given, with all that the file imports. */
import { join } from "node:path";
import { listFiles, readText, ROOT } from "../lib/files.ts";

/** @returns paths relative to the root */
export function allSpecs(): string[] {
  return listFiles(join(ROOT, "e2e"))
    .filter((file) => file.endsWith(".spec.ts"))
    .map((file) => `e2e/${file}`);
}

/**
 * Playwright takes every file whose path contains a given name, so `stack.spec.ts` alone would also select
 * `annotate/stack.spec.ts`. Each path therefore starts at the root.
 */
export function quickSpecs(): string[] {
  return allSpecs().filter((file) => readText(ROOT, file).includes('"@quick"'));
}
