/** The spec files of the quick tier. Playwright compiles every file that it is given, with all that the file imports. */
import { dirname, join } from "node:path";
import { listFiles, readText, ROOT } from "../lib/files.mjs";

const RELATIVE_IMPORT = /^(?:import|export)(?! type)[^;]*?"(\.[^"]+\.(?:tsx?|mjs))";/gm;

/** @returns {string[]} paths relative to `e2e/` */
export function quickSpecs() {
  return listFiles(join(ROOT, "e2e")).filter(
    (file) => file.endsWith(".spec.ts") && readText(ROOT, "e2e", file).includes('"@quick"'),
  );
}

/**
 * @param {string} file
 * @returns {number} the project's modules that loading this file compiles
 */
export function modulesLoadedBy(file) {
  const found = new Set([file]);
  for (const path of found)
    for (const [, name = ""] of readText(path).matchAll(RELATIVE_IMPORT)) found.add(join(dirname(path), name));
  return found.size;
}
