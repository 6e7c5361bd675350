/** Builds the runs and traces of a user's program by hand, for tests. */
import { present } from "../../../../base/assert.ts";
import { type Micros, MS } from "../../../../base/units.ts";
import { clusterOf, DEFAULT_PARAMS, type LabConfig } from "../../../../labs/config.ts";
import type { Waits } from "../../../../labs/events.ts";
import type { LabSource } from "../../../../labs/own/source.ts";
import { REGISTER_ONLY, type SystemRegistry } from "../../../../run/registry.ts";
import { WALL_AT_START } from "../../../../bus/clock.ts";
import type { ProcessId } from "../../../../bus/command.ts";
import type { TraceEvent } from "../../../../bus/events.ts";
import type { Out, Process } from "../../../../bus/process.ts";
import { simulatorConfigOf } from "../../../../systems/contract/cluster.ts";
import type { Hold, HoldEnding, LabView, ResourceWrite } from "../../../../trace/lab-view.ts";
import type { InjectedLabFault, LabFault, LabFaultKind, Mistake, MistakeKind } from "../../lab-types.ts";
import type { KeyChange, Request, Run } from "../facts.ts";
import { historyOf, type OwnRun } from "../runs.ts";

export const A = "c1" as ProcessId;
export const B = "c2" as ProcessId;
export const SERVER = "n1" as ProcessId;

interface LabParts extends Partial<Omit<LabConfig, "source" | "params">>, Partial<Pick<LabSource, "holder" | "text">> {
  readonly params?: Partial<LabConfig["params"]>;
}

/** By default, the lock is the key "lock" on one Redis server, with a TTL of 100 and work of 30 that is not renewed. */
export const labWith = ({ holder = "key", text = "", params, ...given }: LabParts = {}): LabConfig => ({
  system: "own-redis",
  variant: "own",
  source: { text, holder, runtime: {}, hasFixedWork: false, addresses: [] },
  lock: "lock",
  servers: 1,
  fenced: true,
  params: { ...DEFAULT_PARAMS, ttl: 100, work: 30, beatFirst: null, ...params },
  clients: [{ startAt: 0 }, { startAt: 0 }],
  stepTime: 100,
  warmUp: 0,
  ...given,
});

// ── finished runs ──

export interface RunParts extends Partial<Omit<Run, "history">>, Partial<Pick<LabView, "believed" | "held">> {
  readonly independent?: boolean;
  readonly overlapAt?: Micros;
  readonly writes?: readonly Pick<ResourceWrite, "client" | "at" | "token" | "fate">[];
  readonly reads?: readonly Pick<ResourceWrite, "client" | "at" | "token">[];
  /** The clients whose programs have returned. */
  readonly finished?: readonly ProcessId[];
}

export function runWith({ believed = [], held = [], finished = [], ...parts }: RunParts): Run {
  const { independent = false, overlapAt, writes, reads, ...given } = parts;
  const history = {
    believed,
    held,
    independent,
    clients: [A, B].map((id) => ({ id, state: finished.includes(id) ? "done" : "working" })),
    overlaps: overlapAt === undefined ? [] : [{ first: A, second: B, from: overlapAt }],
    resource: writes ? { writes, counter: reads && { reads } } : null,
  };
  return {
    lab: labWith(),
    history: history as unknown as LabView,
    requests: [],
    changes: [],
    sessions: [],
    secondSection: undefined,
    fallbacks: [],
    injected: [],
    stall: null,
    end: 1000,
    ...given,
  };
}

/** The time for which the servers gave the client the lock, on its first connection. */
export const hold = (client: ProcessId, from: Micros, to: Micros | null = null, ending?: HoldEnding): Hold => ({
  client,
  identity: `${client}/1`,
  token: null,
  from,
  to,
  event: 0,
  ...(ending && { ending }),
});

export const section = (client: ProcessId, from: Micros, to: Micros | null, grantedAt?: Micros): Hold => ({
  ...hold(client, from, to),
  ...(grantedAt !== undefined && { grantedAt }),
});

/** A gets the lock at 9 and enters its section at 10. */
export const turn = (leftAt: Micros | null, lostAt: Micros | null, ending?: HoldEnding) => ({
  believed: [section(A, 10, leftAt, 9)],
  held: [hold(A, 9, lostAt, ending)],
});

export const request = (client: ProcessId, at: Micros, line: number, name = "SET"): Request => ({
  client,
  at,
  line,
  name,
});

