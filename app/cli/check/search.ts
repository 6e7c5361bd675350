/** Searches a program on several threads. The result does not depend on their number, unless the search stops early. */
import { availableParallelism } from "node:os";
import { present } from "../../../engine/base/assert.ts";
import type { LabConfig } from "../../../engine/labs/config.ts";
import { joinSource, splitSource } from "../../../engine/labs/own/driver.ts";
import type { Untested } from "../../../engine/labs/own/source.ts";
import type { RunToShare } from "../../../engine/run/run-file.ts";
import { diagnosisOf } from "../../../engine/verify/search/diagnosis.ts";
import { jobsToRepeat } from "../../../engine/verify/search/lab/stalls.ts";
import type { LabTrialResult } from "../../../engine/verify/search/lab-types.ts";
import type { LockFunction } from "../../../engine/verify/search/own/draft.ts";
import type { OwnOptions } from "../../../engine/verify/search/own/lab.ts";
import { HOW_TO_ANSWER } from "../../../engine/verify/search/own/questions.ts";
import {
  failureIn,
  headlineCell,
  type PlacedCell,
  refusalOf,
  reportCardOf,
  type SearchResults,
} from "../../../engine/verify/search/report-card.ts";
import type { Installed } from "./installed.ts";
import { Thread } from "./thread.ts";
import { Stalled } from "./watchdog.ts";
import type { WorkerApi } from "./worker.ts";

/** Each thread repeats the runs without faults, so more would gain little. */
const THREADS_MAX = 6;

export interface CheckOptions extends OwnOptions {
  readonly installed?: Installed;
}

export type Example = ReturnType<WorkerApi["example"]> & { readonly cell: PlacedCell };

export interface Searched {
  readonly lab: LabConfig;
  readonly results: SearchResults;
  /** One for each violated cell. Those without a fault come first, and then those with the fewest clients. */
  readonly examples: readonly Example[];
  /** The run of the first mistake, or else the first example. */
  readonly recording: RunToShare | undefined;
}

export interface Checked {
  /** The text whose lines the results count. It includes a drafted driver. */
  readonly source: string;
  readonly searched?: Searched;
  /** Why the search did not start, or did not finish. */
  readonly problem?: Untested | undefined;
  /** A question is open, so only the search's mistakes count. */
  readonly isTentative?: boolean;
  /** Present in place of a result if the module has several functions that take a lock. Each needs its own check. */
  readonly lockFunctions?: readonly LockFunction[];
}

function refusalIn(runs: readonly LabTrialResult[]): Untested | undefined {
  const { error, line = 0 } = runs.map(refusalOf).find(Boolean) ?? {};
  return error ? { untested: error, line } : undefined;
}

type Measured = Checked & { readonly lab?: LabConfig };

async function measure(program: string | LabConfig, thread: Thread, options: OwnOptions): Promise<Measured> {
  if (typeof program !== "string") return { source: "", lab: program };
  const own = await thread.call("lab", program, options);
  if ("lab" in own) return { source: present(own.lab.source, "a source").text, lab: own.lab };
  const { module, driver = own.draft } = splitSource(program);
  const { tentative, ...problem } = own;
  const untested = problem.untested.replace(HOW_TO_ANSWER, "Correct the driver, or confirm it as it is.");
  return {
    source: joinSource({ module, driver }),
    problem: { ...problem, untested },
    ...(tentative && { lab: tentative }),
  };
}

function stalled(source: string, error: unknown): Checked {
  if (error instanceof Stalled) return { source, problem: { untested: error.message, line: 0 } };
  throw error;
}

/** Drafts a driver if the text needs one, and tries it without searching. */
export async function draft(text: string, assets: string, options: OwnOptions): Promise<Checked> {
  const thread = new Thread(assets);
  try {
    return await measure(text, thread, options);
  } catch (error) {
    return stalled(text, error);
  } finally {
    await thread.stop();
  }
}

