/** Validates a lab's configuration. The home page loads `config.ts` before its first picture, but needs none of this. */
import { HOUR, MS, SECOND } from "../base/units.ts";
import { SYSTEM_INFO } from "../systems/all/about.ts";
import type { LabSetup, SystemInfo } from "../systems/contract/config.ts";
import { type BadOption, badOption } from "../systems/contract/options.ts";
import { timerOutOfRange } from "../systems/contract/timers.ts";
import { membersIn } from "../systems/contract/topology.ts";
import { backingSystemOf, declarationOf, DECLARED, SYSTEM_BY_PROGRAM } from "./catalog.ts";
import {
  DEFAULT_PARAMS,
  DESCRIBED_FIELDS,
  LAB_CLIENTS_MAX,
  LAB_SERVERS_MAX,
  LAB_WRITES_MAX,
  type LabClientSpec,
  type LabConfig,
  mergeOptions,
  optionsOf,
  programOf,
  releaseOf,
  serverOptionsOf,
} from "./config.ts";
import { formatValue, timeLimitsOf } from "./time-limits.ts";
import { OWN_CLIENTS_MAX } from "./own/source.ts";
import type { LockParams } from "./program.ts";

const SETUP_FIELDS = Object.keys({
  release: true,
  options: true,
  compat: true,
  checkpoints: true,
  durable: true,
  sequenceFrom: true,
  timers: true,
  writer: true,
  hasSpare: true,
  topology: true,
  latency: true,
  preVote: true,
} satisfies Record<keyof LabSetup, true>);
const CLIENT_FIELDS: readonly (keyof LabClientSpec)[] = ["startAt", "params", "variant", "program", "server"];
const OPTIONAL_PARAMS: readonly (keyof LockParams)[] = ["twice", "again", "knowsRoot", "trial", "options", "orders"];

const RANGES = {
  beatFirst: [0, HOUR],
  beatEvery: [10 * MS, HOUR],
  retry: [1 * MS, HOUR],
  limit: [0, HOUR],
  replicas: [0, LAB_SERVERS_MAX],
  servers: [1, LAB_SERVERS_MAX],
  rounds: [1, 1_000],
} as const satisfies Partial<Record<keyof LockParams, readonly [number, number]>>;

export interface OutOfRange {
  readonly field: string;
  readonly min: number;
  readonly max: number;
  readonly given: number;
  /** Set for durations. A count has no unit. */
  readonly unit?: "µs";
}

const COUNTS: ReadonlySet<string> = new Set(["clients", "servers", "server", "sequenceFrom", "replicas", "rounds"]);

/** A client names a program that does not exist, or that is for another backing system. */
export interface NoProgram {
  readonly field: "program";
  readonly program: string;
}

export interface NoRelease {
  readonly field: "release";
  readonly release: string;
  readonly releases: readonly string[];
}

/** Story data is not always type-checked, and a field that is ignored would change its meaning. */
export interface UnknownField {
  readonly field: "unknown";
  readonly path: string;
  readonly known: readonly string[];
}

export type LabProblem = OutOfRange | NoProgram | NoRelease | BadOption | UnknownField;

