/** No input makes a parser's work grow faster than the input. docs/internals/fuzzing.md describes the method. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { bundle } from "../../vite/bundle.ts";
import { type Recipe, recipesOf, SYNTAXES, type Syntax, textOf } from "./inputs.ts";
import { type Meter, meter } from "./meter.ts";
import type { Parsers } from "./parsers.ts";
import { SLOW_INPUTS } from "./slow-inputs.ts";

const RUNS = Number(process.env["WORK_RUNS"] ?? 3);
/** The small sizes are within the limits of a fault line and an SQL query. The last two are compared. */
const SIZES = [240, 900, 2_400, 9_600];
const limitAt = (size: number): number => 5_000_000 + 3_000 * size;
/** Four times the input may take five times the steps, where quadratic work would take sixteen. */
const GROWTH_MAX = 5;
const GROWTH_SLACK = 100_000;

/** @returns what is wrong with the work for this recipe, or null */
async function excessOf({ count }: Meter<unknown>, read: (text: string) => unknown, recipe: Recipe) {
  const steps: number[] = [];
  for (const size of SIZES) {
    const text = textOf(recipe, size);
    steps.push(await count(() => read(text), limitAt(size)));
    if (steps.includes(Infinity)) return `over ${limitAt(size)} steps for ${size} characters`;
  }
  const [before = 0, after = 0] = steps.slice(-2);
  return after > GROWTH_MAX * before + GROWTH_SLACK ? `${before} steps, and ${after} for four times the input` : null;
}

const { code } = await bundle("scripts/check/work/parsers.ts", "browser", { shipped: false });
const parsers = meter<Parsers>(`(() => { ${code}\n; return globalThis.PARSERS; })()`);

describe.each(Object.entries<Syntax>(SYNTAXES))("the work for %s", (name, syntax) => {
  const { parser, encode = String } = syntax;
  const excess = (recipe: Recipe) => excessOf(parsers, (text) => parsers.value[parser](encode(text)), recipe);

  it("is linear in random repetitive input", { timeout: 3_600_000 }, async () => {
    const isLinear = fc.property(recipesOf(syntax), async (recipe) => {
      expect(await excess(recipe)).toBeNull();
    });
    await fc.assert(isLinear, { numRuns: RUNS });
  });

  for (const recipe of SLOW_INPUTS[name] ?? [])
    it(`is linear in ${JSON.stringify(recipe)}`, async () => expect(await excess(recipe)).toBeNull());
});

describe("the meter", () => {
  const excess = (source: string) => {
    const planted = meter<(text: string) => unknown>(source);
    return excessOf(planted, planted.value, ["", "ab ", "!"]);
  };

  it.each([
    [
      "exponential recursion",
      "function read(text) { return text.length > 200 && read(text.slice(1)) | read(text.slice(1)); }",
    ],
    ["an endless loop that catches errors", "() => { for (;;) try { [].at(0); } catch {} }"],
    ["a backtracking expression", String.raw`(text) => /^(?:\w+ ?)*$/.test(text)`],
    ["an expression that restarts at each character", "(text) => text.replace(/[ab ]+$/, '')"],
    ["copying a growing list", "(text) => text.split(' ').reduce((all, word) => [...all, word], [])"],
    [
      "taking a list apart",
      "(text) => { for (let all = text.split(' '); all.length > 0; ) { const [, ...rest] = all; all = rest; } }",
    ],
    ["searching the rest again", "(text) => { for (let at = 0; at < text.length; at += 1) text.indexOf('!', at); }"],
  ])("catches %s", async (_, source) => expect(await excess(source)).not.toBeNull());

  it("accepts linear work", async () => expect(await excess("(text) => text.split(/ +/).map(Number)")).toBeNull());
});
