/**
 * `report-cards.json` has each program's violations with its default settings, by cell, with the setups that show them.
 * The long tier searches every program again.
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { DECLARED } from "../../labs/catalog.ts";
import { defaultLab, resultsOf, searchOf, violationsIn } from "./testing.ts";

const CARDS: Record<string, Record<string, string>> = JSON.parse(
  readFileSync(new URL("report-cards.json", import.meta.url), "utf8"),
);
const SEARCHED = DECLARED.filter(({ observes }) => observes === undefined);
const SAMPLE = ["redis-token-counted", "pg-version-published"];

it("every program has a card", () => {
  expect(Object.keys(CARDS)).toEqual(SEARCHED.map(({ id }) => id));
});

it.each(process.env["SEARCH_CASES"] === "all" ? Object.keys(CARDS) : SAMPLE)(
  "%s has its card",
  { timeout: 600_000 },
  (id) => {
    expect(violationsIn(resultsOf(searchOf(defaultLab(id))))).toEqual(CARDS[id]);
  },
);

it.each(SEARCHED.filter(({ guarantees = [] }) => guarantees.length > 0))(
  "$id is red for none of its guarantees",
  ({ id, guarantees = [], fuzzSetups, setup, improvedBy }) => {
    // A program that needs other server settings than its defaults promises nothing for those.
    const isDeclared = (setups: string) => fuzzSetups === undefined || setup !== undefined || /configured/.test(setups);
    const red = Object.keys(CARDS[id]!).filter((cell) => isDeclared(CARDS[id]![cell]!));
    const forbidden = [
      ...(guarantees.includes("fencing") || guarantees.includes("count") ? [/stale-write/] : []),
      ...(guarantees.includes("exclusion") ? [/^(?!clock-jump).* overlap/] : []),
      ...(guarantees.includes("fairness") && improvedBy === undefined ? [/^none /] : []),
    ];
    expect(red.filter((cell) => forbidden.some((pattern) => pattern.test(cell)))).toEqual([]);
  },
);

it.each(SEARCHED.filter(({ improvedBy }) => improvedBy !== undefined))(
  "the program that improves $id exists",
  ({ improvedBy }) => {
    expect(Object.keys(CARDS)).toContain(improvedBy);
  },
);
