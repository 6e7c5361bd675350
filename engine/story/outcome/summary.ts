/** Summarizes a lab's run (leases, writes, outages, message counts) for the comparison pages. */
import type { Micros } from "../../base/units.ts";
import { backingSystemOf, type LabConfig } from "../../labs/config.ts";
import { clientName } from "../../labs/names.ts";
import { SYSTEM_INFO } from "../../systems/all/about.ts";
import type { LabView } from "../../trace/lab-view.ts";
import type { LabSummary } from "./outcome.ts";

export function summaryOf(lab: LabConfig, view: LabView, outages: LabSummary["outages"]): LabSummary {
  const since = (at: Micros): Micros => at - view.startsAt;
  return {
    system: SYSTEM_INFO[backingSystemOf(lab.system)].name,
    servers: lab.servers,
    setup: lab.setup ?? {},
    leases: view.held
      .flatMap(({ leases = [] }) => leases)
      .map(({ from, expiresAt, span }) => ({ from: since(from), expiresAt: expiresAt && since(expiresAt), span })),
    writes: (view.resource?.writes ?? []).map(({ at, client, taken, lostUpdate }) => ({
      at: since(at),
      who: clientName(client),
      came: lostUpdate ? "lost" : taken ? "taken" : "refused",
    })),
    outages,
    unused: view.withoutHolder,
    messages: view.messages,
    wakeUps: view.notifications,
  };
}