export const change = (
  what: KeyChange["what"],
  at: Micros,
  owner: ProcessId | null,
  by?: Request,
  place = "n1",
): KeyChange => ({ at, place, what, owner, by });

/** By default, the fault is injected into A. */
export const fault = (
  kind: LabFaultKind,
  at: Micros,
  until: Micros | null = null,
  given: Partial<LabFault> = {},
): InjectedLabFault => ({
  fault: { kind, client: A, target: "client", program: "own", step: "", nth: 1, after: 0, duration: null, ...given },
  at,
  until,
  targets: [],
});

/** A step of B triggers the fault. */
export const serverFault = (kind: LabFaultKind, at: Micros, until: Micros | null = null): InjectedLabFault =>
  fault(kind, at, until, { target: "leader", client: B });

export const mistake = (
  kind: MistakeKind,
  at: Micros,
  line: number,
  client = A,
  given: Partial<Mistake> = {},
): Mistake => ({ kind, at, client, line, ...given });

// ── traces ──

/** An event needs only the fields that the code under test reads. */
export const traced = (at: Micros, process: string | null, type: string, fields: object = {}): TraceEvent =>
  ({ id: 1, cause: 0, at, process, incarnation: 1, event: { type, ...fields } }) as TraceEvent;

export const step = (at: Micros, client: ProcessId, label: string | null, waits: Waits = "answer", thread = "main") =>
  traced(at, client, "program-step", { step: label, waits, thread });

export const reported = (at: Micros, client: ProcessId, name: string, value: string): TraceEvent =>
  traced(at, client, "program-knows", { name, value });

export const believes = (at: Micros, client: string, holds = true): TraceEvent =>
  traced(at, client, "lock-believes", { holds, token: null });

/** By default, the frame goes to the server on the sender's first connection. */
export function frame(at: Micros, from: string, data: object, { connection = `${from}/1`, ...given }: FrameParts = {}) {
  const { part = "data", to = SERVER, copyOf = null } = given;
  return traced(at, from, "sent", { to, copyOf, segment: { part, connection, ...(part === "data" && { data }) } });
}

interface FrameParts {
  readonly connection?: string;
  readonly part?: string;
  readonly to?: string;
  readonly copyOf?: number;
}

export function keySet(at: Micros, value: string, ttl: Micros | null = null, key = "lock", server = "n1"): TraceEvent {
  const expireAt = ttl === null ? null : Math.floor((WALL_AT_START + at + ttl) / MS);
  return traced(at, server, "redis-key", { key, kind: "string", value, expireAt });
}

export const keyGone = (at: Micros, why: "deleted" | "expired", key = "lock"): TraceEvent =>
  traced(at, SERVER, "redis-key-gone", { key, why });

export const commandRan = (at: Micros, client: ProcessId, server = "n1"): TraceEvent =>
  traced(at, server, "redis-command", { connection: `${client}/1`, args: [] });

export function loneRun(lab: LabConfig, unsorted: readonly TraceEvent[], given: Partial<OwnRun> = {}): OwnRun {
  const events = unsorted.toSorted((a, b) => a.at - b.at);
  return { events, history: historyOf(lab, events), hasEnded: true, failure: undefined, ...given };
}

/**
 * A registry without servers or programs. Its processes only emit the events of a script, each at its time.
 *
 * @param script receives the time at which each client starts
 */
export const scriptedRegistry = (script: (starts: Micros[]) => readonly TraceEvent[]): SystemRegistry => ({
  ...REGISTER_ONLY,
  sim: ({ seed, config }) => {
    const lab = present(config.lab, "a lab");
    const events = script(lab.clients.map(({ startAt }) => lab.warmUp + startAt));
    const specs = [...new Set(events.map(({ process }) => present(process, "a process")))].map((id) => ({
      id,
      kind: "client" as const,
      present: true,
      config: events.filter(({ process }) => process === id).sort((a, b) => a.at - b.at),
    }));
    return simulatorConfigOf(seed, clusterOf(lab), specs);
  },
  build: ({ config }, { out }) => scriptedProcess(config as TraceEvent[], out),
});

function scriptedProcess(events: readonly TraceEvent[], out: Out): Process {
  let pending = events;
  return {
    step(_input, { mono, awake }) {
      for (const { at, event } of pending) if (at <= mono) out.emit?.(event);
      pending = pending.filter(({ at }) => at > mono);
      const timers = pending.map(({ at }) => awake + at - mono);
      out.wake(timers[0] ?? null, timers);
    },
    flush() {},
    checkpoint: () => null,
    restore() {},
  };
}
