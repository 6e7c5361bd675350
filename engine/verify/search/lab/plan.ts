/** Chooses the faults to try from what happens in a run: where they begin, and when they end. */
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import { isLock, lockNamed } from "../../../labs/catalog.ts";
import { clientIds, type LabConfig, programOf } from "../../../labs/config.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { LabView } from "../../../trace/lab-view.ts";
import type { Milestone } from "../../fault.ts";
import { conditionOf } from "./conditions.ts";
import { contendersOf, type LabSetupChoice } from "./setups.ts";
import { type LabTiming, timingOf } from "./timing.ts";
import type { InjectedLabFault, LabFault, LabFaultKind, SetupName } from "../lab-types.ts";
import { type Visit, visitKey } from "./visits.ts";
import { planRuns } from "../plan.ts";

/** A step that takes longer than this also gets faults while it waits. */
const LONG_STEP: Micros = 500 * MS;
/** A crashed leader that is back after this time has usually not been replaced. */
const QUICK_RESTART: Micros = 1 * SECOND;
/** The first holder, and a waiter that has another behind it. */
const VICTIMS = 2;

/** The kinds in the order in which they are shown, each with a weight for how often it breaks a lock. */
const WEIGHTS: Readonly<Record<LabFaultKind, number>> = {
  pause: 6,
  crash: 4,
  partition: 5,
  "lost-reply": 2,
  "delayed-request": 3,
  "leader-crash": 1,
  "clock-jump": 0,
};

export const FAULT_KINDS = Object.keys(WEIGHTS) as readonly LabFaultKind[];

/** A waiter's place in the queue must expire while the holder still works, so its faults have to begin this early. */
const QUEUED_BY: Micros = 1 * SECOND;
/** The setups that exist for certain faults only. */
const KINDS_BY_SETUP: Partial<Record<SetupName, readonly LabFaultKind[]>> = {
  queue: ["pause", "crash", "partition"],
  "lagging-replica": ["leader-crash", "partition"],
  "absent-replica": ["leader-crash"],
  "bare-majority": ["leader-crash", "clock-jump"],
};

interface Site {
  readonly visit: Visit;
  readonly after: Micros;
  /** The site exists for this kind of fault alone. */
  readonly only?: LabFaultKind;
}

type Variant = Pick<LabFault, "target" | "duration">;

export const programOfClient = (lab: LabConfig, id: ProcessId): string => programOf(lab, clientIds(lab).indexOf(id));

/** The clients that get faults: the first ones to start, and one of each program. Other setups have at most one. */
export function victimsOf({ name, lab }: LabSetupChoice): ProcessId[] {
  const startOf = (id: ProcessId): Micros => lab.clients[clientIds(lab).indexOf(id)]?.startAt ?? 0;
  const contenders = contendersOf(lab).sort((a, b) => startOf(a) - startOf(b));
  const programs = contenders.map((id) => programOfClient(lab, id));
  if (name === "queue") return contenders.slice(1, 2);
  if (name !== "given") return name === "second-lock" ? [] : contenders.slice(0, 1);
  return contenders.filter((_, i) => i < VICTIMS || programs.indexOf(programs[i] ?? "") === i);
}

/** Every fault at every site, most promising first. A fault with a duration has its longest: see `shorterThan`. */
export function faultsAt(
  setup: LabSetupChoice,
  visits: readonly Visit[],
  endedAt: Micros,
  hasQuitters = false,
): LabFault[] {
  const { name, lab } = setup;
  const [victims, timing] = [victimsOf(setup), timingOf(lab)];
  const sites = distinctVisits(visits.filter(({ client }) => victims.includes(client))).flatMap((visit): Site[] => {
    const wait = (visit.leftAt ?? endedAt) - visit.at;
    // What comes before the hold is the same as in the given lab, unless its rivals give up before a lock can expire.
    if (name === "long-hold" && !visit.believes) return hasQuitters ? [{ visit, after: 0, only: "crash" }] : [];
    if (name === "queue") return visit.believes || visit.at > QUEUED_BY + lab.warmUp ? [] : [{ visit, after: 0 }];
    const usual = [0, ...(wait > LONG_STEP ? [Math.floor(wait / 2 / MS) * MS] : [])].map((after) => ({ visit, after }));
    // A user's program may read its clock after a reply, and take another path if the reply is old.
    const hasReply = lab.source !== undefined && visit.awaitsReply && visit.leftAt !== null;
    return hasReply ? [...usual, { visit, after: wait - 1, only: "pause" }] : usual;
  });
  // A condition matters to a fault of a server while it lasts, and only once the holder has asked for the lock.
  const condition = conditionOf(name, lab);
  const isExposed = ({ visit, after }: Site): boolean =>
    condition === undefined || ((visit.believes || after > 0) && visit.at + after < lab.warmUp + condition.duration);
  const priority = (site: Site, kind: LabFaultKind) => (isExposed(site) ? priorityOf(site, kind, lab) : null);
  const isOfServers = name === "replicas" || condition !== undefined;
  return planRuns(sites, KINDS_BY_SETUP[name] ?? FAULT_KINDS, priority).flatMap(({ site: { visit, after }, kind }) => {
    const { client, step, nth, request } = visit;
    const where = { client, program: programOfClient(lab, client), step, nth, after };
    const message = isOnMessage(kind) && request !== null && { request };
    return variantsOf(kind, lab, timing)
      .filter(({ target }) => (isOfServers ? target === "leader" : name !== "configured" || kind !== "clock-jump"))
      .map((variant) => ({ kind, ...where, ...variant, ...message }));
  });
}

