import { describe, expect, it } from "vitest";
import { matches } from "./runner.ts";
import { STORE_CASES } from "./store-cases.ts";
import { STORE_MUTANTS } from "./store-catalogue.ts";

describe("the store mutant catalogue", () => {
  it("has at least thirty mutants, with unique names", () => {
    expect(new Set(STORE_MUTANTS.map(({ name }) => name)).size).toBe(STORE_MUTANTS.length);
    expect(STORE_MUTANTS.length).toBeGreaterThanOrEqual(30);
  });

  for (const mutant of STORE_MUTANTS)
    it(`${mutant.name}: changes exactly one place`, () => {
      expect(matches(mutant)).toBe(1);
    });

  it("every case catches at least one mutant", () => {
    expect(Object.keys(STORE_CASES).filter((name) => STORE_MUTANTS.every(({ meant }) => meant !== name))).toEqual([]);
  });
});

describe("a store test case", () => {
  for (const [name, run] of Object.entries(STORE_CASES))
    it(`${name}: finds nothing wrong without a mutant`, () => {
      expect(run()).toBeNull();
    });
});
