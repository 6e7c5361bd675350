/**
 * The diagnosis of a user's program: its own mistakes, apart from the limits of every lock of its kind. The editor, the
 * card and `lockstep check` all show this one.
 */
import type { Micros } from "../../base/units.ts";
import { jobsToRepeat } from "./lab/stalls.ts";
import type { LabFailure, LabTrialResult, LimitKind, Mistake, MistakeKind } from "./lab-types.ts";
import { refusalOf, type SearchResults } from "./report-card.ts";

/** Whether each kind can be found only if the servers show who holds the lock. */
const NEEDS_HOLDER: Readonly<Record<MistakeKind, boolean>> = {
  "overwrites-other": true,
  "no-grant": true,
  "shared-in-process": false,
  "releases-early": true,
  "other-connection": false,
  "connection-closes": false,
  "transaction-ends": false,
  "deletes-other": true,
  "renews-other": true,
  "work-outlasts": true,
  "slow-renewal": true,
  "never-expires": true,
  "renews-forever": true,
  "never-released": true,
  "half-fenced": false,
  unexplained: false,
};

export const MISTAKE_KINDS = Object.keys(NEEDS_HOLDER) as readonly MistakeKind[];
const LIMIT_KINDS: readonly LimitKind[] = [
  "lease-expired",
  "server-forgot",
  "server-clock",
  "client-clock",
  "connection-lost",
  "holder-hangs",
  "transaction-pooler",
];
/** These keep clients waiting, which no fencing token helps. */
const BLOCKING: readonly LimitKind[] = ["holder-hangs", "transaction-pooler"];

export interface FoundMistake extends Mistake {
  /** The simplest run that shows it. */
  readonly run: LabTrialResult;
  /** The first failure that follows it in that run. */
  readonly damage: LabFailure | undefined;
}

export interface FoundLimit {
  readonly kind: LimitKind;
  readonly run: LabTrialResult;
  /** The program's fencing tokens kept the counter right in every run that met this limit. */
  readonly isFenced: boolean;
}

export interface Diagnosis {
  /** Those that need no fault come first, and an unexplained failure last. */
  readonly mistakes: readonly FoundMistake[];
  readonly limits: readonly FoundLimit[];
  /** The kinds that could not be looked for. */
  readonly unchecked: readonly MistakeKind[];
  readonly longestWork: Micros;
  /** Every job has run, no client was refused, and clients competed. Only then does "no mistake" mean anything. */
  readonly isComplete: boolean;
}

export function mistakeIn(run: LabTrialResult): FoundMistake | undefined {
  const mistake = run.diagnosis?.mistake;
  if (!mistake) return undefined;
  return { ...mistake, run, damage: run.failures.find(({ at, isUnavoidable }) => at >= mistake.at && !isUnavoidable) };
}

export function diagnosisOf({ plan, jobs, pairs = [] }: SearchResults): Diagnosis {
  const made = [...plan.baselines, ...jobs.flatMap((some = []) => some)];
  const runs = [...made, ...pairs].filter((run) => refusalOf(run) === undefined);
  const labs = plan.baselines.flatMap(({ trial }) => trial.spec.config.lab ?? []);
  return {
    mistakes: distinct(runs.flatMap((run) => mistakeIn(run) ?? [])),
    limits: LIMIT_KINDS.flatMap((kind) => limitIn(runs, kind, plan.hasTokens && !BLOCKING.includes(kind))),
    unchecked: MISTAKE_KINDS.filter((kind) => plan.isHolderHidden === true && NEEDS_HOLDER[kind]),
    longestWork: Math.max(
      0,
      ...labs.flatMap(({ clients, params }) => clients.map((one) => one.params?.work ?? params.work)),
    ),
    isComplete:
      plan.jobs.every((_, job) => jobs[job] !== undefined) &&
      jobsToRepeat({ plan, jobs }).length === 0 &&
      !made.some(refusalOf) &&
      made.some(({ atRisk }) => atRisk.includes("overlap")),
  };
}

/** In order of importance. A probe is a small run that was arranged for the mistake, and so explains it best. */
const COSTS: readonly ((mistake: FoundMistake) => number)[] = [
  ({ kind }) => Number(kind === "unexplained"),
  // If the same line also deletes the lock of another process, new owner values alone would not fix it.
  ({ cause }) => Number(cause === "same-owner" || cause === "shared-token"),
  ({ run }) => run.trial.faults.length,
  ({ kind }) => MISTAKE_KINDS.indexOf(kind),
  ({ run }) => Number(run.trial.setup !== "probe"),
  ({ line }) => Number(line === 0),
  ({ damage }) => Number(damage === undefined),
];

/** Two lines can each touch another's lock. For the other kinds, the line is only the nearest request. */
function distinct(all: readonly FoundMistake[]): FoundMistake[] {
  const best = new Map<string, FoundMistake>();
  for (const mistake of all.toSorted((a, b) => COSTS.map((cost) => cost(a) - cost(b)).find(Boolean) ?? 0)) {
    const key = mistake.other === undefined ? mistake.kind : `${mistake.kind} ${mistake.line}`;
    if (!best.has(key)) best.set(key, mistake);
  }
  return [...best.values()];
}

function limitIn(runs: readonly LabTrialResult[], kind: LimitKind, hasTokens: boolean): FoundLimit[] {
  const met = runs.filter(({ diagnosis }) => diagnosis?.limits.includes(kind));
  const run = met.find(({ diagnosis }) => diagnosis?.mistake === null) ?? met[0];
  const isFenced = hasTokens && met.every(({ failures }) => failures.every((one) => one.kind !== "stale-write"));
  return run === undefined ? [] : [{ kind, run, isFenced }];
}
