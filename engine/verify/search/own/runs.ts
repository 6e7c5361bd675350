/** The small runs in which a user's program is measured: a client alone, and a rival against a stopped holder. */
import { type Micros, SECOND } from "../../../base/units.ts";
import { type LabConfig } from "../../../labs/config.ts";
import { OWN_TIME_LIMITS } from "../../../labs/time-limits.ts";
import type { LabEvent } from "../../../labs/events.ts";
import { LabFold, WHOLE_HISTORY } from "../../../labs/fold/fold.ts";
import { isHolderShown, OWN_CLIENTS_MAX } from "../../../labs/own/source.ts";
import { systemOf } from "../../../labs/systems.ts";
import { labRunConfig } from "../../../run/labs.ts";
import type { SystemRegistry } from "../../../run/registry.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { TraceEvent } from "../../../bus/events.ts";
import type { LabView } from "../../../trace/lab-view.ts";
import { Simulation } from "../../simulation.ts";
import { IdleSkipper } from "../lab-idle.ts";
import { FINAL_STATES } from "../lab-types.ts";

/** Without its work, a lone client must have returned by then. */
export const LONE_RUN_MAX: Micros = 120 * SECOND;
/** A program that enters more sections than this is taken to loop for ever. */
export const ROUNDS_MAX = 20;
const EVENTS_MAX = 200_000;
const [HOLDER, RIVAL] = ["c1", "c2"] as ProcessId[];

export interface OwnRun {
  readonly events: readonly TraceEvent[];
  readonly history: LabView;
  readonly hasEnded: boolean;
  readonly failure: Extract<LabEvent, { type: "program-failed" }> | undefined;
}

class Probe {
  readonly simulation: Simulation;
  readonly #lab: LabConfig;
  readonly #idle: IdleSkipper;
  readonly #events: TraceEvent[] = [];
  /** The clients that have entered a section, once for each. */
  readonly entries: (ProcessId | null)[] = [];
  hasEnded = false;

