/**
 * The world: virtual time, a queue of events ordered by (at, seq), and everything that turns effects into later inputs.
 *
 * It advances in rounds. A round takes every event of one instant that was in the queue when the round began, gives each
 * process its batch of inputs, and carries out the effects in the order in which the processes were met. What effects
 * put at the same instant makes the next round. The processes run in this thread (`runRoundHere`) or wherever an
 * `AsyncHost` keeps them (`runRound`): the order of effects is the same, so the run is the same.
 */
import { assert, unreachable } from "../base/assert.ts";
import { removeAll } from "../base/lists.ts";
import { type Rng, rngFor, rngFromState } from "../base/rng.ts";
import type { Micros } from "../base/units.ts";
import {
  type Cell,
  type CellState,
  isUp,
  NEVER,
  type Pending,
  type PendingState,
  saveCell,
  type SavedCell,
  savePending,
} from "./cell.ts";
import { Clock, WALL_AT_START } from "./clock.ts";
import type { Command, DiskQuality, LinkQuality, MessageId, ProcessId, Refusal, Settings } from "./command.ts";
import { handlerOf } from "./commands/handlers.ts";
import { Core, type Listener } from "./core.ts";
import { Disk, type DiskState } from "./disk.ts";
import type { WorldEvent } from "./events.ts";
import { type AsyncHost, describeError, type SyncHost } from "./host.ts";
import type { Insides } from "./insides.ts";
import type { Founding } from "./launch.ts";
import { Launcher } from "./launcher.ts";
import { Machines, type Stopper, wakeIsDue } from "./machines.ts";
import { type LinkCondition, Network } from "./network.ts";
import { outOf } from "./out.ts";
import { type Ask, carryOut, type Input, type Out, type ProcessSpec } from "./process.ts";
import { Timers } from "./timers.ts";
import { type MessageState, Traffic, type TrafficState } from "./traffic.ts";

export type { Listener, Stopper };

export interface WorldConfig {
  readonly seed: number;
  readonly processes: readonly ProcessSpec[];
  readonly network: LinkQuality;
  readonly disk: DiskQuality;
  readonly settings: Settings;
}

/** The whole world between two rounds, but for the processes' own states, which their host gives. */
export interface WorldState extends TrafficState {
  readonly now: Micros;
  readonly n: number;
  readonly seq: number;
  readonly traced: number;
  readonly queue: readonly PendingState[];
  readonly cells: readonly SavedCell[];
  readonly settings: Settings;
  readonly founding: Founding | null;
}

const WAKE: Input = { type: "wake" };

export class World {
  readonly config: WorldConfig;
  readonly #core: Core;
  readonly #traffic: Traffic;
  readonly #machines: Machines;
  readonly #insides: Insides;
  readonly #launcher: Launcher;
  #n = 0;
  readonly #round: Cell[] = [];
  readonly #started: Cell[] = [];

