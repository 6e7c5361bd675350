/**
 * The worker API for links, stories, branches and incidents. The first page's bundle omits it, since the first election
 * does not need it.
 */
import { costOfStaged, stageIncident } from "../incidents/stage.ts";
import type { SystemRegistry } from "../run/registry.ts";
import { compareBranches } from "../story/compare-branches.ts";
import { runFailover } from "../story/failover.ts";
import type { ExtendedApi } from "./protocol.ts";
import { createSharingApi } from "./sharing-api.ts";

export function createExtendedApi(registry: SystemRegistry): ExtendedApi {
  return {
    ...createSharingApi(registry),
    compare: async (runs, origin, until) => compareBranches(registry, runs, origin, until),
    stageIncident: async (id, spec) => stageIncident(registry, id, spec),
    costOfStaged: async (spec, run) => costOfStaged(registry, spec, run),
    runFailovers: async (timeoutMaxMs, rule, trials) =>
      trials.map((trial) => runFailover(registry, timeoutMaxMs, rule, trial)),
  };
}
