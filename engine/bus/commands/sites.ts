/** Site commands: a site loses its power with all its members and clients, and gets it back. */
import type { CommandRefusal } from "../command.ts";
import type { SimContext } from "../context.ts";
import { isDown, isUp, type SimProcess } from "../sim-process.ts";
import { unless, within } from "./checks.ts";
import type { Handlers } from "./entry.ts";

declare module "../command.ts" {
  interface Commands {
    /** Unlike a crash, this resets no connection, so the other side notices only the silence. Sites count from 0. */
    "lose-site": { site: number };
    /** Restarts every process of the site that is down. */
    "restore-site": { site: number };
  }
}
declare module "../events.ts" {
  interface Events {
    sites: { readonly type: "site-lost" | "site-restored"; readonly site: string };
  }
}

export const SITES = {
  "lose-site": {
    check: ({ site }, sim) => checkSite(site, sim, "site-down", (proc) => proc.spec.kind === "member" && isUp(proc)),
    execute({ site }, sim) {
      const { core, machines, traffic } = sim;
      const name = nameAt(site, sim);
      const all = processesAt(site, sim);
      for (const proc of all) traffic.connections.silence(proc);
      for (const proc of all.filter(isUp))
        core.emit(proc, { type: "crashed", lostBytes: machines.goDown(proc, "crashed"), site: name });
      core.emit(null, { type: "site-lost", site: name });
    },
    notes: { "site-lost": "harm" },
  },
  "restore-site": {
    check: ({ site }, sim) => checkSite(site, sim, "site-running", ({ state }) => isDown(state)),
    execute({ site }, sim) {
      sim.core.emit(null, { type: "site-restored", site: nameAt(site, sim) });
      for (const proc of processesAt(site, sim)) if (isDown(proc.state)) sim.machines.restart(proc);
    },
    notes: { "site-restored": "fault" },
  },
} as const satisfies Partial<Handlers>;

const nameAt = (site: number, { traffic }: SimContext): string => traffic.network.sites[site]?.name ?? "";

function processesAt(site: number, { core, traffic }: SimContext): SimProcess[] {
  const { members = [], clients = [] } = traffic.network.sites[site] ?? {};
  return [...members, ...clients].map((id) => core.processOf(id));
}

/** @param isAffected whether the command would change a process */
function checkSite(
  site: number,
  sim: SimContext,
  rule: "site-down" | "site-running",
  isAffected: (proc: SimProcess) => boolean,
): CommandRefusal | null {
  return (
    within("site", site, 0, sim.traffic.network.sites.length - 1) ??
    unless(processesAt(site, sim).some(isAffected), { rule, site: nameAt(site, sim) })
  );
}
