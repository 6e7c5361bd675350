/** The labs that a search tries. One lab hides failures: its rivals may have left, or its holder may be done too soon. */
import { isEqual } from "../../../base/share.ts";
import { type Micros, MS, SECOND } from "../../../base/units.ts";
import { declarationOf, backingSystemOf, hasResource, isLock, lockNamed } from "../../../labs/catalog.ts";
import {
  clientIds,
  fencingOf,
  isEndless,
  type LabClientSpec,
  type LabConfig,
  lockOf,
  paramsOf,
  programOf,
} from "../../../labs/config.ts";
import { CONTENDERS, withParams } from "../../../labs/form.ts";
import type { RunSpec } from "../../../run/config.ts";
import { labRunConfig } from "../../../run/labs.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { SYSTEM_INFO } from "../../../systems/all/about.ts";
import type { LabSetup, SystemInfo } from "../../../systems/contract/config.ts";
import { timingOf } from "./timing.ts";
import type { SetupName } from "../lab-types.ts";

/** Enough for a failover or an election, and then for a rival to acquire the lock and read. */
const WORK_PAST_EXPIRY: Micros = 8 * SECOND;
/** Longer work only makes a run slower, unless it outlasts the lock. The long hold covers the rest. */
const WORK_MAX: Micros = 2 * SECOND;
const STAGGER: Micros = 100 * MS;

export interface LabSetupChoice {
  readonly name: SetupName;
  readonly lab: LabConfig;
}

/** The spec for another lab. It keeps the network and the disks, unless it has other servers or sites. */
export function withLab(spec: RunSpec, lab: LabConfig): RunSpec & { readonly config: { readonly lab: LabConfig } } {
  const isSame = lab.servers === spec.config.lab?.servers && isEqual(lab.setup?.topology, spec.config.topology);
  return { ...spec, config: { ...(isSame ? spec.config : labRunConfig(lab)), lab } };
}

/** The clients that use the lock, as opposed to observers, terminals and the clients of other locks. */
export function contendersOf(lab: LabConfig): ProcessId[] {
  return clientIds(lab).filter((id, i) => {
    const declared = declarationOf(programOf(lab, i));
    return declared !== undefined && declared.observes === undefined && lockOf(lab, id) === lab.lock;
  });
}

/** A run is judged when its clients have finished, which those that queue `again` never do. */
export const withOneTurn = (lab: LabConfig): LabConfig => (isEndless(lab) ? withParams(lab, { again: false }) : lab);

/** The lab with the counter as its resource, and with enough contenders. It is unchanged if it has none. */
export function searchedLab(given: LabConfig): LabConfig {
  const lab = withOneTurn(given);
  const contenders = contendersOf(lab).map((id) => clientIds(lab).indexOf(id));
  const last = lab.clients[contenders.at(-1) ?? -1];
  if (last === undefined) return lab;
  const { server: _, ...model } = last;
  const added = Array.from({ length: CONTENDERS - contenders.length }, (_, i) => ({
    ...model,
    startAt: last.startAt + (i + 1) * STAGGER,
  }));
  const counts = contenders.some((i) => hasResource(programOf(lab, i)));
  return { ...lab, ...(counts && { resource: "counter" }), clients: [...lab.clients, ...added] };
}

/** Whether the lock lives on a primary, which further servers would replicate. */
export function hasPrimary({ system }: LabConfig): boolean {
  const about: SystemInfo = SYSTEM_INFO[backingSystemOf(system)];
  return about.hasPrimary === true && lockNamed(system).independent !== true;
}

/** The number of servers that a majority can do without. */
export const minorityOf = ({ servers }: LabConfig): number => Math.floor((servers - 1) / 2);

/** The settings that differ from the servers' defaults. A pool's size matters only with a pool. */
function effectOf({ options = {}, ...rest }: LabSetup = {}): object {
  const { pool = "none", poolSize: _, ...others } = options;
  return { ...rest, ...others, pool };
}

export function isRenewing(lab: LabConfig, client: number): boolean {
  const declared = declarationOf(programOf(lab, client));
  return declared?.fields.includes("renews")
    ? paramsOf(lab, client).beatFirst !== null
    : declared?.neverRenews !== true;
}

