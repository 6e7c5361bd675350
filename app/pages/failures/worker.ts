/** The workers of the search. They run the same bundle as the sandbox's engine, so nothing more is downloaded. */
import {
  jobsToRepeat,
  type LabFailure,
  type LabPlan,
  type LabSearchRequest,
  type LabTrial,
  type LabTrialResult,
  type LabTrialRun,
} from "../../../engine/api/fault-search.ts";
import type { Searching } from "../../../engine/worker/searching.ts";
import { connectSystems } from "../../playback/engine/connect-systems.ts";
import type { Engine } from "../../playback/engine/engine.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { loadProgram } from "../../playback/engine/program.ts";

/** A search would freeze the page if it ran on the main thread. */
export class NoWorker extends Error {}

async function startWorker(): Promise<Engine> {
  return await connectSystems(await loadProgram(), () => Promise.reject(new NoWorker()));
}

/** Workers that wait for a search. One that has searched before is about twice as fast, because its code is optimised. */
const idle = new Set<Promise<Engine>>();

/** Starts a worker of the next search ahead of time. */
export function prepareWorker(): void {
  if (idle.size > 0) return;
  const worker = startWorker();
  idle.add(worker);
  worker.catch(() => idle.delete(worker));
}

export function endIdleWorkers(): void {
  for (const worker of idle) worker.then(({ dispose }) => dispose()).catch(() => undefined);
  idle.clear();
}

function takeWorker(): Promise<Engine> {
  const [worker = startWorker()] = idle;
  idle.delete(worker);
  return worker;
}

/** Beyond this, planning the search in each worker takes longer than the further workers save. */
const WORKERS_MAX = 8;
const FIRST_JOBS = 4;
/** A worker that has been silent for this long is replaced rather than waited for. */
export const STUCK_AFTER_MS = 2_500;

/** Runs a search in one worker for each core. If `signal` aborts, the promise may never settle. */
export async function searchInPool(
  request: LabSearchRequest,
  onPlan: (plan: LabPlan) => void,
  onJob: (job: number, results: readonly LabTrialResult[]) => void,
  signal: AbortSignal,
): Promise<void> {
  let next = 0;
  let finished = 0;
  const jobs: (readonly LabTrialResult[] | undefined)[] = [];
  let onBegun = (): void => undefined;
  const hasBegun = new Promise<void>((resolve) => (onBegun = resolve));
  const work = async (starting: Promise<Engine>): Promise<void> => {
    const { coordinator, dispose } = await starting;
    const searching = coordinator as typeof coordinator & Searching;
    let heardAt = performance.now();
    // A search of one row, or of an edited program, gives way to the next, which then need not start with cold workers.
    const isReusable = (): boolean =>
      request.only !== undefined ||
      (request.spec.config.lab?.source !== undefined && performance.now() - heardAt < STUCK_AFTER_MS);
    const stop = (): void => (isReusable() ? void idle.add(starting) : dispose());
    signal.addEventListener("abort", stop);
    try {
      if (signal.aborted) return stop();
      const plan = await searching.planSearch(request);
      if (next === 0) onPlan(plan);
      const run = async (job: number, mayCut: boolean): Promise<void> => {
        const results = await searching.runJob(job, mayCut);
        heardAt = performance.now();
        jobs[job] = results;
        onJob(job, results);
      };
      const repeatCutJobs = async (): Promise<void> => {
        const due = signal.aborted ? [] : jobsToRepeat({ plan, jobs });
        await Promise.all(due.map((job) => run(job, false)));
        if (due.length > 0) await repeatCutJobs();
      };
      const takeJobs = async (): Promise<void> => {
        let isLast = false;
        for (let job = next++; job < plan.jobs.length && !signal.aborted; job = next++) {
          // A "Fix it" challenge searches a few rows, and asks whether every client finished, so its runs are not cut.
          await run(job, request.only === undefined);
          finished += 1;
          isLast = finished === plan.jobs.length;
          if (job >= FIRST_JOBS) onBegun();
        }
        onBegun();
        if (isLast) await repeatCutJobs();
      };
      // With a second job queued, the worker does not wait while the page renders.
      await Promise.all([takeJobs(), takeJobs()]);
      if (!signal.aborted) idle.add(starting);
    } catch (error) {
      idle.delete(starting);
      dispose();
      throw error;
    } finally {
      signal.removeEventListener("abort", stop);
    }
  };
  const size = Math.min(WORKERS_MAX, navigator.hardwareConcurrency || 1);
  // The first jobs usually fail. While the workers are cold, one core is left to the compiler and to that run's replay.
  const late = size > 1 && idle.size < size ? [hasBegun.then(takeWorker)] : [];
  const workers = [...Array.from({ length: size - late.length }, takeWorker), ...late];
  // Starts the worker of `repeatTrial` meanwhile. If it fails, that call will say so.
  computeOnWorker(async () => undefined).catch(() => undefined);
  await Promise.all(workers.map(work));
}

/** Repeats one run of a search to get its history, and shrinks it if it fails. The pool may be busy, or gone. */
export function repeatTrial(trial: LabTrial, failure: LabFailure | undefined): Promise<LabTrialRun> {
  return computeOnWorker((coordinator) => (coordinator as typeof coordinator & Searching).runTrial(trial, failure));
}
