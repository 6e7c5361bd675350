/** The worker API for "Find a failure". Only the site's worker bundle provides it. */
import { present } from "../base/assert.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { shrink } from "../verify/search/lab/counterexamples.ts";
import { LabSearch } from "../verify/search/lab/search.ts";
import { runTrial } from "../verify/search/lab/trial.ts";
import type {
  LabFailure,
  LabPlan,
  LabSearchRequest,
  LabTrial,
  LabTrialResult,
  LabTrialRun,
} from "../verify/search/lab-types.ts";
import { type OwnLab, ownLab } from "../verify/search/own/lab.ts";

export interface Searching {
  /** Measures a user's program, and returns its lab. */
  ownLab(text: string): Promise<OwnLab>;
  /** Each worker of a pool plans the same search, and then takes some of its jobs. */
  planSearch(request: LabSearchRequest): Promise<LabPlan>;
  runJob(job: number, mayCut?: boolean): Promise<LabTrialResult[]>;
  /** @param failure if given, the run is first shrunk as far as it still has this failure */
  runTrial(trial: LabTrial, failure?: LabFailure): Promise<LabTrialRun>;
}

export function createSearching(registry: SystemRegistry): Searching {
  let search: LabSearch | undefined;
  return {
    ownLab: async (text) => ownLab(registry, text),
    async planSearch(request) {
      search = new LabSearch(registry, request);
      return search.plan;
    },
    runJob: async (job, mayCut) => present(search, "a planned search").run(job, mayCut),
    runTrial: async (trial, failure) => runTrial(registry, failure ? shrink(registry, trial, failure) : trial),
  };
}
