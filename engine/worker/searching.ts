/** The worker API for "Find a failure". Only the site's worker bundle provides it. */
import type { SystemRegistry } from "../scenario/registry.ts";
import { searchLab } from "../verify/search/lab-search.ts";
import { runTrial } from "../verify/search/lab-trial.ts";
import type { LabSearchRequest, LabSearchUpdate, LabTrial, LabTrialRun } from "../verify/search/lab-types.ts";

export interface Searching {
  /** Resolves after the page has received every update. The worker answers no other call until then. */
  searchLab(request: LabSearchRequest, send: (updates: readonly LabSearchUpdate[]) => unknown): Promise<void>;
  runTrial(trial: LabTrial): Promise<LabTrialRun>;
}

/** Results are sent in batches, because the page renders once for each message. */
const BATCH_MS = 150;

export function createSearching(registry: SystemRegistry): Searching {
  return {
    async searchLab(request, send) {
      // Firefox holds back the messages of a transferred port until the worker has yielded to its event loop.
      await send([]);
      const batch: LabSearchUpdate[] = [];
      let sentAt = performance.now();
      await searchLab(registry, request, (update) => {
        batch.push(update);
        if (update.is === "result" && performance.now() - sentAt < BATCH_MS) return;
        sentAt = performance.now();
        void send(batch.splice(0));
      });
      await send(batch);
    },
    runTrial: async (trial) => runTrial(registry, trial),
  };
}
