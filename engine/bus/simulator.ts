/**
 * The discrete-event simulator: virtual time and an event queue ordered by (at, seq).
 *
 * It advances in rounds. A round takes all events already queued for the next instant, gives each process its batch of
 * inputs, and applies the effects in the order in which the processes first appeared. Events that those effects queue
 * for the same instant form the next round. Processes run in this thread (`runRoundInline`) or on an `AsyncHost`
 * (`runRound`). The order of effects, and so the run, is the same either way.
 */
import { assert, unreachable } from "../base/assert.ts";
import { removeAll } from "../base/lists.ts";
import { type Rng, rngFor, rngFromState } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import { ProcessClock, WALL_AT_START } from "./clock.ts";
import type { Command, CommandRefusal, DiskQuality, MessageId, ProcessId, RaftSettings } from "./command.ts";
import { handlerOf } from "./commands/handlers.ts";
import type { SimContext } from "./context.ts";
import { SimCore, type TraceListener } from "./core.ts";
import { Disk, type DiskState } from "./disk.ts";
import type { SimulatorEvent } from "./events.ts";
import { type AsyncHost, describeError, type SyncHost } from "./host.ts";
import type { Founding } from "./launch.ts";
import { Launcher } from "./launcher.ts";
import { Machines, type Stopper, wakeIsDue } from "./machines.ts";
import { type LinkCondition, Network, type NetworkConfig } from "./network.ts";
import { outOf } from "./out.ts";
import { applyEffect, type ForwardedCommand, type Out, type ProcessInput, type ProcessSpec } from "./process.ts";
import {
  isUp,
  type LifecycleState,
  NEVER,
  type Pending,
  type PendingState,
  type SavedProcess,
  savePending,
  saveProcess,
  type SimProcess,
} from "./sim-process.ts";
import { TimerCauses } from "./timers.ts";
import { type MessageState, Traffic, type TrafficState } from "./traffic.ts";

export type { TraceListener, Stopper };

export interface SimulatorConfig extends NetworkConfig {
  readonly processes: readonly ProcessSpec[];
  readonly disk: DiskQuality;
  readonly settings: RaftSettings;
}

/** A snapshot of the simulator between rounds. The processes' own states come from their host. */
export interface SimulatorSnapshot extends TrafficState {
  readonly now: Micros;
  readonly n: number;
  readonly seq: number;
  readonly traced: number;
  readonly queue: readonly PendingState[];
  readonly processes: readonly SavedProcess[];
  readonly settings: RaftSettings;
  readonly founding: Founding | null;
}

const WAKE: ProcessInput = { type: "wake" };

export class Simulator {
  readonly config: SimulatorConfig;
  readonly #core: SimCore;
  readonly #traffic: Traffic;
  readonly #machines: Machines;
  readonly #context: SimContext;
  readonly #launcher: Launcher;
  #n = 0;
  readonly #round: SimProcess[] = [];
  readonly #started: SimProcess[] = [];

