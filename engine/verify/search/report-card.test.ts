import { expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../scenario/config.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { LabFault, LabPlan, LabTrialResult } from "./lab-types.ts";
import { cellOf, type SearchResults } from "./report-card.ts";

const client = "c1" as ProcessId;
const PASSED: LabTrialResult = {
  trial: { spec: { seed: 1, config: DEFAULT_CONFIG }, faults: [] },
  status: "passed",
  failures: [],
  atRisk: ["overlap"],
  troubles: [],
  work: { skipped: [], blocked: [], isForced: false, idle: 0 },
};
const FAILED: LabTrialResult = {
  ...PASSED,
  status: "failed",
  failures: [{ kind: "overlap", at: 0, client, other: null, cause: "" }],
};
const REFUSED: LabTrialResult = { ...PASSED, troubles: [{ client, ending: "threw", error: null, isRefusal: true }] };

function cellAfter(jobs: SearchResults["jobs"], isRunning = false) {
  const plan: LabPlan = {
    baselines: [PASSED],
    kinds: ["pause"],
    checked: ["overlap"],
    reached: [],
    jobs: jobs.map((_, i) => ({ program: "own", step: String(i), kind: "pause" })),
    knownBugs: [],
    hasCounter: true,
    hasTokens: false,
    progressBound: 0,
  };
  return cellOf({ plan, jobs, isRunning }, "overlap", () => true);
}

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
