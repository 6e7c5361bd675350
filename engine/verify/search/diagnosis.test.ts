import { expect, it } from "vitest";
import type { ProcessId } from "../../bus/command.ts";
import { diagnosisOf, MISTAKE_KINDS, mistakeIn } from "./diagnosis.ts";
import type { LabTrialResult, LimitKind, Mistake, MistakeKind } from "./lab-types.ts";
import type { SearchResults } from "./report-card.ts";
import { defaultLab } from "./default-search.ts";
import { failureOf, madeUpResults, madeUpRun } from "./testing.ts";

type Parts = Parameters<typeof madeUpRun>[0];

const [client, other] = ["c1", "c2"] as [ProcessId, ProcessId];
const REFUSED: Parts = { troubles: [{ client, ending: "threw", error: null, isRefusal: true }] };
const [PASSED, ALONE] = [madeUpRun(), madeUpRun({ atRisk: [] })];

const mistaken = (kind: MistakeKind, given: Partial<Mistake> = {}, parts: Parts = {}) =>
  madeUpRun({ ...parts, diagnosis: { mistake: { kind, at: 5, client, line: 1, ...given }, limits: [], faults: [] } });
const limited = (limits: LimitKind[], parts: Parts = {}, mistake: Mistake | null = null) =>
  madeUpRun({ ...parts, diagnosis: { mistake, limits, faults: [] } });

it.each<[string, SearchResults["jobs"], boolean]>([
  ["every job has run", [[ALONE], [PASSED]], true],
  ["a job has not run", [[PASSED], undefined], false],
  ["a client was refused", [[PASSED], [madeUpRun(REFUSED)]], false],
  ["a cut run has not been repeated", [[PASSED], [madeUpRun({ cut: "waiting" })]], false],
  ["no clients competed", [[ALONE]], false],
])("whether a search is complete if %s", (_, jobs, isComplete) => {
  expect(diagnosisOf(madeUpResults(jobs, { baselines: [ALONE] }))).toMatchObject({
    isComplete,
    mistakes: [],
    limits: [],
  });
});

it("a mistake's damage is the first avoidable failure from then on", () => {
  const failures = [
    failureOf("no-progress", { at: 4 }),
    failureOf("overlap", { at: 5, isUnavoidable: true }),
    failureOf("stale-write", { at: 5 }),
  ];
  expect(mistakeIn(mistaken("no-grant", {}, { failures }))?.damage).toBe(failures[2]);
});

const PAUSE: Parts = { faults: ["pause"] };
const DAMAGE: Parts = { failures: [failureOf("overlap", { at: 9 })] };

it.each<[string, LabTrialResult, LabTrialResult, number]>([
  ["an explained mistake", mistaken("no-grant", {}, PAUSE), mistaken("unexplained"), 2],
  ["the mistake that needs no fault", mistaken("half-fenced"), mistaken("no-grant", {}, PAUSE), 2],
  ["the graver kind", mistaken("no-grant"), mistaken("never-released", {}, { setup: "probe" }), 2],
  ["a probe", mistaken("no-grant", { line: 0 }, { setup: "probe" }), mistaken("no-grant"), 1],
  ["the run with a line", mistaken("no-grant"), mistaken("no-grant", { line: 0 }, DAMAGE), 1],
  ["the run with damage", mistaken("no-grant", {}, DAMAGE), mistaken("no-grant", { line: 2 }), 1],
  [
    "each line that touches another's lock",
    mistaken("deletes-other", { other }),
    mistaken("deletes-other", { other, line: 2 }, PAUSE),
    2,
  ],
  ["a run that was not refused", mistaken("unexplained"), mistaken("no-grant", {}, REFUSED), 1],
])("the diagnosis prefers %s", (_, better, worse, count) => {
  for (const [first, second] of [
    [better, worse],
    [worse, better],
  ] as const) {
    const { mistakes } = diagnosisOf({ ...madeUpResults([[first]]), pairs: [second] });
    expect(mistakes.map(({ run }) => run)).toEqual([better, worse].slice(0, count));
  }
});

it.each<[LimitKind, boolean]>([
  ["lease-expired", true],
  ["server-forgot", true],
  ["server-clock", true],
  ["client-clock", true],
  ["connection-lost", true],
  ["holder-hangs", false],
  ["transaction-pooler", false],
])("%s is fenced only if tokens can help, and kept the counter right in every run", (kind, canHelp) => {
  const [overlap, stale] = [
    limited([kind], DAMAGE),
    limited([kind], { failures: [failureOf("overlap"), failureOf("stale-write")] }),
  ];
  const limitsOf = (runs: LabTrialResult[], hasTokens: boolean) =>
    diagnosisOf(madeUpResults([runs], { hasTokens })).limits;
  expect(limitsOf([overlap], true)).toEqual([{ kind, run: overlap, isFenced: canHelp }]);
  expect(limitsOf([overlap], false)).toMatchObject([{ isFenced: false }]);
  expect(limitsOf([overlap, stale], true)).toMatchObject([{ isFenced: false }]);
});

it("a limit is shown by a run without a mistake, if there is one", () => {
  const mixed = limited(["lease-expired", "server-clock"], {}, { kind: "no-grant", at: 0, client, line: 1 });
  const pure = limited(["lease-expired"]);
  expect(diagnosisOf(madeUpResults([[mixed, pure]])).limits.map(({ run }) => run)).toEqual([pure, mixed]);
});

it("a hidden holder leaves only the mistakes that clients show by themselves", () => {
  const { unchecked } = diagnosisOf(madeUpResults([], { isHolderHidden: true }));
  expect(MISTAKE_KINDS.filter((kind) => !unchecked.includes(kind)).join(" ")).toBe(
    "shared-in-process other-connection connection-closes transaction-ends half-fenced unexplained",
  );
  expect(diagnosisOf(madeUpResults([])).unchecked).toEqual([]);
});

it.each([
  [3, 7],
  [9, 9],
])("with a client that works for %i and a default of 7, the longest work is %i", (work, longest) => {
  const usual = defaultLab("etcd-fair-mended");
  const lab = {
    ...usual,
    params: { ...usual.params, work: 7 },
    clients: [{ startAt: 0 }, { startAt: 0, params: { work } }],
  };
  expect(diagnosisOf(madeUpResults([], { baselines: [madeUpRun({ lab })] })).longestWork).toBe(longest);
});