  /** With `state`, resumes from that snapshot. The caller must restore the running processes on their host. */
  constructor(config: SimulatorConfig, listener: TraceListener | null, state: SimulatorSnapshot | null = null) {
    const members = config.processes.filter(({ kind }) => kind === "member").map(({ id }) => id);
    const network = new Network(config, members, state?.network ?? null);
    const core = new SimCore(config.settings, listener);
    this.config = config;
    this.#core = core;
    this.#traffic = new Traffic(core, network, (proc, input, event) => this.#onArrival(proc, input, event));
    this.#machines = new Machines(core, this.#traffic.connections);
    this.#context = { core, traffic: this.#traffic, machines: this.#machines };
    this.#launcher = new Launcher(this.#context);
    const saved = new Map(state?.processes.map((proc) => [proc.id, proc]));
    for (const spec of config.processes)
      core.processes.set(spec.id, this.#makeProcess(spec, saved.get(spec.id) ?? null));
    if (state !== null) this.#restore(state);
    else for (const proc of core.processes.values()) if (proc.spec.present) this.#machines.boot(proc);
  }

  /** Virtual time. */
  get now(): Micros {
    return this.#core.now;
  }
  /** Number of events processed so far. It identifies a point between two rounds. */
  get n(): number {
    return this.#n;
  }

  /** The id of the last message sent. */
  get messages(): MessageId {
    return this.#traffic.messages;
  }

  /** The time of the next event, or NEVER if there is none. */
  get nextAt(): Micros {
    for (let next = this.#core.queue.peek(); next !== undefined; next = this.#core.queue.peek()) {
      if (next.live && (next.kind !== "wake" || wakeIsDue(next))) return next.at;
      this.#core.queue.pop();
      if (next.live) this.#machines.postponeWake(next);
    }
    return NEVER;
  }

  /** Whether only timers are pending: no message is on its way, and no fsync is running. */
  get isQuiet(): boolean {
    return this.#core.queue.data.every(({ live, kind }) => !live || kind === "wake");
  }

  /** The deadlines that the process last listed, on its monotonic clock. They are kept only in a traced run. */
  timersOf(id: ProcessId): Micros[] {
    const { others } = this.#core.processOf(id).timers.state();
    return others.map(({ endsAt }) => endsAt);
  }

  get settings(): RaftSettings {
    return this.#core.settings;
  }

  /** Advances the clock over an interval that has no events. */
  idleUntil(to: Micros): void {
    assert(to >= this.#core.now && to <= this.nextAt, "the clock cannot go back or skip an event");
    this.#core.now = to;
  }

  /** The processes that are running or paused. */
  living(): ProcessSpec[] {
    return [...this.#core.processes.values()].filter(isUp).map((proc) => proc.spec);
  }
  outOf(id: ProcessId): Out {
    return this.#core.processOf(id).out;
  }

  stateOf(id: ProcessId): LifecycleState | null {
    return this.#core.processes.get(id)?.state ?? null;
  }

  messageState(id: MessageId): MessageState {
    return this.#traffic.messageState(id);
  }

  /** The state of every disk, for display. */
  disks(): readonly { readonly id: ProcessId; readonly disk: DiskState }[] {
    return Array.from(this.#core.processes.values(), ({ id, disk }) => ({ id, disk: disk.state() }));
  }

  /** Executes a command, or returns why it was rejected and changes nothing. */
  command(command: Command, host: Stopper): CommandRefusal | null {
    const handler = handlerOf(command);
    const refusal = handler.check(command, this.#context);
    if (refusal !== null) return refusal;
    this.#core.cause = this.#core.emitWithCause(null, 0, { type: "command", command });
    handler.execute(command, this.#context);
    this.#core.cause = 0;
    this.#machines.stopEnded(host);
    return null;
  }

  links(): Iterable<LinkCondition> {
    return this.#traffic.network.all();
  }

  state(): SimulatorSnapshot {
    const { now, seq, traced, settings, queue, processes } = this.#core;
    return {
      now,
      n: this.#n,
      seq,
      traced,
      settings,
      queue: queue.data.filter((event) => event.live).map(savePending),
      processes: [...processes.values()].map(saveProcess),
      founding: this.#launcher.founding,
      ...this.#traffic.state(),
    };
  }

  #restore(state: SimulatorSnapshot): void {
    const core = this.#core;
    const load = (event: PendingState): Pending => ({
      ...event,
      target: core.processOf(event.target),
      from: event.from === null ? null : core.processOf(event.from),
    });
    for (const { id, waiting } of state.processes) core.processOf(id).waiting = waiting.map(load);
    for (const event of state.queue) core.queue.push(load(event));
    this.#traffic.restore(state, load);
    this.#launcher.founding = state.founding;
    this.#n = state.n;
    core.now = state.now;
    core.seq = state.seq;
    core.traced = state.traced;
    core.settings = state.settings;
  }

  #makeProcess(spec: ProcessSpec, saved: SavedProcess | null): SimProcess {
    const { id } = spec;
    const proc: SimProcess = {
      id,
      spec,
      out: outOf(() => proc, this.#context, this.#launcher),
      routes: new Map(),
      state: saved?.state ?? (spec.present ? "booting" : "absent"),
      incarnation: saved?.incarnation ?? 1,
      flags: saved?.flags,
      clock: saved === null ? ProcessClock.started(0, WALL_AT_START) : new ProcessClock(saved.clock),
      disk: saved === null ? new Disk().install(spec.files ?? []) : new Disk(saved.disk),
      diskQuality: saved?.diskQuality ?? this.config.disk,
      diskRng: saved === null ? rngFor(this.config.seed, `disk/${id}`) : rngFromState(saved.diskRng),
      syncEndsAt: saved?.syncEndsAt ?? this.#core.now,
      wakeAwake: saved?.wakeAwake ?? null,
      wakeAt: saved?.wakeAt ?? NEVER,
      wakeQueuedAt: saved?.wakeQueuedAt ?? NEVER,
      timers: new TimerCauses(saved?.timers),
      waiting: [],
      batch: [],
    };
    return proc;
  }

  // ── rounds ──

  /** Runs one round with the processes in this thread. */
  runRoundInline(host: SyncHost): void {
    this.#collectRound();
    for (const proc of this.#started) host.start(proc.spec, this.#rngOf(proc), proc.out);
    for (const proc of this.#round) {
      const { batch } = proc;
      const stamp = proc.clock.stamp(this.#core.now);
      try {
        const process = host.get(proc.id);
        for (const event of batch) {
          this.#begin(proc, event);
          process.step(event.input as ProcessInput, stamp);
        }
        process.flush(stamp);
      } catch (error) {
        this.#machines.panic(proc, describeError(error));
      }
      removeAll(batch);
    }
    this.#endRound(host);
  }

  /** Runs all rounds up to and including time `to`, then sets the clock to `to`. */
  runInline(host: SyncHost, to: Micros): void {
    while (this.nextAt <= to) this.runRoundInline(host);
    if (this.#core.now < to) this.#core.now = to;
  }

  /** Runs one round on an asynchronous host. */
  async runRound(host: AsyncHost): Promise<void> {
    this.#collectRound();
    for (const proc of this.#started) host.start(proc.spec, this.#rngOf(proc).state());
    const round = this.#round.map((proc) => {
      const batch = proc.batch;
      proc.batch = [];
      const inputs = batch.map(({ input }) => input as ProcessInput);
      return { proc, batch, result: host.step(proc.id, inputs, { ...proc.clock.stamp(this.#core.now) }) };
    });
    for (const { proc, batch, result } of round) {
      // The processes run concurrently, but effects apply in round order, whichever finishes first.
      const { effects, error } = result instanceof Promise ? await result : result;
      for (const [i, list] of effects.entries()) {
        this.#begin(proc, batch[i] as Pending);
        for (const effect of list) applyEffect(effect, proc.out);
      }
      if (error !== null) this.#machines.panic(proc, error);
    }
    this.#endRound(host);
  }

  #collectRound(): void {
    const at = this.nextAt;
    assert(at !== NEVER, "cannot run a round: the event queue is empty");
    this.#core.now = at;
    const { queue, seq: limit } = this.#core;
    let next = queue.peek();
    while (next !== undefined && next.at === at && next.seq <= limit) {
      queue.pop();
      if (next.live) this.#admit(next);
      next = queue.peek();
    }
  }

  #endRound(host: Stopper): void {
    removeAll(this.#round);
    removeAll(this.#started);
    this.#launcher.launchAll();
    this.#core.cause = 0;
    this.#machines.stopEnded(host);
  }

  /** Turns a due event into an input for its process. */
  #admit(event: Pending): void {
    const { target: proc } = event;
    switch (event.kind) {
      case "datagram":
        this.#n += 1;
        if (isUp(proc))
          this.#onArrival(proc, { type: "message", from: (event.from as SimProcess).id, message: event.body }, event);
        else this.#core.emitWithCause(proc, event.cause, { type: "lost", message: event.id, why: "receiver-down" });
        return;
      case "segment":
        this.#n += 1;
        this.#core.cause = event.cause;
        return this.#traffic.connections.onArrival(event);
      case "wake":
        if (!wakeIsDue(event)) return this.#machines.postponeWake(event);
        this.#n += 1;
        proc.wakeQueuedAt = NEVER;
        proc.wakeAt = NEVER;
        proc.wakeAwake = null;
        event.cause = proc.timers.cause;
        return this.#onArrival(proc, WAKE, event);
      case "synced":
        if (event.incarnation !== proc.incarnation || !isUp(proc)) return;
        this.#n += 1;
        proc.disk.endSync();
        return this.#onArrival(proc, { type: "synced", token: event.id }, event);
      case "boot":
        if (event.incarnation !== proc.incarnation || proc.state !== "booting") return;
        this.#n += 1;
        proc.state = "running";
        this.#started.push(proc);
        return this.#onArrival(proc, this.#bootInput(proc), event);
      case "asked":
        this.#n += 1;
        if (isUp(proc)) this.#onArrival(proc, { type: "asked", ask: event.body as ForwardedCommand }, event);
        return;
      case "thawed":
        if (event.incarnation !== proc.incarnation || !isUp(proc)) return;
        this.#n += 1;
        return this.#enqueueInput(proc, event);
      default:
        unreachable(event.kind);
    }
  }

  #bootInput({ id, incarnation, disk, flags }: SimProcess): ProcessInput {
    const boot = {
      type: "boot",
      incarnation,
      files: disk.read(),
      settings: this.#core.settings,
      ...(flags && { flags }),
    } as const;
    const { founding } = this.#launcher;
    const isAlone = founding?.machines[0] === id && founding.forcedAt === incarnation;
    return founding === null ? boot : { ...boot, refounded: true, ...(isAlone && { isAlone }) };
  }

  #onArrival(proc: SimProcess, input: ProcessInput, event: Pending): void {
    event.input = input;
    this.#enqueueInput(proc, event);
  }

  #enqueueInput(proc: SimProcess, event: Pending): void {
    if (proc.state === "paused") {
      const { id, cause, from } = event;
      if (from !== null) this.#core.emitWithCause(proc, cause, { type: "buffered", message: id, from: from.id });
      proc.waiting.push(event);
      return;
    }
    if (proc.batch.length === 0) this.#round.push(proc);
    proc.batch.push(event);
  }

  /** Traces the input and makes it the cause of the effects that follow. */
  #begin(proc: SimProcess, event: Pending): void {
    if (!this.#core.isTracing) return;
    this.#core.cause = this.#core.emitWithCause(proc, event.cause, inputEvent(event));
  }

  #rngOf(proc: SimProcess): Rng {
    return rngFor(this.config.seed, `process/${proc.id}/${proc.incarnation}`);
  }
}

function inputEvent({ input, id, from, target: proc }: Pending): SimulatorEvent {
  if (from !== null) return { type: "delivered", message: id, from: from.id };
  switch (input?.type) {
    case "boot":
      return { type: "booted", bytes: proc.disk.bytes };
    case "wake":
      return { type: "woke" };
    case "synced":
      return { type: "synced", token: input.token };
    default:
      return { type: "asked" };
  }
}
