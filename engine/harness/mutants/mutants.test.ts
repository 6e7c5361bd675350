import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { CASE_NAMES, runRaftCase } from "./cases.ts";
import { MUTANTS } from "./catalogue.ts";
import { INVARIANT_MUTANTS } from "./invariant-catalogue.ts";
import { LOCK_MUTANTS } from "./lock-catalogue.ts";
import { bundleMutant, matches, runTrial } from "./runner.ts";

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

describe("a planted mutant", () => {
  let folder = "";
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "lockstep-mutants-"));
  });
  afterAll(() => rm(folder, { recursive: true, force: true }));

  for (const name of ["answers before the fsync", "counts learners in the quorum (thesis §4.2.1)"])
    it(`${name}: is caught by the intended check`, async () => {
      const mutant = MUTANTS.find((candidate) => candidate.name === name);
      if (mutant === undefined) throw new Error(`there is no mutant ${name}`);
      const program = await bundleMutant(mutant, folder, String(MUTANTS.indexOf(mutant)));
      const { meant, stage = null } = mutant;
      const { caughtBy, also } = await runTrial(program, { meant, stage, seeds: 10, transcripts: null });
      expect({ caughtBy, also }).toEqual({ caughtBy: meant[0], also: [] });
    });
});