/** @param program a user's text. The benchmark passes a built-in lab, for comparison. */
export async function check(
  program: string | LabConfig,
  assets: string,
  onProgress: (results: SearchResults, source: string) => void,
  options: CheckOptions = {},
): Promise<Checked> {
  const threads = Array.from({ length: Math.min(availableParallelism(), THREADS_MAX) }, () => new Thread(assets));
  try {
    return await search(program, threads, onProgress, options);
  } catch (error) {
    return stalled(typeof program === "string" ? program : "", error);
  } finally {
    await Promise.all(threads.map((thread) => thread.stop()));
  }
}

async function search(
  program: string | LabConfig,
  threads: readonly Thread[],
  onProgress: (results: SearchResults, source: string) => void,
  { installed = {}, ...options }: CheckOptions,
): Promise<Checked> {
  const first = present(threads[0], "a thread");
  const measured = await measure(program, first, options);
  const { source, lab } = measured;
  const ignored = await first.call("ignoredOption", source, installed);
  if (ignored !== undefined) return { source, problem: ignored };
  // The first draft for such a module always has a question, so other modules are spared a second draft.
  if (measured.problem !== undefined && typeof program === "string" && options.only === undefined) {
    const lockFunctions = await first.call("lockFunctions", program, options);
    if (lockFunctions.length > 0) return { source, problem: measured.problem, lockFunctions };
  }
  if (lab === undefined) return measured;
  const plan = present((await Promise.all(threads.map((thread) => thread.call("plan", lab))))[0], "a plan");
  const jobs: (LabTrialResult[] | undefined)[] = plan.jobs.map(() => undefined);
  let problem = refusalIn(plan.baselines);
  if (problem !== undefined) return { source, problem: measured.problem ?? problem };
  const runAll = (due: number[], mayCut: boolean): Promise<void> =>
    share(threads, due, async (thread, job) => {
      if (problem !== undefined) return;
      const runs = await thread.call("run", job, mayCut);
      jobs[job] = runs;
      problem ??= refusalIn(runs);
      onProgress({ plan, jobs, isRunning: true }, source);
    });
  const repeats = (): number[] => (problem === undefined ? jobsToRepeat({ plan, jobs }) : []);
  await runAll([...jobs.keys()], true);
  for (let due = repeats(); due.length > 0; due = repeats()) await runAll(due, false);

  const results = { plan, jobs, isRunning: false };
  const card = reportCardOf(results);
  const headline = headlineCell(card);
  const violated = card
    .filter(({ verdict }) => verdict === "violated")
    .sort((a, b) => Number(b === headline) - Number(a === headline));
  const examples: Example[] = [];
  await share(threads, [...violated.entries()], async (thread, [i, cell]) => {
    const run = present(cell.example, "a failing run");
    const failure = present(failureIn(run, cell.property), "its failure");
    examples[i] = { cell, ...(await thread.call("example", run.trial, failure)) };
  });
  const sizeOf = ({ run }: Example): number => run.trial.spec.config.lab?.clients.length ?? 0;
  examples.sort((a, b) => Number(b.cell.row === "none") - Number(a.cell.row === "none") || sizeOf(a) - sizeOf(b));
  const [mistake] = diagnosisOf(results).mistakes;
  const recording = mistake ? await first.call("recording", mistake.run.trial) : examples[0]?.run.recording;
  const searched = { lab, results, examples, recording };
  if (measured.problem === undefined) return { source, searched, problem };
  return { source, problem: measured.problem, ...(mistake && { searched, isTentative: true }) };
}

/** Gives the next task to whichever thread is free. */
async function share<Task>(
  threads: readonly Thread[],
  tasks: Task[],
  run: (thread: Thread, task: Task) => Promise<void>,
): Promise<void> {
  const serve = async (thread: Thread): Promise<void> => {
    for (let task = tasks.shift(); task !== undefined; task = tasks.shift()) await run(thread, task);
  };
  await Promise.all(threads.map(serve));
}
