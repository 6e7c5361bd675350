/** Decides from the costs whether an incident has happened, and whether its cure has helped. */
import type { Incident } from "../trace/incident.ts";
import { FAULT_FIGURES, type IncidentId } from "./incident.ts";

type Harm = "failed" | "stall" | "leaders";

/** What each incident is about. */
export const HARMS: Readonly<Record<IncidentId, Harm>> = {
  "slow-disk": "failed",
  "lost-site": "stall",
  spikes: "leaders",
  "deaf-member": "leaders",
  "rolling-restart": "failed",
  replacement: "stall",
};

function harmIn(id: IncidentId, { failed, stalledFor, leaderChanges }: Incident): number {
  return { failed, stall: stalledFor, leaders: leaderChanges.length }[HARMS[id]];
}

/** A stall counts if it has lasted until the repair. A shorter one was an election, which the majority has survived. */
export function hasHappened(id: IncidentId, cost: Incident): boolean {
  if (HARMS[id] !== "stall") return harmIn(id, cost) > 0;
  return cost.stalls.some(({ from, to }) => (to ?? Infinity) - from >= FAULT_FIGURES.lasts * 0.95);
}

export function hasHelped(id: IncidentId, without: Incident, cured: Incident): boolean {
  if (!hasHappened(id, without)) return false;
  return HARMS[id] === "stall" ? !hasHappened(id, cured) : harmIn(id, cured) < harmIn(id, without);
}
