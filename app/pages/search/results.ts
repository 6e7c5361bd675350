/** What one search has found so far. */
import type {
  FailureKind,
  LabPlan,
  LabSearchUpdate,
  LabTrialResult,
  LabTrialRun,
} from "../../../engine/lab-stories.ts";

export interface Results {
  /** `empty`: no client runs a program that could get a fault. */
  readonly status: "running" | "done" | "cancelled" | "failed" | "empty";
  readonly error?: unknown;
  readonly plan: LabPlan | null;
  readonly trials: readonly LabTrialResult[];
  readonly counterexamples: Readonly<Partial<Record<FailureKind, LabTrialRun>>>;
}

/** The searches of one lab with fencing either on or off. `pairs` exists once the user has widened the search. */
export interface Findings {
  readonly singles: Results;
  readonly pairs?: Results | undefined;
}

export const NO_RESULTS: Results = { status: "running", plan: null, trials: [], counterexamples: {} };

/** The most serious failure comes first. */
const FAILURE_KINDS: readonly FailureKind[] = ["stale-write", "overlap", "no-progress"];

export function withUpdates(results: Results, updates: readonly LabSearchUpdate[]): Results {
  let { plan } = results;
  const [trials, counterexamples] = [[...results.trials], { ...results.counterexamples }];
  for (const update of updates) {
    if (update.is === "plan") plan = update.plan;
    else if (update.is === "result") trials.push(update.result);
    else counterexamples[update.failure] = update.run;
  }
  return { ...results, plan, trials, counterexamples };
}

export function counterexampleOf({ singles, pairs }: Findings, kind: FailureKind): LabTrialRun | undefined {
  return singles.counterexamples[kind] ?? pairs?.counterexamples[kind];
}

export const failureIn = ({ failures }: LabTrialResult, kind: FailureKind) =>
  failures.find((failure) => failure.kind === kind);

export const checkedBy = (plan: LabPlan | null): readonly FailureKind[] =>
  FAILURE_KINDS.filter((kind) => plan?.checked.includes(kind));

/** Of the failures that need the fewest faults, the most serious. */
export function worstFailureOf(findings: Findings): FailureKind | undefined {
  const faultsFor = (kind: FailureKind): number => counterexampleOf(findings, kind)?.trial.faults.length ?? 0;
  const found = FAILURE_KINDS.filter((kind) => counterexampleOf(findings, kind) !== undefined);
  return found.toSorted((a, b) => faultsFor(a) - faultsFor(b))[0];
}
