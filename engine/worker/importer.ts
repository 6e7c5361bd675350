/** What links and stories need of an engine. The first page's program goes without: it is not needed before the first leader. */
import { maskedRun } from "../gateway/masked-run.ts";
import type { Kit } from "../scenario/registry.ts";
import { markMessages } from "../scenario/marks.ts";
import { retell } from "../scenario/retell.ts";
import { filmOf } from "../story/excerpt.ts";
import { forkOf } from "../story/fork.ts";
import { momentOf, shoot } from "../story/record-replay.ts";
import type { Reteller } from "./protocol.ts";

export function createReteller(kit: Kit): Reteller {
  return {
    markMessages: async (spec, commands) => markMessages(kit, spec, commands),
    mask: async (run) => maskedRun(kit, run),
    retell: async (tale) => retell(kit, tale),
    filmOf: async (run, excerpt) => filmOf(kit, run, excerpt),
    forkOf: async (runs, origin, until) => forkOf(kit, runs, origin, until),
    shoot: async (plot, own) => shoot(kit, plot, own),
    momentOf: async (plot, own, at) => momentOf(kit, plot, own, at),
  };
}
