/** Every program has a listing, and each of its steps maps to a line in every language. */
import { withCounter } from "../../../../../engine/labs/counter.ts";
import { DEFAULT_PARAMS } from "../../../../../engine/labs/config.ts";
import { declarationOf, hasResource, switchedOffIn } from "../../../../../engine/api/lock-labs.ts";
import { describe, expect, it } from "vitest";
import { PROGRAMS, programNamed } from "../../../../../engine/labs/systems.ts";
import { FILE_NAMES, variantsIn } from "../../../../../engine/labs/listings/listings.ts";
import { listingId } from "./listing-reader.ts";
import { languagesFor, LISTING_FILES, listingOf } from "./listings.ts";

const variants = variantsIn(LISTING_FILES);
const cases = [...variants.keys()].flatMap((program) =>
  languagesFor(program).map((language) => [program, language] as const),
);
const paired = cases.filter(([program]) => variants.get(program)?.against !== undefined);

describe("listings", () => {
  it("exist for every program and for nothing else", () => {
    expect([...variants.keys()].toSorted()).toEqual(Object.keys(PROGRAMS).toSorted());
  });
  it("include no unused file", () => {
    const used = [...variants.values()].flatMap(({ folder, variant }) => [
      `${folder}/programs.json`,
      `${folder}/${variant}.diff`,
      ...Object.values(FILE_NAMES).map((name) => `${folder}/${variant}/${name}`),
    ]);
    expect(Object.keys(LISTING_FILES).filter((path) => !used.includes(path))).toEqual([]);
  });
  it.each(cases)("%s in %s has a line for each step, and none for an unknown step", (program, language) => {
    const named = listingOf(program, language).flatMap(({ steps }) => steps);
    expect([...new Set(named)].toSorted()).toEqual(Object.keys(programNamed(program).steps).toSorted());
  });
  it.each(cases)("%s in %s is short enough to read, and shows no marker or import", (program, language) => {
    const lines = listingOf(program, language).map(({ text }) => text);
    expect(lines.length).toBeLessThanOrEqual(50);
    expect(lines.filter((text) => text.length > 88)).toEqual([]);
    expect(lines.filter((text) => /(?:\/\/|#) ?@|^(?:import |package |#!)/u.test(text))).toEqual([]);
  });
  it.each(cases.filter(([program]) => hasResource(program)))(
    "%s in %s reads, works and writes the counter",
    (program, language) => {
      const lines = listingOf(listingId({ program, usesCounter: true }), language);
      const named = new Set(lines.flatMap(({ steps }) => steps));
      expect([...named].toSorted()).toEqual(Object.keys(withCounter(programNamed(program)).steps).toSorted());
      expect(lines.find(({ steps }) => steps.includes("write"))?.text).toMatch(/counter|plus one/);
    },
  );
  it.each([
    ["redlock-published", {}, ["if past(deadline): abort()"]],
    ["redlock-published", { ownDeadline: true }, []],
    ["redis-token-published", { replicas: 1 }, ["keep_alive(lock, token)  # background"]],
    ["redis-token-published", { beatFirst: 0 }, ["if WAIT(replicas) < replicas: abort()"]],
  ])("%s with %j shows the lines that do not run as off", (program, change, expected) => {
    const lines = listingOf(program, "pseudo");
    const isOff = switchedOffIn(program, lines, { ...DEFAULT_PARAMS, ...declarationOf(program)?.params, ...change });
    expect(lines.filter(isOff).map(({ text }) => text.trim())).toEqual(expected);
  });
  it.each(paired)("%s in %s annotates differing lines with the bug or the fix", (program, language) => {
    const lines = listingOf(program, language);
    expect(lines.some(({ differs, notes }) => differs && notes.length > 0)).toBe(true);
    expect(lines.some(({ differs }) => !differs)).toBe(true);
  });
});
