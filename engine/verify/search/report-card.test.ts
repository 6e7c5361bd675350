import { expect, it } from "vitest";
import type { ProcessId } from "../../bus/command.ts";
import type { FailureKind, LabFault, LabPlan, LabTrialResult } from "./lab-types.ts";
import {
  type CardCell,
  cellOf,
  headlineCell,
  type PlacedCell,
  reportCardOf,
  type SearchResults,
} from "./report-card.ts";
import { defaultLab } from "./default-search.ts";
import { failureOf, madeUpResults, madeUpRun } from "./testing.ts";

const client = "c1" as ProcessId;
const PASSED = madeUpRun();
const FAILED = madeUpRun({ status: "failed", failures: [failureOf("overlap")] });
const REFUSED: LabTrialResult = { ...PASSED, troubles: [{ client, ending: "threw", error: null, isRefusal: true }] };

const cellAfter = (jobs: SearchResults["jobs"], isRunning = false) =>
  cellOf({ ...madeUpResults(jobs), isRunning }, "overlap", () => true);

it("a property holds only if a run put it at risk", () => {
  expect(cellAfter([[PASSED], [PASSED]])).toMatchObject({ verdict: "held", runs: 2 });
  expect(cellAfter([[{ ...PASSED, atRisk: [] }]])).toMatchObject({ verdict: "not-tested", reason: "no-risk" });
});

it("a refused run leaves its cell untested", () => {
  expect(cellAfter([[PASSED], [REFUSED]])).toMatchObject({ verdict: "not-tested", reason: "refused", runs: 1 });
  expect(cellAfter([[{ ...FAILED, troubles: REFUSED.troubles }]]).verdict).toBe("not-tested");
});

it("a job that has not run keeps its cell from holding", () => {
  expect(cellAfter([[PASSED], undefined])).toMatchObject({ verdict: "not-tested", reason: "unfinished" });
  expect(cellAfter([[PASSED], [{ ...PASSED, isTooLong: true }]])).toMatchObject({
    verdict: "not-tested",
    reason: "unfinished",
  });
  expect(cellAfter([[PASSED], undefined], true).verdict).toBe("pending");
});

it("a violation stands beside refused and missing runs", () => {
  expect(cellAfter([[REFUSED], undefined, [FAILED]])).toMatchObject({ verdict: "violated", example: FAILED });
});

it("a cut run counts towards nothing, and its cell waits until a whole run is stuck too", () => {
  const trial = { ...PASSED.trial, faults: [{ kind: "pause" } as LabFault] };
  const cut: LabTrialResult = { ...PASSED, trial, cut: "releasing", atRisk: [] };
  const stuck: LabTrialResult = { ...PASSED, troubles: [{ client, ending: "never", error: null, isReleasing: true }] };
  expect(cellAfter([[PASSED], [cut]])).toMatchObject({ verdict: "not-tested", reason: "unfinished" });
  expect(cellAfter([[stuck], [cut]])).toMatchObject({ verdict: "held", runs: 1 });
});

const LAB = defaultLab("etcd-fair-mended");
const PAUSED = madeUpRun({ failures: [failureOf("overlap", { isUnavoidable: true })] });
const FOREIGN = madeUpRun({ lab: { ...LAB, servers: 7 }, failures: FAILED.failures });
const [SAFE, SKIPPED] = [madeUpRun({ atRisk: [] }), madeUpRun({ atRisk: [], status: "not-tested" })];
const IGNORED = madeUpRun({ lab: { ...LAB, source: { isIgnored: true } as never } });
const failsAnyway = (setup: "given" | "queue") =>
  madeUpRun({ setup, failures: FAILED.failures, failsAnyway: ["overlap"] });
const untested = (reason: CardCell["reason"], failures = 0) => ({ verdict: "not-tested", reason, failures });

