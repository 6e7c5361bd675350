/**
 * The worker API for links and stories. The first page's bundle omits it, since the first election does not need it.
 */
import { maskedRun } from "../gateway/masked-run.ts";
import { markMessages } from "../scenario/marks.ts";
import type { SystemRegistry } from "../scenario/registry.ts";
import { retell } from "../scenario/retell.ts";
import { compareBranches } from "../story/compare-branches.ts";
import { replayOf } from "../story/excerpt.ts";
import { momentOf, recordReplay } from "../story/record-replay.ts";
import type { Importer } from "./protocol.ts";

export function createImporter(registry: SystemRegistry): Importer {
  return {
    markMessages: async (spec, commands) => markMessages(registry, spec, commands),
    mask: async (run) => maskedRun(registry, run),
    retell: async (request) => retell(registry, request),
    replayOf: async (run, excerpt) => replayOf(registry, run, excerpt),
    forkOf: async (runs, origin, until) => compareBranches(registry, runs, origin, until),
    recordReplay: async (plot, own) => recordReplay(registry, plot, own),
    momentOf: async (plot, own, at) => momentOf(registry, plot, own, at),
  };
}
