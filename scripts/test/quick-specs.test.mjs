import { join } from "node:path";
import { expect, it } from "vitest";
import { ROOT } from "../lib/files.mjs";
import { modulesLoadedBy, quickSpecs } from "./quick-specs.mjs";

/** The engine has hundreds of modules, and compiling them would add half a minute to `npm test`. */
const MODULES_MAX = 40;

it.each(quickSpecs())("%s has quick tests, so it does not import the engine", (file) => {
  expect(modulesLoadedBy(join(ROOT, "e2e", file))).toBeLessThanOrEqual(MODULES_MAX);
});

it("a file that imports the engine through a helper is over that limit", () => {
  expect(modulesLoadedBy(join(ROOT, "e2e/paused-stack.spec.ts"))).toBeGreaterThan(10 * MODULES_MAX);
});
