/**
 * Skips idle time in the runs of a user's lock with a long TTL, because a week of heartbeats and polls cannot be
 * simulated. Once a run has settled, a `skip` command suspends every process until just before the next expiry, timer
 * of a client or end of a fault. Only the short timers of a loop, such as a poll or a fast renewal, fire late.
 */
import { type Micros, MS, SECOND, WEEK } from "../../base/units.ts";
import { clientIds, type LabConfig, paramsOf } from "../../labs/config.ts";
import { WALL_AT_START } from "../../bus/clock.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { TraceEvent } from "../../bus/events.ts";
import type { Simulation } from "../simulation.ts";

/** A TTL or work up to this long is simulated in full, so a rival can run out of retries during such work. */
const UNSKIPPED_MAX: Micros = 60 * SECOND;
/** The time that clients get to react to a change. */
const SETTLE: Micros = 2 * SECOND;
/** This is enough for a failover, and for a client library to stop retrying. */
const SETTLE_SERVERS: Micros = 12 * SECOND;
/** A skip ends this much early, so that the timers that it delayed have had their effect. */
const LEAD: Micros = 500 * MS;
/** A client that has set new timers this often since the last change is taken to be in a loop. */
const REPEATS: number = 3;
/** Redis counts these timeouts on the clock that a skip stops. */
const BLOCKING: RegExp = /^\d+ B[LRZ]\w*(?:POP|MOVE)/;

interface Client {
  /** Each deadline, and whether its timer may fire late. */
  timers: Map<Micros, boolean>;
  repeats: number;
  /** It is null outside a critical section. */
  enteredAt: Micros | null;
  isAsleep: boolean;
  readonly blockedThreads: Set<string>;
  readonly work: Micros;
}

export interface IdleState {
  checkAt: Micros;
  settlesAt: Micros;
  skipsUntil: Micros;
  readonly clients: Map<ProcessId, Client>;
  /** The expiries of Redis keys, on their server's wall clock, and of etcd leases. */
  readonly expiries: Map<string, { readonly at: Micros; readonly clock?: ProcessId }>;
  readonly leasesWithKeys: Set<string>;
  readonly jumps: Map<ProcessId | undefined, Micros>;
}

function copyOf(state: IdleState): IdleState {
  return {
    ...state,
    clients: new Map(
      Array.from(state.clients, ([id, one]) => [id, { ...one, blockedThreads: new Set(one.blockedThreads) }]),
    ),
    expiries: new Map(state.expiries),
    leasesWithKeys: new Set(state.leasesWithKeys),
    jumps: new Map(state.jumps),
  };
}

function initialState(lab: LabConfig): IdleState {
  const clientAt = (i: number): Client => {
    const { work } = paramsOf(lab, i);
    return { timers: new Map(), repeats: 0, enteredAt: null, isAsleep: false, blockedThreads: new Set(), work };
  };
  return {
    checkAt: lab.warmUp,
    settlesAt: lab.warmUp,
    skipsUntil: 0,
    clients: new Map(clientIds(lab).map((id, i) => [id, clientAt(i)])),
    expiries: new Map(),
    leasesWithKeys: new Set(),
    jumps: new Map(),
  };
}

export class IdleSkipper {
  readonly #lab: LabConfig;
  readonly #isOn: boolean;
  readonly #state: IdleState;

  constructor(lab: LabConfig, from?: IdleState) {
    this.#lab = lab;
    this.#isOn = lab.source !== undefined && lab.params.ttl > UNSKIPPED_MAX;
    this.#state = from === undefined ? initialState(lab) : copyOf(from);
  }

