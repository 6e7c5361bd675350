/** Measures the judge on edits of sound locks. The full tier runs a seeded part of them, and the long tier all. */
import { expect, it } from "vitest";
import { IS_LONG_TIER } from "../../scripts/test/sample.ts";
import { rngFor } from "../base/rng.ts";
import { VARIANTS } from "../../e2e/fixtures/own-locks/variants.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { probedResultsOf, resultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

const rng = rngFor(Number(process.env["PROPERTY_SEED"] ?? 1), "variants");

/** The counter refuses a token that has gone backwards, and so stays right. The reference lists this miss. */
const MISSED = ["redis-fixed: the release resets the tokens"];

function chosen(isBroken: boolean, count: number) {
  const left = VARIANTS.filter((variant) => variant.isBroken === isBroken);
  if (IS_LONG_TIER) return left;
  return Array.from({ length: count }, () => left.splice(rng.below(left.length), 1)).flat();
}

function diagnose(text: string) {
  const search = searchOf(labOfText(text));
  const quick = diagnosisOf(probedResultsOf(search));
  const { mistakes, isComplete } = quick.mistakes.length > 0 ? quick : diagnosisOf(resultsOf(search));
  return { mistakes: mistakes.map(({ kind, line }) => `${kind} ${line}`), isComplete };
}

for (const { name, text } of chosen(true, 6))
  it(`${name} is ${MISSED.includes(name) ? "missed" : "caught"}`, { timeout: 600_000 }, () =>
    expect(diagnose(text).mistakes.length > 0).toBe(!MISSED.includes(name)),
  );

for (const { name, text } of chosen(false, 1))
  it(`${name} raises no alarm`, { timeout: 600_000 }, () =>
    expect(diagnose(text)).toEqual({ mistakes: [], isComplete: true }),
  );