  constructor(registry: SystemRegistry, base: LabConfig, starts: readonly Micros[]) {
    this.#lab = { ...base, clients: starts.map((startAt) => ({ startAt })) };
    this.#idle = new IdleSkipper(this.#lab);
    const listener = (traced: TraceEvent): void => {
      const { event, process } = traced;
      this.#events.push({ ...traced });
      this.#idle.add(traced);
      if (event.type === "lock-believes" && event.holds) this.entries.push(process);
      this.hasEnded ||= event.type === "program-state" && FINAL_STATES.has(event.state);
    };
    const spec = { seed: 1, config: labRunConfig(this.#lab) };
    this.simulation = new Simulation(registry, { spec, faults: [] }, { listener });
  }

  /** @param until relative to the start of the lab */
  run(until: Micros, stop: () => boolean): void {
    const { simulation } = this;
    this.#idle.runUntil(
      simulation,
      this.#lab.warmUp + until,
      () => this.hasEnded || simulation.sim.n > EVENTS_MAX || stop(),
    );
  }

  get events(): readonly TraceEvent[] {
    return this.#events;
  }

  result(): OwnRun {
    const [events, hasEnded] = [this.#events, this.hasEnded];
    const failure = events.map(({ event }) => event).find((event) => event.type === "program-failed");
    return { events, hasEnded, failure, history: historyOf(this.#lab, events) };
  }
}

export function historyOf(lab: LabConfig, events: readonly TraceEvent[]): LabView {
  const fold = new LabFold({ ...lab, clients: [{ startAt: 0 }, { startAt: 0 }] }, null, WHOLE_HISTORY);
  for (const traced of events) fold.add(traced);
  fold.settle(events.at(-1)?.at ?? 0);
  return fold.view();
}

/** The values that the programs have reported under this name, in order. */
export const valuesIn = (events: readonly TraceEvent[], name: string): string[] =>
  events.flatMap(({ event }) => (event.type === "program-knows" && event.name === name && event.value) || []);

/** The time from the start of the lab to the first critical section. It is not positive if the run has none. */
export const timeToEnter = (lab: LabConfig, { history }: OwnRun): Micros =>
  (history.believed[0]?.from ?? 0) - lab.warmUp;

/** @param client 0 or 1 */
export function runAlone(registry: SystemRegistry, lab: LabConfig, client: number): OwnRun {
  const probe = new Probe(registry, lab, client === 0 ? [0] : [OWN_TIME_LIMITS.startAt, 0]);
  probe.run(LONE_RUN_MAX + lab.params.rounds * lab.params.work, () => probe.entries.length > ROUNDS_MAX);
  // The release may still be on its way.
  if (probe.hasEnded) probe.simulation.runUntil(probe.simulation.now + SECOND);
  return probe.result();
}

/** Pauses the first client for ever as it enters its section. A rival starts at `arrival`, and runs for `patience`. */
export function runBehindHolder(registry: SystemRegistry, lab: LabConfig, arrival: Micros, patience: Micros): OwnRun {
  const probe = new Probe(registry, lab, [0, arrival]);
  const { simulation, entries } = probe;
  probe.run(LONE_RUN_MAX, () => entries.length > 0);
  simulation.injector.acceptsPermanent = true;
  simulation.injector.inject({
    trigger: { on: "time", at: simulation.now },
    action: { do: "each", target: { process: HOLDER as ProcessId }, command: { type: "pause" } },
  });
  probe.run(arrival + patience, () => entries.includes(RIVAL as ProcessId));
  return probe.result();
}

/** Clients arrive `gap` apart, and each is paused for ever as it enters. `admitted` counts them until one has to wait. */
export function runCrowd(
  registry: SystemRegistry,
  lab: LabConfig,
  gap: Micros,
): Pick<OwnRun, "events"> & { readonly admitted: number } {
  const starts = Array.from({ length: OWN_CLIENTS_MAX }, (_, i) => i * gap);
  const probe = new Probe(registry, lab, starts);
  const { simulation, entries } = probe;
  simulation.injector.acceptsPermanent = true;
  let admitted = 0;
  for (const [i, start] of starts.entries()) {
    probe.run(start + gap, () => entries.length > i);
    const process = entries[i];
    if (!process) break;
    admitted += 1;
    simulation.injector.inject({
      trigger: { on: "time", at: simulation.now },
      action: { do: "each", target: { process }, command: { type: "pause" } },
    });
  }
  if (admitted > 1) simulation.runUntil(lab.warmUp + (starts.length + 2) * gap, () => simulation.sim.n > EVENTS_MAX);
  return { events: probe.events, admitted };
}

/** The keys and expiries that a lone client sets on its way into its first section. */
export function factsBeforeEntry(
  lab: LabConfig,
  { events, history }: OwnRun,
): { readonly key?: string | undefined; readonly ttl?: Micros | undefined }[] {
  const entry = history.believed[0]?.from ?? Infinity;
  return events.filter(({ at }) => at <= entry).flatMap((one) => systemOf(lab).keyFactsIn?.(one) ?? []);
}

interface Expiry {
  readonly at: Micros;
  readonly ttl: Micros;
  readonly lease?: string | undefined;
}

/**
 * The expiries that a lone client sets on the lock's key, or on that key's lease. While the lock is not known, every
 * key counts. If no key has a lease, the program has forgotten to attach one, and so every lease counts.
 */
export function expiriesIn(lab: LabConfig, { events }: OwnRun): Expiry[] {
  const { lock, source } = lab;
  const isPrefix = source?.holder === "prefix";
  const isOfLock = (key: string): boolean =>
    !isHolderShown(source) || (isPrefix ? key.startsWith(`${lock}/`) : key === lock);
  const facts = events.flatMap(
    (one) =>
      systemOf(lab)
        .keyFactsIn?.(one)
        .map((fact) => ({ ...fact, at: one.at })) ?? [],
  );
  const attached = facts.flatMap(({ key, lease }) => (key !== undefined && isOfLock(key) ? (lease ?? []) : []));
  // A later key under the prefix only waits in the queue.
  const leases = new Set(isPrefix ? attached.slice(0, 1) : attached);
  return facts.flatMap(({ at, key, lease = "", ttl = 0 }) => {
    const isOwn = key === undefined ? leases.size === 0 || leases.has(lease) : isOfLock(key);
    return ttl > 0 && isOwn ? { at, ttl, lease } : [];
  });
}

export function shortestTtlIn(lab: LabConfig, run: OwnRun): Micros | undefined {
  const entry = run.history.believed[0]?.from ?? Infinity;
  const ttls = expiriesIn(lab, run).flatMap(({ at, ttl }) => (at <= entry ? ttl : []));
  return ttls.length === 0 ? undefined : Math.min(...ttls);
}
