/** The long tier searches every program again. After an intended change, run `scripts/report-cards.ts`. */
import { expect, it } from "vitest";
import { IS_LONG_TIER } from "../../../scripts/test/sample.ts";
import { DECLARED } from "../../labs/catalog.ts";
import { RECORDED_CARDS as CARDS } from "./recorded-cards.ts";
import { reportCardOf } from "./report-card.ts";
import { defaultLab } from "./default-search.ts";
import { cardOf, resultsOf, searchOf, violationsIn } from "./testing.ts";

const SEARCHED = DECLARED.filter(({ observes }) => observes === undefined);
const SAMPLE = ["redis-token-counted", "pg-version-published"];

it("every program has a card", () => {
  expect(Object.keys(CARDS)).toEqual(SEARCHED.map(({ id }) => id));
});

it.each(IS_LONG_TIER ? Object.keys(CARDS) : SAMPLE)("%s has its card", { timeout: 600_000 }, (id) => {
  expect(cardOf(id)).toEqual(CARDS[id]);
});

it.each(Object.keys(CARDS))("a partial search of %s agrees with its card", (id) => {
  const { verdicts, violations } = CARDS[id]!;
  const search = searchOf(defaultLab(id));
  // The first job of each kind of fault is its most promising one.
  const results = resultsOf(search, (job) => job === search.plan.jobs.find(({ kind }) => kind === job.kind));
  expect(Object.keys(violationsIn(results)).filter((cell) => !(cell in violations))).toEqual([]);
  expect(reportCardOf(results).flatMap(({ row, verdict }) => (row === "none" ? verdict : []))).toEqual(
    verdicts["none"],
  );
});

// The remaining tests check the declarations against the recorded cards, and run no search.
it.each(SEARCHED.filter(({ guarantees = [] }) => guarantees.length > 0))(
  "$id is red for none of its guarantees",
  ({ id, guarantees = [], fuzzSetups, setup, improvedBy }) => {
    // A program that needs other server settings than its defaults promises nothing for those.
    const isDeclared = (setups: string) => fuzzSetups === undefined || setup !== undefined || /configured/.test(setups);
    const { violations } = CARDS[id]!;
    const red = Object.keys(violations).filter((cell) => isDeclared(violations[cell]!));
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

it.each(SEARCHED.filter(({ improvedBy }) => improvedBy !== undefined))(
  "the card of $id differs from that of the program that improves it",
  ({ id, improvedBy }) => {
    expect(CARDS[id]).not.toEqual(CARDS[improvedBy!]);
  },
);