it.each<[string, LabTrialResult[], Partial<LabPlan>, object]>([
  ["a property that is not promised", [FAILED], { checked: [] }, { verdict: "does-not-apply", runs: 0 }],
  ["a paused holder", [PASSED, PAUSED], {}, { verdict: "unavoidable", runs: 2, failures: 1, example: PAUSED }],
  ["an avoidable overlap too", [PAUSED, FAILED], {}, { verdict: "violated", failures: 1, example: FAILED }],
  ["other numbers of servers", [FOREIGN, FAILED, FOREIGN], {}, { failures: 3, example: FAILED }],
  ["another property's failure", [madeUpRun({ failures: [failureOf("stale-write")] })], {}, { verdict: "held" }],
  ["a paused client that may not hold", [PAUSED], { holder: "unknown" }, untested("holder-unknown", 1)],
  [
    "an unknown holder and no overlap",
    [SAFE, PASSED],
    { holder: "unknown" },
    { verdict: "held", failures: 0, example: PASSED },
  ],
  ["no lock", [PAUSED], { holder: "none" }, untested("no-lock")],
  ["a lock that rivals ignore", [PASSED], { baselines: [IGNORED] }, untested("no-lock")],
  ["no counter", [PASSED], { hasCounter: false }, { verdict: "held" }],
  ["a refusal", [PAUSED, REFUSED], {}, untested("refused")],
  ["one run that is too long", [PAUSED, madeUpRun({ isTooLong: true })], {}, untested("unfinished", 1)],
  ["a lab that fails anyway", [PASSED, failsAnyway("given")], {}, { ...untested("fails-anyway"), runs: 0 }],
  [
    "another setup that fails anyway",
    [madeUpRun({ setup: "given" }), failsAnyway("queue")],
    {},
    { verdict: "held", runs: 1 },
  ],
  ["no rival", [SKIPPED, SAFE], {}, { ...untested("no-risk"), example: SAFE }],
  ["no injected fault", [SKIPPED], {}, { ...untested("not-injected"), example: undefined }],
])("the cell for an overlap, with %s", (_, runs, plan, expected) => {
  expect(cellOf(madeUpResults([runs], plan), "overlap", () => true)).toMatchObject(expected);
});

const THROWS = madeUpRun({
  troubles: [
    { client, ending: "gave-up", error: null },
    { client, ending: "threw", error: "" },
  ],
});
const HANGS = madeUpRun({ troubles: [{ client, ending: "never", error: null, isReleasing: true }] });

it.each<[FailureKind, Partial<LabPlan>, object]>([
  ["no-progress", { holder: "key" }, { throws: 1, hangs: 1, example: HANGS }],
  ["no-progress", {}, { throws: 1, example: THROWS }],
  ["stale-write", { holder: "key", hasCounter: false }, { reason: "no-counter", example: PASSED }],
])("exceptions count for progress, and so do a user's hanging releases: %s, %o", (property, plan, expected) => {
  const cell = cellOf(madeUpResults([[PASSED, THROWS, HANGS]], plan), property, () => true);
  expect(cell).toEqual({ ...untested("no-risk"), runs: 0, ...expected });
});

it("a run counts in the row of its first fault, and a known bug shows only where no failure does", () => {
  const results = madeUpResults([[PASSED]], {
    kinds: ["pause", "crash"],
    knownBugs: [
      { case: "one", row: "pause", properties: ["overlap", "no-progress"] },
      { case: "two", row: "crash", properties: ["overlap"] },
    ],
  });
  const pairs = [madeUpRun({ faults: ["crash", "pause"], failures: FAILED.failures })];
  const card = reportCardOf({ ...results, pairs });
  expect(
    card.map((cell) => [cell.row, cell.property, cell.verdict, cell.reason, cell.case].filter(Boolean).join(" ")),
  ).toEqual([
    "none stale-write not-tested no-risk",
    "none overlap held",
    "none no-progress not-tested no-risk",
    "pause stale-write not-tested no-risk",
    "pause overlap known-bug one",
    "pause no-progress known-bug one",
    "crash stale-write not-tested no-risk",
    "crash overlap violated",
    "crash no-progress not-tested no-risk",
  ]);
});

it("the headline is about the most specific violation, then an exception, then an unavoidable overlap", () => {
  const rows = "none lost-reply crash leader-crash clock-jump partition delayed-request pause".split(" ");
  const ranked = [
    ...rows.flatMap((row) =>
      ["overlap", "no-progress", "stale-write"].map((property) => ({ row, property, verdict: "violated" })),
    ),
    { row: "pause", property: "no-progress", verdict: "held", throws: 1 },
    { row: "crash", property: "overlap", verdict: "unavoidable", failures: 1 },
  ] as PlacedCell[];
  const held = { row: "none", property: "overlap", verdict: "held", failures: 0 } as PlacedCell;
  for (const [i, first] of [...ranked, undefined].entries())
    expect(headlineCell([held, ...ranked.slice(i).toReversed()])).toBe(first);
});
