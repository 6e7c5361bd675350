/** The workers of the search. They run the same bundle as the sandbox's engine, so nothing more is downloaded. */
import { proxy } from "comlink";
import type { LabSearchRequest, LabSearchUpdate, LabTrial, LabTrialRun } from "../../../engine/lab-stories.ts";
import type { Searching } from "../../../engine/worker/searching.ts";
import { connectProgram } from "../../playback/engine/connect-program.ts";
import type { Engine } from "../../playback/engine/engine.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import { loadProgram } from "../../playback/engine/program.ts";

/** A search never yields, so it would freeze the page if it ran on the main thread. */
export class NoWorker extends Error {}

async function startWorker(): Promise<Engine> {
  return await connectProgram("systems", await loadProgram(), () => Promise.reject(new NoWorker()));
}

let spare: Promise<Engine> | null = null;

/** Starts the worker of the next search ahead of time. */
export function prepareWorker(): void {
  spare ??= startWorker();
  spare.catch(() => (spare = null));
}

/** Runs a search in a worker of its own. If `signal` aborts, the worker ends and the promise may never settle. */
export async function searchInWorker(
  request: LabSearchRequest,
  onUpdates: (updates: readonly LabSearchUpdate[]) => void,
  signal: AbortSignal,
): Promise<void> {
  const starting = spare ?? startWorker();
  spare = null;
  const { coordinator, dispose } = await starting;
  signal.addEventListener("abort", dispose);
  try {
    if (!signal.aborted) await (coordinator as typeof coordinator & Searching).searchLab(request, proxy(onUpdates));
  } finally {
    dispose();
  }
}

/** Repeats one run of a search to get its history. The search's own worker may be busy, or gone. */
export function repeatTrial(trial: LabTrial): Promise<LabTrialRun> {
  return computeOnWorker((coordinator) => (coordinator as typeof coordinator & Searching).runTrial(trial));
}
