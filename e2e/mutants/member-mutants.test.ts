import { describe, expect, it } from "vitest";
import { MEMBER_CASES } from "./member-cases.ts";
import { MEMBER_MUTANTS } from "./member-catalogue.ts";
import { matches } from "./runner.ts";

describe("the member mutant catalogue", () => {
  it("has at least twenty mutants, with unique names", () => {
    expect(new Set(MEMBER_MUTANTS.map(({ name }) => name)).size).toBe(MEMBER_MUTANTS.length);
    expect(MEMBER_MUTANTS.length).toBeGreaterThanOrEqual(20);
  });

  for (const mutant of MEMBER_MUTANTS)
    it(`${mutant.name}: changes exactly one place`, () => {
      expect(matches(mutant)).toBe(1);
    });

  it("every case catches at least one mutant", () => {
    expect(Object.keys(MEMBER_CASES).filter((name) => MEMBER_MUTANTS.every(({ meant }) => meant !== name))).toEqual([]);
  });
});

describe("a member test case", () => {
  for (const [name, run] of Object.entries(MEMBER_CASES))
    it(`${name}: finds nothing wrong without a mutant`, () => {
      expect(run()).toBeNull();
    });
});
