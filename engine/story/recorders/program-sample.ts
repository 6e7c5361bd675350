/** Converts one frame of a lab's view to the samples that a replay stores. */
import type { Micros } from "../../base/units.ts";
import { goalOf, type LabSystem } from "../../labs/catalog.ts";
import { isDown } from "../../sim/sim-process.ts";
import type { LabClientView, LabView } from "../../trace/lab-view.ts";
import { CARDS_MAX, type HostSample, type ProgramSample } from "../lab-replay.ts";

export const isCrowded = (lab?: LabView): boolean => lab !== undefined && lab.clients.length > CARDS_MAX;

export function sampleOf(client: LabClientView, lab: LabView, startsAt: Micros): ProgramSample {
  const { id, liveness, state, token } = client;
  const found = lab.queue.findIndex((place) => place.client === id);
  const { expiresAt = null, span = null, order = null, watches: watched = null } = lab.queue[found] ?? {};
  const { believes, place } = claimOf(client, lab, found < 0 ? null : found);
  const watches = watched === "*" ? "all" : (lab.queue.find(({ identity }) => identity === watched)?.client ?? null);
  const sample: ProgramSample = {
    liveness,
    state,
    believes,
    token,
    step: stepOf(client),
    place,
    lease: expiresAt === null || span === null ? null : { endsAt: expiresAt - startsAt, span },
    ...(order !== null && { order }),
    ...(watches !== null && { watches }),
  };
  if (!isCrowded(lab)) return sample;
  return { ...sample, step: null, place: place && Math.min(place, 2), lease: place === 0 ? sample.lease : null };
}

/**
 * The client's belief and position. Labs without a lock map these to a registration or to the row version last read.
 */
function claimOf(client: LabClientView, { lab, row }: LabView, place: number | null) {
  const goal = goalOf(lab as LabSystem);
  if (goal === "listing") {
    const believes = client.state === "working" && client.identity !== null && !isDown(client.liveness);
    return { believes, place: place === null ? null : 0 };
  }
  if (goal !== "version") return { believes: client.believes, place };
  const believes = (stepOf(client) ?? "read") !== "read";
  const isCurrent = row?.writer === client.id || variablesOf(client)["version"] === String(row?.version);
  return { believes, place: believes && isCurrent ? 0 : null };
}

function stepOf({ threads }: LabClientView): string | null {
  return threads.find(({ name }) => name === "main")?.step ?? null;
}

export function variablesOf({ variables }: LabClientView): Readonly<Record<string, string>> {
  return Object.fromEntries(variables.map(({ name, value }) => [name, value]));
}

export function hostsOf(lab: LabView): HostSample[] {
  const { servers, independent, copies, sessions } = lab;
  return servers.map(({ id, role }) => ({
    id,
    role: independent || servers.length === 1 ? "alone" : role,
    ...(copies !== undefined && { keeps: copies[id] ?? null }),
    ...(sessions !== undefined &&
      servers.length === 1 && { sessions: isCrowded(lab) ? sessions.slice(0, 2) : sessions }),
  }));
}