/** Validates a lab. Returns the first problem, such as a value out of range or an unknown program, or null. */
export function checkLab(lab: LabConfig): LabProblem | null {
  const { clients, servers, params, stepTime, warmUp } = lab;
  const unknownField = unknownFieldOf(lab);
  if (unknownField !== null) return unknownField;
  const unknown = clients
    .map((_, i) => programOf(lab, i))
    .find((program) => SYSTEM_BY_PROGRAM.get(program) !== backingSystemOf(lab.system));
  if (unknown !== undefined) return { field: "program", program: unknown };
  const misfit = clients
    .map((_, i) => programOf(lab, i))
    .find((program) => (declarationOf(program)?.lock.takesSource === true) !== (lab.source !== undefined));
  if (misfit !== undefined) return { field: "program", program: misfit };
  const [release, { releases }] = [releaseOf(lab), SYSTEM_INFO[backingSystemOf(lab.system)]];
  if (!releases.some((known) => known === release)) return { field: "release", release, releases };
  const badTimer = lab.setup?.timers && timerOutOfRange(lab.setup.timers);
  if (badTimer) return badTimer;
  const limits = timeLimitsOf(lab);
  const inSites = lab.setup?.topology ? membersIn(lab.setup.topology.sites) : servers;
  const ranges = { ttl: [1 * MS, limits.ttl], work: [0, limits.work], ...RANGES } as const;
  const bounds: (readonly [string, number, number, number])[] = [
    ["clients", clients.length, 1, lab.source === undefined ? LAB_CLIENTS_MAX : OWN_CLIENTS_MAX],
    ["servers", servers, 1, LAB_SERVERS_MAX],
    ["servers", servers, inSites, inSites],
    // A user's program that never waits would otherwise stop the clock.
    ["stepTime", stepTime, lab.source === undefined ? 0 : 1, SECOND],
    ["warmUp", warmUp, 0, 60 * SECOND],
    ["sequenceFrom", lab.setup?.sequenceFrom ?? 0, 0, 2_147_483_647],
    ...clients.map(({ startAt }) => ["startAt", startAt, 0, limits.startAt] as const),
    ...clients.map(({ server = 0 }) => ["server", server, 0, servers - 1] as const),
  ];
  for (const one of [params, ...clients.map((client) => client.params ?? {})])
    for (const [field, [min, max]] of Object.entries(ranges)) {
      const given = one[field as keyof typeof ranges];
      if (given !== undefined && given !== null) bounds.push([field, given, min, max]);
    }
  for (const { writes } of [params, ...clients.map((client) => client.params ?? {})]) {
    if (writes === undefined) continue;
    if (writes.length > LAB_WRITES_MAX) return { field: "writes", given: writes.length, min: 0, max: LAB_WRITES_MAX };
    for (const write of writes) bounds.push(["writes", write, 0, HOUR]);
  }
  const bad = bounds.find(([, given, min, max]) => !Number.isSafeInteger(given) || given < min || given > max);
  if (bad === undefined) return checkOptions(lab);
  const [field, given, min, max] = bad;
  return { field, min, max, given, ...(COUNTS.has(field) ? {} : { unit: "µs" }) };
}

export function assertLab(lab: LabConfig): void {
  const problem = checkLab(lab);
  if (problem !== null) throw new RangeError(labProblem(problem));
}

function unknownFieldOf(lab: LabConfig): UnknownField | null {
  const params = [...Object.keys(DEFAULT_PARAMS), ...OPTIONAL_PARAMS];
  const { raft, isDescribable }: SystemInfo = SYSTEM_INFO[backingSystemOf(lab.system)];
  const ofSetup = SETUP_FIELDS.filter(
    (field) => (field !== "timers" || raft) && (isDescribable || !DESCRIBED_FIELDS.includes(field)),
  );
  const [first = null] = [
    ...unknownIn("setup", lab.setup, ofSetup),
    ...unknownIn("params", lab.params, params),
    ...lab.clients.flatMap((client, i) => [
      ...unknownIn(`clients[${i}]`, client, CLIENT_FIELDS),
      ...unknownIn(`clients[${i}].params`, client.params, params),
    ]),
  ];
  return first;
}

function unknownIn(parent: string, given: object | undefined, known: readonly string[]): UnknownField[] {
  const names = Object.keys(given ?? {}).filter((name) => !known.includes(name));
  return names.map((name) => ({ field: "unknown", path: `${parent}.${name}`, known }));
}

/** Accepts the options of any variant of the lock, because a lab may keep one that its current clients ignore. */
function checkOptions(lab: LabConfig): BadOption | null {
  const variants = DECLARED.filter(({ lock }) => lock.id === lab.system);
  const known = { ...mergeOptions(variants), ...optionsOf(lab) };
  const ofClients = [lab, ...lab.clients].map(({ params }) => badOption(known, params?.options));
  return ofClients.find((bad) => bad !== null) ?? badOption(serverOptionsOf(lab), lab.setup?.options);
}

/** The English error message, for developers and for links that fail to open. The page has its own translations. */
export function labProblem(bad: LabProblem): string {
  if ("path" in bad) return `there is no field ${bad.path}; the fields are ${bad.known.join(", ")}`;
  if ("option" in bad)
    return bad.may === null
      ? `there is no option ${bad.option}`
      : `${bad.option} is ${bad.value}, and may be ${bad.may}`;
  if ("release" in bad) return `release is ${bad.release}, and may be ${bad.releases.join(" or ")}`;
  return "program" in bad
    ? `there is no program ${bad.program} for these servers`
    : `${bad.field} is ${formatValue(bad.given, bad.unit)}, and may be from ${formatValue(bad.min, bad.unit)} to ${formatValue(bad.max, bad.unit)}`;
}