/**
 * The same fault, ended just after each change in a rival's state that happened during it. A fixed duration misses a
 * narrow window, such as that between a rival's read and its write. One that ends before any change is tried too.
 */
export function shorterThan({ fault, at }: InjectedLabFault, lab: LabConfig, history: LabView): LabFault[] {
  const { kind, target, client, duration } = fault;
  if (target !== "client" || duration === null || kind === "clock-jump") return [];
  const times: Readonly<
    Record<Milestone, readonly { readonly client: ProcessId | null; readonly at: Micros | null }[]>
  > = {
    acquired: history.believed.map((hold) => ({ ...hold, at: hold.from })),
    read: history.resource?.counter?.reads ?? [],
    wrote: history.resource?.writes ?? [],
    released: history.held.map((hold) => ({ ...hold, at: hold.ending === "released" ? hold.to : null })),
  };
  const wroteAt = history.resource?.writes.find((one) => one.client !== client && one.at > at)?.at ?? 0;
  const ends = Object.entries(times).flatMap(([until, changes]) => {
    const later = changes.flatMap((one) => (one.client !== client && one.at !== null && one.at > at ? one.at : []));
    // A rival that reads again just before its write leaves a second, shorter gap.
    const last = until === "read" ? later.filter((time) => time < wroteAt).slice(-1) : [];
    return [...new Set([...later.slice(0, 1), ...last])].flatMap((end) =>
      end - at < duration ? { ...fault, duration: end - at + 1, until: until as Milestone } : [],
    );
  });
  const { short, medium } = timingOf(lab);
  // Without a lock that changes hands, as in a registry, the TTL is all there is to go by.
  const fixed =
    ends.length === 0 || !isLock(lab.system)
      ? [short, medium]
      : ends.every((one) => one.duration > short)
        ? [short]
        : [];
  return [...ends, ...fixed.filter((time) => time < duration).map((time) => ({ ...fault, duration: time }))];
}

/** The same fault without an end, if it is one that can keep a client away for ever. */
export function endlessOf(fault: LabFault): LabFault | undefined {
  const { kind, target, duration } = fault;
  const canLast = target === "client" && duration !== null && (kind === "pause" || kind === "partition");
  return canLast ? { ...fault, duration: null } : undefined;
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

function priorityOf({ visit, after, only }: Site, kind: LabFaultKind, lab: LabConfig): number | null {
  if (only !== undefined && kind !== only) return null;
  // A lock that declares no use of the wall clock gets jumps only during a wait, to check that.
  if (kind === "clock-jump" && lockNamed(lab.system).readsWallClock !== true && after === 0) return null;
  if (isOnMessage(kind) && (after > 0 || visit.request === null)) return null;
  if (kind === "lost-reply" && !visit.awaitsReply) return null;
  // The network and the servers cannot tell apart the steps between two requests.
  if ((kind === "partition" || kind === "leader-crash") && after === 0 && visit.request === null) return null;
  return (visit.believes ? 20 : 0) + 2 * WEIGHTS[kind] + (visit.request === null ? 0 : 1);
}

function variantsOf(kind: LabFaultKind, lab: LabConfig, { long, jump }: LabTiming): Variant[] {
  const on = (target: LabFault["target"], ...durations: (Micros | null)[]): Variant[] =>
    [...new Set(durations)].map((duration) => ({ target, duration }));
  const isReplicated = lab.servers > 1 && lockNamed(lab.system).independent !== true;
  switch (kind) {
    case "pause":
    case "delayed-request":
      return on("client", long);
    case "partition":
      return [...on("client", long), ...(isReplicated ? on("leader", long) : [])];
    case "crash":
    case "lost-reply":
      return on("client", null);
    case "leader-crash":
      return on("leader", QUICK_RESTART, long);
    case "clock-jump":
      return [...on("client", jump, -jump), ...on("leader", jump)];
  }
}
