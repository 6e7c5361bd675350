import { describe, expect, it } from "vitest";
import { CASE_NAMES, runRaftCase } from "./cases.ts";
import { MUTANTS } from "./catalogue.ts";
import { INVARIANT_MUTANTS } from "./invariant-catalogue.ts";
import { LOCK_MUTANTS } from "./lock-catalogue.ts";
import { matches } from "./runner.ts";

describe("the mutant catalogue", () => {
  it("has at least forty mutants, with unique names", () => {
    expect(new Set(MUTANTS.map(({ name }) => name)).size).toBe(MUTANTS.length);
    expect(MUTANTS.length).toBeGreaterThanOrEqual(40);
  });

  for (const mutant of [...MUTANTS, ...INVARIANT_MUTANTS, ...LOCK_MUTANTS])
    it(`${mutant.name}: changes exactly one place`, () => {
      expect(matches(mutant)).toBe(1);
    });
});

describe("a test case", () => {
  for (const name of CASE_NAMES)
    it(`${name}: violates no invariant without a mutant`, () => {
      expect(runRaftCase(name, 1)).toBe(null);
    });
});
