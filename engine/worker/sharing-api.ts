/** The calls that open, record and mask a stored run. The export command needs no others. */
import { hasSecrets, prepareRun } from "../mask/prepare.ts";
import { markMessages } from "../run/marks.ts";
import { divergesOnThisRuntime } from "../run/other-runtime.ts";
import { recordAccount } from "../run/record-account.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { rerunCommands } from "../run/rerun.ts";
import { replayOf } from "../story/excerpt.ts";
import { recordingAt, recordReplay } from "../story/record-replay.ts";
import type { ExtendedApi } from "./protocol.ts";

type SharingApi = Omit<ExtendedApi, "compare" | "runFailovers" | "stageIncident" | "costOfStaged">;

export function createSharingApi(registry: SystemRegistry): SharingApi {
  return {
    markMessages: async (spec, commands) => markMessages(registry, spec, commands),
    prepareRun: async (run) => prepareRun(registry, run),
    hasSecrets: async (run) => hasSecrets(registry, run),
    divergesOnThisRuntime: async (run) => divergesOnThisRuntime(registry, run),
    rerunCommands: async (request) => rerunCommands(registry, request),
    recordAccount: async (run, until) => recordAccount(registry, run, until),
    recordExcerpt: async (run, excerpt) => replayOf(registry, run, excerpt),
    async recordReplay(plot, userActions, onProgress) {
      // Firefox holds back the messages of a transferred port until the worker has yielded to its event loop.
      await onProgress?.(0);
      return recordReplay(registry, plot, userActions, onProgress);
    },
    recordingAt: async (plot, userActions, at) => recordingAt(registry, plot, userActions, at),
  };
}
