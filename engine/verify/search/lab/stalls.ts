/**
 * Chooses the jobs that a search must run again in full.
 *
 * A run whose clients are stuck is the slowest to simulate, and a row of the report card needs only one as evidence.
 * The search therefore ends a run as soon as it seems stuck, and marks it as `cut`. A cut run does not prove a stall,
 * so each row's jobs are then repeated in full, in order, until a run confirms the stall or no cut run is left.
 */
import type { LabPlan, LabTrialResult } from "../lab-types.ts";

interface Jobs {
  readonly plan: LabPlan;
  /** The results of each job in `plan.jobs`, or undefined until the job has run. */
  readonly jobs: readonly (readonly LabTrialResult[] | undefined)[];
}

export const hangsInRelease = ({ troubles }: LabTrialResult): boolean =>
  troubles.some(({ isReleasing }) => isReleasing);

/** Progress fails because of the fault: the same setup makes progress without it. */
const waitsForever = ({ failures, failsAnyway }: LabTrialResult): boolean =>
  failures.some(({ kind }) => kind === "no-progress") && !failsAnyway?.includes("no-progress");

/** For each state in which a run can be cut, whether a full run confirms that clients stay in that state. */
const CONFIRMS: Readonly<Record<NonNullable<LabTrialResult["cut"]>, (run: LabTrialResult) => boolean>> = {
  waiting: waitsForever,
  releasing: hangsInRelease,
};

/** The next job of each row that has to be repeated. A search is not complete until there is none. */
export function jobsToRepeat({ plan, jobs }: Jobs): number[] {
  return plan.kinds.flatMap((row) => {
    const rowJobs = [...plan.jobs.keys()].filter((job) => plan.jobs[job]?.kind === row);
    const fullRuns = rowJobs.flatMap((job) => jobs[job] ?? []).filter(({ cut }) => cut === undefined);
    const isUnconfirmed = ({ cut }: LabTrialResult): boolean => cut !== undefined && !fullRuns.some(CONFIRMS[cut]);
    return rowJobs.find((job) => jobs[job]?.some(isUnconfirmed)) ?? [];
  });
}
