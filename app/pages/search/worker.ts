/** The workers of the search. They run the same bundle as the sandbox's engine, so nothing more is downloaded. */
import type {
  LabFailure,
  LabPlan,
  LabSearchRequest,
  LabTrial,
  LabTrialResult,
  LabTrialRun,
} from "../../../engine/lab-stories.ts";
import type { Searching } from "../../../engine/worker/searching.ts";
import { connectProgram } from "../../playback/engine/connect-program.ts";
import type { Engine } from "../../playback/engine/engine.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { loadProgram } from "../../playback/engine/program.ts";

/** A search would freeze the page if it ran on the main thread. */
export class NoWorker extends Error {}

async function startWorker(): Promise<Engine> {
  return await connectProgram("systems", await loadProgram(), () => Promise.reject(new NoWorker()));
}

let spare: Promise<Engine> | null = null;

/** Starts a worker of the next search ahead of time. */
export function prepareWorker(): void {
  spare ??= startWorker();
  spare.catch(() => (spare = null));
}

/** Beyond this, planning the search in each worker takes longer than the further workers save. */
const WORKERS_MAX = 8;

/** Runs a search in one worker for each core. If `signal` aborts, the workers end and the promise may never settle. */
export async function searchInPool(
  request: LabSearchRequest,
  onPlan: (plan: LabPlan) => void,
  onJob: (job: number, results: readonly LabTrialResult[]) => void,
  signal: AbortSignal,
): Promise<void> {
  let next = 0;
  const work = async (starting: Promise<Engine>): Promise<void> => {
    const { coordinator, dispose } = await starting;
    const searching = coordinator as typeof coordinator & Searching;
    signal.addEventListener("abort", dispose);
    try {
      if (signal.aborted) return;
      const plan = await searching.planSearch(request);
      if (next === 0) onPlan(plan);
      const takeJobs = async (): Promise<void> => {
        // oxlint-disable-next-line no-await-in-loop -- a worker runs one job at a time
        for (let job = next++; job < plan.jobs.length; job = next++) onJob(job, await searching.runJob(job));
      };
      // With a second job queued, the worker does not wait while the page renders.
      await Promise.all([takeJobs(), takeJobs()]);
    } finally {
      dispose();
    }
  };
  const size = Math.min(WORKERS_MAX, navigator.hardwareConcurrency || 1);
  const workers = Array.from({ length: size }, (_, i) => (i === 0 && spare) || startWorker());
  spare = null;
  // Starts the worker of `repeatTrial` meanwhile. If it fails, that call will say so.
  computeOnWorker(async () => undefined).catch(() => undefined);
  await Promise.all(workers.map(work));
}

/** Repeats one run of a search to get its history, and shrinks it if it fails. The pool may be busy, or gone. */
export function repeatTrial(trial: LabTrial, failure: LabFailure | undefined): Promise<LabTrialRun> {
  return computeOnWorker((coordinator) => (coordinator as typeof coordinator & Searching).runTrial(trial, failure));
}
