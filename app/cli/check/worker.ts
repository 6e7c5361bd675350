/** A thread of `lockstep check`. Programs run only here, so that the command can stop one that escapes its limits. */
import { parentPort, workerData } from "node:worker_threads";
import { present } from "../../../engine/base/assert.ts";
import type { LabConfig } from "../../../engine/labs/config.ts";
import { labRunConfig } from "../../../engine/run/labs.ts";
import { ALL_SYSTEMS } from "../../../engine/run/systems.ts";
import { shrink } from "../../../engine/verify/search/lab/counterexamples.ts";
import { LabExecution } from "../../../engine/verify/search/lab/execution.ts";
import { LabSearch } from "../../../engine/verify/search/lab/search.ts";
import { runTrial } from "../../../engine/verify/search/lab/trial.ts";
import type { LabFailure, LabTrial } from "../../../engine/verify/search/lab-types.ts";
import { failureIn } from "../../../engine/verify/search/report-card.ts";
import { lockFunctionsIn, ownLab, type OwnOptions } from "../../../engine/verify/search/own/lab.ts";
import { installRuntime } from "../runtime.ts";
import { ignoredOptionIn } from "./ignored-options.ts";
import { logsOf } from "./logs.ts";
import { type Deadline, turnBudget } from "./watchdog.ts";

export interface WorkerData {
  /** The folder of the runtime's files. */
  readonly assets: string;
  readonly deadline: Deadline;
}

const { assets, deadline } = workerData as WorkerData;
const ready = installRuntime(assets);

let search: LabSearch | undefined;

const API = {
  lab: (text: string, options: OwnOptions) => ownLab(ALL_SYSTEMS, text, options),
  lockFunctions: (text: string, options: OwnOptions) => lockFunctionsIn(ALL_SYSTEMS, text, options),
  ignoredOption: ignoredOptionIn,
  plan: (lab: LabConfig) =>
    (search = new LabSearch(ALL_SYSTEMS, { spec: { seed: 1, config: labRunConfig(lab) } })).plan,
  run: (job: number, mayCut: boolean) => present(search, "a plan").run(job, mayCut),
  recording: (trial: LabTrial) => runTrial(ALL_SYSTEMS, trial).recording,
  /** The smallest run that fails in the same way, and what the program logged in it. */
  example(trial: LabTrial, failure: LabFailure) {
    const small = shrink(ALL_SYSTEMS, trial, failure);
    const run = runTrial(ALL_SYSTEMS, small);
    const failed = failureIn(run, failure.kind) ?? failure;
    // In an overlap, the client that should not be there is the second.
    const culprit = failed.kind === "overlap" ? failed.other : failed.client;
    let stepOfFailure = "";
    new LabExecution(ALL_SYSTEMS, small.spec, {
      setup: small.setup,
      listener({ at, process, event }) {
        if (event.type === "program-step" && process === culprit && at <= failed.at)
          stepOfFailure = event.step ?? stepOfFailure;
      },
    }).run(small.faults);
    return { run, logs: logsOf(small), stepOfFailure };
  },
};

export type WorkerApi = typeof API;

// An exception ends the thread, and the command reports it.
parentPort?.on("message", ([name, args]: [keyof WorkerApi, never[]]) => {
  void ready.then(({ interpreter }) => {
    interpreter.onTurn = turnBudget(deadline);
    return parentPort?.postMessage((API[name] as (...all: never[]) => unknown)(...args));
  });
});
