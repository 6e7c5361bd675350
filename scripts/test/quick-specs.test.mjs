import { join } from "node:path";
import { expect, it } from "vitest";
import { ROOT } from "../lib/files.mjs";
import { allSpecs, modulesLoadedBy, quickSpecs } from "./quick-specs.mjs";

/** The engine has hundreds of modules, and compiling them would add half a minute to `npm test`. */
const MODULES_MAX = 40;

it.each(quickSpecs())("%s has quick tests, so it does not import the engine", (file) => {
  expect(modulesLoadedBy(join(ROOT, file))).toBeLessThanOrEqual(MODULES_MAX);
});

it.each(quickSpecs())("%s selects no other file when Playwright reads it as a pattern", (file) => {
  expect(allSpecs().filter((other) => new RegExp(file).test(other))).toEqual([file]);
});

it("a file that imports the engine through a helper is over that limit", () => {
  expect(modulesLoadedBy(join(ROOT, "e2e/paused-stack.spec.ts"))).toBeGreaterThan(10 * MODULES_MAX);
});
