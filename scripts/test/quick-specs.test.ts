import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { readText, ROOT } from "../lib/files.ts";
import { allSpecs, quickSpecs } from "./quick-specs.ts";

/** The engine has hundreds of modules, and compiling them would add half a minute to `npm test`. */
const MODULES_MAX = 40;
const RELATIVE_IMPORT = /^(?:import|export)(?! type)[^;]*?"(\.[^"]+\.(?:tsx?|mjs))";/gm;

/** @returns the project's modules that loading this file compiles */
function modulesLoadedBy(file: string): number {
  const found = new Set([file]);
  for (const path of found)
    for (const [, name = ""] of readText(path).matchAll(RELATIVE_IMPORT)) found.add(join(dirname(path), name));
  return found.size;
}

it.each(quickSpecs())("%s has quick tests, so it does not import the engine", (file) => {
  expect(modulesLoadedBy(join(ROOT, file))).toBeLessThanOrEqual(MODULES_MAX);
});

it.each(quickSpecs())("%s selects no other file when Playwright reads it as a pattern", (file) => {
  expect(allSpecs().filter((other) => new RegExp(file).test(other))).toEqual([file]);
});

it("a file that imports the engine through a helper is over that limit", () => {
  expect(modulesLoadedBy(join(ROOT, "e2e/browser/home/paused-stack.spec.ts"))).toBeGreaterThan(10 * MODULES_MAX);
});
