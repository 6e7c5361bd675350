/** The samples of a lab that only a replay needs. A live page loads `program-sample.ts`, so they are kept apart. */
import { hostRoleOf, type LabClientView, type LabView } from "../../trace/lab-view.ts";
import { CARDS_MAX, type HostSample, type ProgramSample } from "../lab-replay.ts";

export const isCrowded = (lab?: LabView): boolean => lab !== undefined && lab.clients.length > CARDS_MAX;

/** Leaves out what a crowd's tiles do not show, because each handover would change every client's sample. */
export function inCrowd(whole: ProgramSample): ProgramSample {
  const { write: _, place, lease, ...sample } = whole;
  return { ...sample, step: null, place: place && Math.min(place, 2), lease: place === 0 ? lease : null };
}

export function variablesOf({ variables }: LabClientView): Readonly<Record<string, string>> {
  return Object.fromEntries(variables.map(({ name, value }) => [name, value]));
}

export function hostsOf(lab: LabView): HostSample[] {
  const { servers, copies, sessions } = lab;
  return servers.map(({ id, role }) => ({
    id,
    role: hostRoleOf(lab, id) ?? role,
    ...(copies !== undefined && { keeps: copies[id] ?? null }),
    ...(sessions !== undefined &&
      servers.length === 1 && { sessions: isCrowded(lab) ? sessions.slice(0, 2) : sessions }),
  }));
}