  /** With `state` it goes on from there; the caller restores the living processes at their host. */
  constructor(config: WorldConfig, listener: Listener | null, state: WorldState | null = null) {
    const members = config.processes.filter(({ kind }) => kind === "member").map(({ id }) => id);
    const network = new Network(config.seed, config.network, members, state?.network ?? null);
    const core = new Core(config.settings, listener);
    this.config = config;
    this.#core = core;
    this.#traffic = new Traffic(core, network, (cell, input, event) => this.#arrive(cell, input, event));
    this.#machines = new Machines(core, this.#traffic.connections);
    this.#insides = { core, traffic: this.#traffic, machines: this.#machines };
    this.#launcher = new Launcher(this.#insides);
    const saved = new Map(state?.cells.map((cell) => [cell.id, cell]));
    for (const spec of config.processes) core.cells.set(spec.id, this.#makeCell(spec, saved.get(spec.id) ?? null));
    if (state !== null) this.#restore(state);
    else for (const cell of core.cells.values()) if (cell.spec.present) this.#machines.boot(cell);
  }

  /** Virtual time. */
  get now(): Micros {
    return this.#core.now;
  }
  /** World events processed so far; it names the moment between two rounds. */
  get n(): number {
    return this.#n;
  }

  /** The number of the newest message. */
  get messages(): MessageId {
    return this.#traffic.messages;
  }

  /** The instant of the next event; NEVER when nothing is left to happen. */
  get nextAt(): Micros {
    for (let next = this.#core.queue.peek(); next !== undefined; next = this.#core.queue.peek()) {
      if (next.live && (next.kind !== "wake" || wakeIsDue(next))) return next.at;
      this.#core.queue.pop();
      if (next.live) this.#machines.putOffWake(next);
    }
    return NEVER;
  }

  get settings(): Settings {
    return this.#core.settings;
  }

  /** Lets time pass in which nothing happens. */
  idleUntil(to: Micros): void {
    assert(to >= this.#core.now && to <= this.nextAt, "time passes only up to the next event");
    this.#core.now = to;
  }

  /** Those that a host keeps now. */
  living(): ProcessSpec[] {
    return [...this.#core.cells.values()].filter(isUp).map((cell) => cell.spec);
  }
  outOf(id: ProcessId): Out {
    return this.#core.cell(id).out;
  }

  stateOf(id: ProcessId): CellState | null {
    return this.#core.cells.get(id)?.state ?? null;
  }

  messageState(id: MessageId): MessageState {
    return this.#traffic.messageState(id);
  }

  /** For a picture of what lies on each. */
  disks(): readonly { readonly id: ProcessId; readonly disk: DiskState }[] {
    return Array.from(this.#core.cells.values(), ({ id, disk }) => ({ id, disk: disk.state() }));
  }

  /** Carries out a command now, or says why not and changes nothing. */
  command(command: Command, host: Stopper): Refusal | null {
    const handler = handlerOf(command);
    const refusal = handler.check(command, this.#insides);
    if (refusal !== null) return refusal;
    this.#core.cause = this.#core.emit(null, 0, { type: "command", command });
    handler.carryOut(command, this.#insides);
    this.#core.cause = 0;
    this.#machines.stopEnded(host);
    return null;
  }

  links(): Iterable<LinkCondition> {
    return this.#traffic.network.all();
  }

  state(): WorldState {
    const { now, seq, traced, settings, queue, cells } = this.#core;
    return {
      now,
      n: this.#n,
      seq,
      traced,
      settings,
      queue: queue.data.filter((event) => event.live).map(savePending),
      cells: [...cells.values()].map(saveCell),
      founding: this.#launcher.founding,
      ...this.#traffic.state(),
    };
  }

  #restore(state: WorldState): void {
    const core = this.#core;
    const load = (event: PendingState): Pending => ({
      ...event,
      cell: core.cell(event.cell),
      from: event.from === null ? null : core.cell(event.from),
    });
    for (const { id, waiting } of state.cells) core.cell(id).waiting = waiting.map(load);
    for (const event of state.queue) core.queue.push(load(event));
    this.#traffic.restore(state, load);
    this.#launcher.founding = state.founding;
    this.#n = state.n;
    core.now = state.now;
    core.seq = state.seq;
    core.traced = state.traced;
    core.settings = state.settings;
  }

  #makeCell(spec: ProcessSpec, saved: SavedCell | null): Cell {
    const { id } = spec;
    const cell: Cell = {
      id,
      spec,
      out: outOf(() => cell, this.#insides, this.#launcher),
      ways: new Map(),
      state: saved?.state ?? (spec.present ? "booting" : "absent"),
      incarnation: saved?.incarnation ?? 1,
      clock: saved === null ? Clock.started(0, WALL_AT_START) : new Clock(saved.clock),
      disk: new Disk(saved?.disk ?? null),
      diskQuality: saved?.diskQuality ?? this.config.disk,
      diskRng: saved === null ? rngFor(this.config.seed, `disk/${id}`) : rngFromState(saved.diskRng),
      syncEndsAt: saved?.syncEndsAt ?? this.#core.now,
      wakeAwake: saved?.wakeAwake ?? null,
      wakeAt: saved?.wakeAt ?? NEVER,
      wakeQueuedAt: saved?.wakeQueuedAt ?? NEVER,
      timers: new Timers(saved?.timers),
      waiting: [],
      batch: [],
    };
    return cell;
  }

  // ── rounds ──

  /** One round with the processes in this thread. */
  runRoundHere(host: SyncHost): void {
    this.#gather();
    for (const cell of this.#started) host.start(cell.spec, this.#rngOf(cell), cell.out);
    for (const cell of this.#round) {
      const { batch } = cell;
      const stamp = cell.clock.stamp(this.#core.now);
      try {
        const process = host.get(cell.id);
        for (const event of batch) {
          this.#begin(cell, event);
          process.step(event.input as Input, stamp);
        }
        process.flush(stamp);
      } catch (error) {
        this.#machines.panic(cell, describeError(error));
      }
      removeAll(batch);
    }
    this.#endRound(host);
  }

  /** All rounds up to and with the instant `to`; the clock then stands there. */
  runHere(host: SyncHost, to: Micros): void {
    while (this.nextAt <= to) this.runRoundHere(host);
    if (this.#core.now < to) this.#core.now = to;
  }

  /** One round with the processes at a host that answers when it can. */
  async runRound(host: AsyncHost): Promise<void> {
    this.#gather();
    for (const cell of this.#started) host.start(cell.spec, this.#rngOf(cell).state());
    const round = this.#round.map((cell) => {
      const batch = cell.batch;
      cell.batch = [];
      const inputs = batch.map(({ input }) => input as Input);
      return { cell, batch, result: host.step(cell.id, inputs, { ...cell.clock.stamp(this.#core.now) }) };
    });
    for (const { cell, batch, result } of round) {
      // All are at work by now; whoever is first, effects are taken in the order of the round.
      // oxlint-disable-next-line no-await-in-loop
      const { effects, error } = result instanceof Promise ? await result : result;
      for (const [i, list] of effects.entries()) {
        this.#begin(cell, batch[i] as Pending);
        for (const effect of list) carryOut(effect, cell.out);
      }
      if (error !== null) this.#machines.panic(cell, error);
    }
    this.#endRound(host);
  }

  #gather(): void {
    const at = this.nextAt;
    assert(at !== NEVER, "a round needs an event");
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

  /** An event's time has come: what it means for its process. */
  #admit(event: Pending): void {
    const { cell } = event;
    switch (event.kind) {
      case "datagram":
        this.#n += 1;
        if (isUp(cell))
          this.#arrive(cell, { type: "message", from: (event.from as Cell).id, message: event.body }, event);
        else this.#core.emit(cell, event.cause, { type: "lost", message: event.id, why: "receiver-down" });
        return;
      case "segment":
        this.#n += 1;
        this.#core.cause = event.cause;
        return this.#traffic.connections.arrives(event);
      case "wake":
        if (!wakeIsDue(event)) return this.#machines.putOffWake(event);
        this.#n += 1;
        cell.wakeQueuedAt = NEVER;
        cell.wakeAt = NEVER;
        cell.wakeAwake = null;
        event.cause = cell.timers.cause;
        return this.#arrive(cell, WAKE, event);
      case "synced":
        if (event.incarnation !== cell.incarnation || !isUp(cell)) return;
        this.#n += 1;
        cell.disk.syncEnds();
        return this.#arrive(cell, { type: "synced", token: event.id }, event);
      case "boot":
        if (event.incarnation !== cell.incarnation || cell.state !== "booting") return;
        this.#n += 1;
        cell.state = "running";
        this.#started.push(cell);
        return this.#arrive(cell, this.#bootInput(cell), event);
      case "asked":
        this.#n += 1;
        if (isUp(cell)) this.#arrive(cell, { type: "asked", ask: event.body as Ask }, event);
        return;
      case "thawed":
        if (event.incarnation !== cell.incarnation || !isUp(cell)) return;
        this.#n += 1;
        return this.#hand(cell, event);
      default:
        unreachable(event.kind);
    }
  }

  #bootInput({ incarnation, disk }: Cell): Input {
    const boot = { type: "boot", incarnation, files: disk.read(), settings: this.#core.settings } as const;
    return this.#launcher.founding === null ? boot : { ...boot, refounded: true };
  }

  #arrive(cell: Cell, input: Input, event: Pending): void {
    event.input = input;
    this.#hand(cell, event);
  }

  #hand(cell: Cell, event: Pending): void {
    if (cell.state === "paused") {
      const { id, cause, from } = event;
      if (from !== null) this.#core.emit(cell, cause, { type: "buffered", message: id, from: from.id });
      cell.waiting.push(event);
      return;
    }
    if (cell.batch.length === 0) this.#round.push(cell);
    cell.batch.push(event);
  }

  /** Puts the input itself on record; what the process does about it has that for its cause. */
  #begin(cell: Cell, event: Pending): void {
    if (!this.#core.isHeard) return;
    this.#core.cause = this.#core.emit(cell, event.cause, inputEvent(event));
  }

  #rngOf(cell: Cell): Rng {
    return rngFor(this.config.seed, `process/${cell.id}/${cell.incarnation}`);
  }
}

function inputEvent({ input, id, from, cell }: Pending): WorldEvent {
  if (from !== null) return { type: "delivered", message: id, from: from.id };
  switch (input?.type) {
    case "boot":
      return { type: "booted", bytes: cell.disk.bytes };
    case "wake":
      return { type: "woke" };
    case "synced":
      return { type: "synced", token: input.token };
    default:
      return { type: "asked" };
  }
}
