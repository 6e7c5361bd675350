/**
 * The worker API for links and stories. The first page's bundle omits it, since the first election does not need it.
 */
import { costOfStaged, stageIncident } from "../incidents/stage.ts";
import { hasSecrets, prepareRun } from "../mask/prepare.ts";
import { markMessages } from "../run/marks.ts";
import { divergesOnThisRuntime } from "../run/other-runtime.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { rerunCommands } from "../run/rerun.ts";
import { compareBranches } from "../story/compare-branches.ts";
import { replayOf } from "../story/excerpt.ts";
import { runFailover } from "../story/failover.ts";
import { recordingAt, recordReplay } from "../story/record-replay.ts";
import type { ExtendedApi } from "./protocol.ts";

export function createExtendedApi(registry: SystemRegistry): ExtendedApi {
  return {
    markMessages: async (spec, commands) => markMessages(registry, spec, commands),
    prepareRun: async (run) => prepareRun(registry, run),
    hasSecrets: async (run) => hasSecrets(registry, run),
    divergesOnThisRuntime: async (run) => divergesOnThisRuntime(registry, run),
    rerunCommands: async (request) => rerunCommands(registry, request),
    recordExcerpt: async (run, excerpt) => replayOf(registry, run, excerpt),
    compare: async (runs, origin, until) => compareBranches(registry, runs, origin, until),
    stageIncident: async (id, spec) => stageIncident(registry, id, spec),
    costOfStaged: async (spec, run) => costOfStaged(registry, spec, run),
    async recordReplay(plot, userActions, onProgress) {
      // Firefox holds back the messages of a transferred port until the worker has yielded to its event loop.
      await onProgress?.(0);
      return recordReplay(registry, plot, userActions, onProgress);
    },
    runFailovers: async (timeoutMaxMs, rule, trials) =>
      trials.map((trial) => runFailover(registry, timeoutMaxMs, rule, trial)),
    recordingAt: async (plot, userActions, at) => recordingAt(registry, plot, userActions, at),
  };
}