/** Returns the same object if no work is long. A client's own work still lasts until the last client has arrived. */
function withShortWork(lab: LabConfig): LabConfig {
  const shortened = (work: Micros, client: number, max: Micros): Micros =>
    isRenewing(lab, client) || work < paramsOf(lab, client).ttl ? Math.min(work, max) : work;
  const lastStart = Math.max(...lab.clients.map(({ startAt }) => startAt));
  const clients = lab.clients.map((client, i) => {
    const { params, startAt } = client;
    const max = Math.max(WORK_MAX, lastStart - startAt + SECOND);
    return params?.work === undefined
      ? client
      : { ...client, params: { ...params, work: shortened(params.work, i, max) } };
  });
  const first = clientIds(lab).findIndex((id) => contendersOf(lab).includes(id));
  const short = { ...lab, clients, params: { ...lab.params, work: shortened(lab.params.work, first, WORK_MAX) } };
  return isEqual(short, lab) ? lab : short;
}

/** @param given a result of `searchedLab` */
export function setupsOf(given: LabConfig): LabSetupChoice[] {
  const [first = -1, second = first] = contendersOf(given).map((id) => clientIds(given).indexOf(id));
  const [holder, rival, declared] = [
    given.clients[first],
    given.clients[second],
    declarationOf(programOf(given, first)),
  ];
  if (holder === undefined || rival === undefined || declared === undefined) return [];
  const [{ ttl }, renews] = [paramsOf(given, first), isRenewing(given, first)];
  // The bounds derive from `work`, so it must stay true for a program that the search cannot make shorter or longer.
  const isFixed = given.source?.hasFixedWork === true;
  const usual = isLock(given.system) && !isFixed ? withShortWork(given) : given;

  const { medium } = timingOf(usual);
  const startingAt = (client: LabClientSpec, startAt: Micros, params: LabClientSpec["params"] = {}): LabClientSpec => ({
    ...client,
    startAt,
    params: { ...client.params, ...params },
  });
  const floor = given.source === undefined ? 0 : given.params.work;
  const work = isFixed ? floor : Math.max(floor, renews ? medium + WORK_PAST_EXPIRY : Math.round(0.8 * ttl));
  const brief = { work: Math.min(SECOND, usual.params.work) };
  // A rival that gives up at once competes only if it arrives when the lock can be had.
  const arrivals = [STAGGER, medium + SECOND, work + SECOND];
  // A server that has forgotten the lock admits such a rival only between its restart and the end of the work.
  if (given.source !== undefined && work < medium + SECOND) arrivals.push(Math.round(0.95 * work));
  const clients = [startingAt(holder, 0, { work }), ...arrivals.map((startAt) => startingAt(rival, startAt, brief))];
  const long = isLock(given.system) ? { ...usual, clients } : usual;
  // Fenced writes lose an increment only if the holder's write lands inside the work of a rival that jumps the queue.
  const last = fencingOf(given) === "writes" ? { work: work - STAGGER } : brief;
  const neighbour = startingAt(rival, STAGGER / 2, { ...brief, lock: `${given.lock}2`, writes: [] });
  const servers = (declared.fuzzServers ?? declared.lock.fuzz?.servers)?.[1] ?? given.servers;
  const others = (declared.fuzzSetups ?? []).filter((setup) => !isEqual(effectOf(setup), effectOf(given.setup)));
  const replicated = given.servers > 1 ? long : { ...long, servers };
  const canLag = hasPrimary(given) && replicated.servers > 1;
  const choices: (LabSetupChoice | false)[] = [
    { name: "given", lab: usual },
    long !== usual && { name: "long-hold", lab: long },
    servers > given.servers && { name: "replicas", lab: { ...long, servers } },
    canLag && { name: "lagging-replica", lab: replicated },
    canLag && { name: "absent-replica", lab: replicated },
    declared.lock.independent === true && minorityOf(given) > 0 && { name: "bare-majority", lab: long },
    ...others.map((setup) => ({ name: "configured", lab: { ...usual, setup: { ...given.setup, ...setup } } }) as const),
    declared.lock.usesPrefix === true && {
      name: "queue",
      lab: {
        ...usual,
        clients: [
          startingAt(holder, 0, { work }),
          startingAt(rival, STAGGER, brief),
          startingAt(rival, 2 * STAGGER, last),
        ],
      },
    },
    declared.lock.usesPrefix === true && {
      name: "second-lock",
      lab: { ...usual, clients: [startingAt(holder, 0), neighbour, startingAt(rival, STAGGER)] },
    },
  ];
  return choices.filter((choice) => choice !== false);
}
