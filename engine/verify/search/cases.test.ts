/**
 * Ties the report cards to the stories and cases: whatever a program does wrong in one of them, the card of the same lab
 * shows in the row of that fault, or else names as a known bug.
 */
import { expect, it } from "vitest";
import { replayOf } from "../../../scripts/test/replays.ts";
import { sampleOf } from "../../../scripts/test/sample.ts";
import { failingCaseOf } from "../../../e2e/fixtures/case-failures.ts";
import { DECLARED } from "../../labs/catalog.ts";
import type { LabConfig } from "../../labs/config.ts";
import { ALL_STORIES } from "../../story/catalog.ts";
import { FAILING_CASES, type FailingCase } from "./failing-cases.ts";
import type { LabTrialResult } from "./lab-types.ts";
import { type CardRow, reportCardOf } from "./report-card.ts";
import { defaultLab } from "./default-search.ts";
import { searchOf } from "./testing.ts";

const labOf = (id: string) => ALL_STORIES.find((story) => story.id === id)!.spec.config.lab!;

/** Searches the row until it shows every failure, and returns the cells of those that it does not show. */
function missedIn(lab: LabConfig, row: CardRow, fails: FailingCase["fails"]) {
  const search = searchOf(lab, { only: row === "none" ? [] : [row] });
  const jobs: LabTrialResult[][] = [];
  const missed = () =>
    reportCardOf({ plan: search.plan, jobs, isRunning: false }).filter(
      (cell) =>
        cell.row === row &&
        ((fails.includes(cell.property) && cell.failures === 0) ||
          (fails.includes("throws") && cell.property === "no-progress" && cell.throws === undefined)),
    );
  let isFound = missed().length === 0;
  while (jobs.length < search.plan.jobs.length && !isFound) {
    const runs = search.run(jobs.length);
    jobs.push(runs);
    // A card reads every run so far, so it is made only after a run that can add a failure.
    if (runs.some(({ failures, troubles }) => failures.length + troubles.length > 0)) isFound = missed().length === 0;
  }
  return missed();
}

it.each(ALL_STORIES.filter(({ spec }) => spec.config.lab !== undefined))("$id fails as listed", (story) => {
  expect(failingCaseOf(story, replayOf), "its entry in failing-cases.json").toEqual(FAILING_CASES[story.id]);
});

it.each(sampleOf(Object.entries(FAILING_CASES), 4))(
  "the card of %s shows its failure",
  (id, { row, fails, failsAnyway }) => {
    const missed = missedIn(labOf(id), failsAnyway ? "none" : row, fails);
    expect(missed.filter((cell) => cell.verdict !== "known-bug" || cell.case !== id)).toEqual([]);
  },
);

it("a lab whose clients queue again is searched for one turn each", () => {
  const { baselines } = searchOf(labOf("lock-queue"), { only: [] }).plan;
  expect(baselines.flatMap(({ failures }) => failures)).toEqual([]);
});

const WITH_KNOWN_BUGS = DECLARED.filter(({ beyondSearch }) => beyondSearch !== undefined);

it("few programs rely on a known bug", () => expect(WITH_KNOWN_BUGS.length).toBeLessThanOrEqual(6));

it.each(WITH_KNOWN_BUGS.flatMap(({ id, beyondSearch = [] }) => [beyondSearch].flat().map((known) => [known, id])))(
  "%s runs %s, and is still beyond the search",
  (known, id) => {
    const [{ system, variant, setup, params }, { row, fails, release, renews, isUnfenced }] = [
      labOf(known),
      FAILING_CASES[known]!,
    ];
    expect(`${system}-${variant}`).toBe(id);
    const lab = {
      ...defaultLab(id, isUnfenced ? "off" : "reads"),
      ...(release && { setup }),
      ...(renews && { params }),
    };
    expect(missedIn(lab, row, fails).map((cell) => cell.case)).toContain(known);
  },
);

it.each<[string, number, CardRow, FailingCase["fails"]]>([
  ["redis-token-published", 3, "leader-crash", ["overlap", "stale-write"]],
  ["redis-token-counted", 2, "leader-crash", ["overlap", "stale-write"]],
  ["redis-timestamp-mended", 3, "leader-crash", ["overlap"]],
  ["redisson-watchdog", 3, "leader-crash", ["overlap"]],
  ["pg-table-published", 3, "leader-crash", ["overlap"]],
  ["redlock-published", 5, "leader-crash", ["overlap"]],
  ["redlock-published", 3, "clock-jump", ["overlap"]],
  ["pg-row-published", 1, "pause", ["no-progress"]],
  ["pg-advisory-xact", 1, "partition", ["no-progress"]],
])("with its defaults, %s on %i servers is red for %s", (id, servers, row, fails) => {
  expect(missedIn({ ...defaultLab(id), servers }, row, fails)).toEqual([]);
});
