/** Chooses the faults to try from the visits of a run. */
import { type Micros, MS, SECOND } from "../../base/units.ts";
import { lockNamed } from "../../labs/catalog.ts";
import { clientIds, type LabConfig, programOf } from "../../labs/config.ts";
import type { ProcessId } from "../../sim/command.ts";
import { contendersOf } from "./lab-monitor.ts";
import { type LabTiming, timingOf } from "./lab-timing.ts";
import type { LabFault, LabFaultKind } from "./lab-types.ts";
import { type Visit, visitKey } from "./lab-visits.ts";
import { planCases } from "./plan.ts";

/** A step that takes longer than this also gets faults while it waits. */
const LONG_STEP: Micros = 500 * MS;
/** A crashed leader that is back after this time has usually not been replaced. */
const QUICK_RESTART: Micros = 1 * SECOND;
const VICTIMS_MAX = 3;

/** The kinds in the order of the matrix's columns, each with a weight for how often it breaks a lock. */
const WEIGHTS: Readonly<Record<LabFaultKind, number>> = {
  pause: 6,
  crash: 4,
  partition: 5,
  "lost-reply": 2,
  "delayed-request": 3,
  "leader-crash": 1,
  "clock-jump": 0,
};

interface Site {
  readonly visit: Visit;
  readonly after: Micros;
}

type Variant = Pick<LabFault, "target" | "duration">;

export function kindsOf({ system }: LabConfig): LabFaultKind[] {
  const kinds = Object.keys(WEIGHTS) as LabFaultKind[];
  return kinds.filter((kind) => kind !== "clock-jump" || lockNamed(system).readsWallClock === true);
}

export function programOfClient(lab: LabConfig, client: ProcessId): string {
  return programOf(lab, clientIds(lab).indexOf(client));
}

/** The first clients to arrive, which stand for a holder, a waiter and one behind it, and a client of each program. */
export function victimsOf(lab: LabConfig): ProcessId[] {
  const startOf = (id: ProcessId): Micros => lab.clients[clientIds(lab).indexOf(id)]?.startAt ?? 0;
  const contenders = contendersOf(lab).sort((a, b) => startOf(a) - startOf(b));
  const programs = contenders.map((id) => programOfClient(lab, id));
  return contenders.filter((_, i) => i < VICTIMS_MAX || programs.indexOf(programs[i] ?? "") === i);
}

/** Every fault at every site, most promising first. */
export function faultsAt(lab: LabConfig, visits: readonly Visit[], endedAt: Micros): LabFault[] {
  const victims = victimsOf(lab);
  const timing = timingOf(lab);
  const sites = distinctVisits(visits.filter(({ client }) => victims.includes(client))).flatMap((visit): Site[] => {
    const wait = (visit.leftAt ?? endedAt) - visit.at;
    return [0, ...(wait > LONG_STEP ? [Math.floor(wait / 2 / MS) * MS] : [])].map((after) => ({ visit, after }));
  });
  return planCases(sites, kindsOf(lab), priorityOf).flatMap(({ site: { visit, after }, kind }) => {
    const { client, step, nth, request } = visit;
    const where = { client, program: programOfClient(lab, client), step, nth, after };
    const message = isOnMessage(kind) && request !== null && { request };
    return variantsOf(kind, lab, timing).map((variant) => ({ kind, ...where, ...variant, ...message }));
  });
}

/** A loop repeats a step many times. Its first and last visits stand for the rest, with and without the lock. */
function distinctVisits(visits: readonly Visit[]): Visit[] {
  const [first, last] = [new Map<string, Visit>(), new Map<string, Visit>()];
  for (const visit of visits) {
    const key = `${visitKey(visit.client, visit.step)} ${visit.believes}`;
    if (!first.has(key)) first.set(key, visit);
    last.set(key, visit);
  }
  const kept = new Set([...first.values(), ...last.values()]);
  return visits.filter((visit) => kept.has(visit));
}

function isOnMessage(kind: LabFaultKind): boolean {
  return kind === "lost-reply" || kind === "delayed-request";
}

function priorityOf({ visit, after }: Site, kind: LabFaultKind): number | null {
  if (isOnMessage(kind) && (after > 0 || visit.request === null)) return null;
  if (kind === "lost-reply" && !visit.awaitsReply) return null;
  return (visit.believes ? 20 : 0) + 2 * WEIGHTS[kind] + (visit.request === null ? 0 : 1);
}

function variantsOf(kind: LabFaultKind, lab: LabConfig, { short, medium, long, jump }: LabTiming): Variant[] {
  const on = (target: LabFault["target"], ...durations: (Micros | null)[]): Variant[] =>
    [...new Set(durations)].map((duration) => ({ target, duration }));
  const isReplicated = lab.servers > 1 && lockNamed(lab.system).independent !== true;
  switch (kind) {
    case "pause":
    case "delayed-request":
      return on("client", short, medium, long);
    case "partition":
      return [...on("client", medium, long), ...(isReplicated ? on("leader", long) : [])];
    case "crash":
    case "lost-reply":
      return on("client", null);
    case "leader-crash":
      return on("leader", QUICK_RESTART, long);
    case "clock-jump":
      return [...on("client", jump, -jump), ...on("leader", jump)];
  }
}