  checkpoint(): IdleState {
    return copyOf(this.#state);
  }

  add({ at, process, event }: TraceEvent): void {
    if (!this.#isOn) return;
    const { clients, expiries, leasesWithKeys, jumps } = this.#state;
    if (event.type === "command" && event.command.type !== "skip") {
      const isMild = ["pause", "resume", "hold", "release", "clock"].includes(event.command.type);
      this.#onChange(at, isMild ? SETTLE : SETTLE_SERVERS);
    }
    if (process === null) return;
    const client = clients.get(process);
    if (event.type === "program-state") this.#onChange(at, SETTLE);
    else if (event.type === "lock-believes" && client) {
      client.enteredAt = event.holds ? at : null;
      // No server reports an expiry that is kept in a value, so it is presumed on the holder's clock.
      if (event.holds && this.#lab.source?.holder === "unknown")
        expiries.set(process, { at: at + this.#lab.params.ttl, clock: process });
    } else if (event.type === "program-step" && client) {
      if (event.thread === "main") client.isAsleep = event.waits === "time";
      if (BLOCKING.test(event.step ?? "")) client.blockedThreads.add(event.thread);
      else client.blockedThreads.delete(event.thread);
    } else if (event.type === "clock") jumps.set(process, (jumps.get(process) ?? 0) + event.jumpUs);
    else if (event.type === "redis-key" && event.expireAt !== null)
      expiries.set(`${process} ${event.key}`, { at: event.expireAt * MS - WALL_AT_START, clock: process });
    else if (event.type === "redis-key-gone" && event.why === "deleted") expiries.delete(`${process} ${event.key}`);
    else if (event.type === "etcd-lease-counted") expiries.set(event.lease, { at: at + event.expiresIn });
    else if (event.type === "etcd-applied") for (const { kv } of event.changes) leasesWithKeys.add(kv.lease);
  }

  /**
   * Runs as `Simulation.runUntil` does, and on to the end of a skip that passes `end`, which is a whole second.
   *
   * @param limit the time that no skip may pass
   */
  runUntil(simulation: Simulation, end: Micros, stop?: () => boolean, limit: () => Micros = () => end): void {
    if (!this.#isOn) return void simulation.runUntil(end, stop);
    // The caller may inject a fault where it stops, so the check of that round is left to the next call.
    const afterRound = (): boolean => {
      if (stop?.() === true) return true;
      this.#check(simulation, limit);
      return false;
    };
    this.#check(simulation, limit);
    if (simulation.runUntil(end, afterRound) && this.#state.skipsUntil > end)
      simulation.runUntil(this.#state.skipsUntil, stop);
  }

  #onChange(now: Micros, settle: Micros): void {
    const state = this.#state;
    state.settlesAt = Math.max(state.settlesAt, now + settle);
    for (const client of state.clients.values()) {
      client.repeats = 0;
      client.timers = new Map(Array.from(client.timers.keys(), (at) => [at, false]));
    }
  }

  #check(simulation: Simulation, limit: () => Micros): void {
    const state = this.#state;
    const { sim, now, injector } = simulation;
    // A skip in the middle of a request would make it miss its deadline.
    if (now < state.checkAt || !sim.isQuiet) return;
    const running = [...state.clients].filter(([id]) => sim.stateOf(id) === "running");
    if (running.some(([id]) => sim.timersOf(id).some((at) => at <= now + this.#lab.stepTime))) return;
    const expiry = this.#nextExpiry(now);
    const wakes = running.map(([id, client]) => this.#nextWake(client, sim.timersOf(id), now));
    const next = Math.min(expiry, ...wakes, injector.nextAt, limit(), now + WEEK);
    const until = Math.floor((next - LEAD) / SECOND) * SECOND;
    if (now >= state.settlesAt && until > now + SECOND) {
      simulation.command({ type: "skip", span: until - now });
      state.skipsUntil = until;
    }
    state.checkAt = Math.max(now, state.skipsUntil) + LEAD;
  }

  #nextExpiry(now: Micros): Micros {
    const { expiries, leasesWithKeys, jumps } = this.#state;
    let next: Micros = Infinity;
    for (const [name, { at, clock }] of expiries) {
      const due = at - (jumps.get(clock) ?? 0);
      if (due <= now) expiries.delete(name);
      // A client that polls may leave an unused lease behind at each attempt.
      if (clock === undefined && !leasesWithKeys.has(name)) continue;
      if (due <= now) this.#onChange(now, SETTLE);
      next = Math.min(next, due);
    }
    return next;
  }

  /** Notes the client's new timers, and returns the time by which it must run again. */
  #nextWake(client: Client, deadlines: readonly Micros[], now: Micros): Micros {
    const { ttl } = this.#lab.params;
    const { timers: known, enteredAt } = client;
    if (deadlines.some((at) => !known.has(at))) client.repeats += 1;
    const isOfLoop = (at: Micros): boolean => known.get(at) ?? (client.repeats >= REPEATS && at - now < ttl / 8);
    client.timers = new Map(deadlines.map((at) => [at, isOfLoop(at)]));
    const workEndsAt = enteredAt === null ? null : enteredAt + client.work;
    const worksBriefly = workEndsAt !== null && now < workEndsAt && client.work <= UNSKIPPED_MAX;
    if (worksBriefly || client.blockedThreads.size > 0) return now;
    // A renewal must still come several times in a TTL, and work that consists of short sleeps must not grow.
    const latest = Math.min(now + ttl / 3, (client.isAsleep ? workEndsAt : null) ?? Infinity);
    return Math.min(...deadlines.map((at) => (isOfLoop(at) ? Math.max(at, latest) : at)));
  }
}
