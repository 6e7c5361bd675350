/** Searches for tests, and for recording the report cards. */
import { isEqual } from "../../base/share.ts";
import type { LabConfig } from "../../labs/config.ts";
import { labRunConfig } from "../../run/labs.ts";
import { ALL_SYSTEMS } from "../../run/systems.ts";
import type { ProcessId } from "../../bus/command.ts";
import { defaultLab, RECORDED_SEED } from "./default-search.ts";
import { LabSearch } from "./lab/search.ts";
import { jobsToRepeat } from "./lab/stalls.ts";
import type {
  FailureKind,
  LabFailure,
  LabFault,
  LabFaultKind,
  LabJob,
  LabPlan,
  LabSearchRequest,
  LabTrialResult,
} from "./lab-types.ts";
import type { RecordedCard } from "./recorded-cards.ts";
import { type PlacedCell, PROPERTIES, reportCardOf, type SearchResults } from "./report-card.ts";

export const searchOf = (lab: LabConfig, options: Omit<LabSearchRequest, "spec"> = {}): LabSearch =>
  new LabSearch(ALL_SYSTEMS, { spec: { seed: RECORDED_SEED, config: labRunConfig(lab) }, ...options });

/** @param includes the jobs to run. Default: all */
export function resultsOf(search: LabSearch, includes: (job: LabJob) => boolean = () => true): SearchResults {
  const { plan } = search;
  const jobs = plan.jobs.map((job, i) => (includes(job) ? search.run(i, true) : undefined));
  for (let due = jobsToRepeat({ plan, jobs }); due.length > 0; due = jobsToRepeat({ plan, jobs }))
    for (const job of due) jobs[job] = search.run(job);
  return { plan, jobs, isRunning: false };
}

/** Runs only the probes, which find most mistakes in a small part of the time. */
export function probedResultsOf(search: LabSearch): SearchResults {
  const jobs: LabTrialResult[][] = [];
  while (jobs.length < search.probeCount) jobs.push(search.run(jobs.length));
  return { plan: search.plan, jobs, isRunning: false };
}

function verdictsOf(card: readonly PlacedCell[]): RecordedCard["verdicts"] {
  const rows = card.map(({ row }) => [row, card.flatMap((cell) => (cell.row === row ? cell.verdict : []))]);
  return Object.fromEntries(rows);
}

export function cardOf(program: string): RecordedCard {
  const results = resultsOf(searchOf(defaultLab(program)));
  const card = reportCardOf(results);
  const verdicts = verdictsOf(card);
  const unfenced = results.plan.hasTokens
    ? verdictsOf(reportCardOf(resultsOf(searchOf(defaultLab(program, "off")))))
    : verdicts;
  const throws = card.flatMap((cell) => (cell.throws === undefined ? [] : cell.row));
  const cases = card.flatMap((cell) => (cell.case === undefined ? [] : [[cell.row, cell.case]]));
  return {
    verdicts,
    ...(!isEqual(unfenced, verdicts) && { unfenced }),
    violations: violationsIn(results),
    ...(cases.length > 0 && { cases: Object.fromEntries(cases) }),
    ...(throws.length > 0 && { throws }),
  };
}

/** The violations, each as its fault, its property and the setups in which it occurs. */
export function violationsIn({ plan, jobs }: SearchResults): Record<string, string> {
  const setups = new Map<string, Set<string>>();
  for (const { trial, failures, failsAnyway = [] } of [...plan.baselines, ...jobs.flatMap((runs = []) => runs)])
    for (const { kind } of failures.filter((one) => !one.isUnavoidable && !failsAnyway.includes(one.kind))) {
      const cell = `${trial.faults[0]?.kind ?? "none"} ${kind}`;
      setups.set(cell, (setups.get(cell) ?? new Set()).add(trial.setup ?? "given"));
    }
  return Object.fromEntries(
    [...setups.keys()].sort().map((cell) => [cell, [...(setups.get(cell) ?? [])].sort().join(" ")]),
  );
}

export const failureOf = (kind: FailureKind, given: Partial<LabFailure> = {}): LabFailure => ({
  kind,
  at: 0,
  client: "c1" as ProcessId,
  other: "c2" as ProcessId,
  cause: "",
  ...given,
});

interface RunParts extends Partial<LabTrialResult>, Pick<LabTrialResult["trial"], "setup"> {
  readonly lab?: LabConfig;
  readonly faults?: readonly LabFaultKind[];
}

/** A result that is made without a simulation. By default, clients competed and nothing failed. */
export function madeUpRun({
  lab = defaultLab("etcd-fair-mended"),
  faults = [],
  setup,
  ...given
}: RunParts = {}): LabTrialResult {
  return {
    trial: {
      spec: { seed: 1, config: labRunConfig(lab) },
      setup,
      faults: faults.map((kind) => ({ kind }) as LabFault),
    },
    status: "passed",
    failures: [],
    atRisk: ["overlap"],
    troubles: [],
    work: { skipped: [], blocked: [], isForced: false, idle: 0, ttl: 0 },
    ...given,
  };
}

/** A search in which each job is a pause. */
export function madeUpResults(jobs: SearchResults["jobs"], given: Partial<LabPlan> = {}): SearchResults {
  const plan: LabPlan = {
    baselines: [madeUpRun()],
    kinds: ["pause"],
    checked: PROPERTIES,
    reached: [],
    jobs: jobs.map((_, i) => ({ program: "own", step: String(i), kind: "pause" })),
    knownBugs: [],
    hasCounter: true,
    hasTokens: false,
    progressBound: 0,
    ...given,
  };
  return { plan, jobs, isRunning: false };
}
