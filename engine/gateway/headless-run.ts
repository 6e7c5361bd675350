/** A run without a page: a simulation whose fault schedule starts at the first connection, and its recording. */
import { type Micros, MS, SECOND } from "../base/units.ts";
import { Checks } from "../invariants/checks.ts";
import type { Violation } from "../invariants/violation.ts";
import type { RunSpec } from "../run/config.ts";
import type { RunPosition } from "../run/position.ts";
import type { HashedPosition } from "../run/record-guard.ts";
import type { SystemRegistry } from "../run/registry.ts";
import type { RunLimits, RunToShare } from "../run/run-file.ts";
import type { Command, CommandOf, CommandRefusal, ProcessId, Recorded } from "../bus/command.ts";
import type { TraceEvent } from "../bus/events.ts";
import type { LinkCondition } from "../bus/network.ts";
import type { TraceListener } from "../bus/simulator.ts";
import { SLOTS } from "../systems/etcd/external/view.ts";
import { TraceHash } from "../trace/hash.ts";
import type { ClientCall } from "../verify/client-call.ts";
import type { Fault } from "../verify/fault.ts";
import type { FaultEvent, Injector } from "../verify/injector.ts";
import { Simulation } from "../verify/simulation.ts";
import { isStateBoundary, type ProcessState, type State } from "../verify/state.ts";
import { BoundedRecord } from "./bounded-record.ts";
import { ExternalClients } from "./external-clients.ts";
import type { RunNotice } from "./notices.ts";
import { RequestReader, type RequestSummary } from "./request-reader.ts";
import type { SessionRun } from "./session.ts";
import { impairedSlots, targetedSlots } from "./slot-faults.ts";

/** The real processes behind the client slots, which follow the simulated ones when those stop and resume. */
export interface ClientProcesses {
  canStop(slot: ProcessId, how: "pause" | "crash"): boolean;
  mirror(slot: ProcessId, change: "paused" | "resumed" | "crashed"): void;
}

export interface HeadlessOptions {
  readonly faults: readonly Fault[];
  /** @param fault the fault that started or ended, if the notice is about one */
  readonly onNotice: (notice: RunNotice, fault?: Fault) => void;
  /** Called when a fault aimed at a specific client hits its slot. */
  readonly onClientFault?: (slot: ProcessId) => void;
  /** Called for each request of a client, before the faults that it triggers. */
  readonly onCall?: ((call: ClientCall & RequestSummary) => void) | undefined;
  readonly processes?: ClientProcesses;
  readonly limits?: RunLimits | undefined;
}

/** Returns true when it is done. `canInject` is false in the middle of a round. */
export type Observer = (canInject: boolean) => boolean;

/** Transport, disk and replication events. A put emits dozens, and the client trackers and the session need none. */
const INTERNAL_EVENTS: ReadonlySet<TraceEvent["event"]["type"]> = new Set([
  "sent",
  "delivered",
  "timer-set",
  "persist-begun",
  "sync-began",
  "synced",
  "entries-shown",
  "stable-advanced",
  "match-advanced",
  "commit-advanced",
  "applied",
  "command-applied",
] as const);

export class HeadlessRun implements SessionRun {
  readonly spec: RunSpec;
  readonly clients: ExternalClients;
  readonly guard: BoundedRecord;
  readonly observers = new Set<Observer>();
  /** Does not receive the `INTERNAL_EVENTS`. */
  listener: TraceListener | null = null;
  readonly #simulation: Simulation;
  readonly #options: HeadlessOptions;
  readonly #hash = new TraceHash();
  readonly #checks: Checks;
  readonly #requests = new RequestReader();
  /** The slots hit by a fault that was aimed at a specific client. */
  readonly #targeted = new Set<ProcessId>();

  constructor(registry: SystemRegistry, spec: RunSpec, options: HeadlessOptions) {
    this.#checks = new Checks(null, registry.machineCheck);
    this.spec = spec;
    this.#options = options;
    const message = "the recording hit its size limit, so the run file ends here; the cluster keeps serving";
    this.guard = new BoundedRecord(options.limits, () =>
      options.onNotice({ time: this.time, type: "warning", message }),
    );
    this.clients = new ExternalClients(
      (notice) => options.onNotice({ time: this.time, ...notice }),
      (slot, how) => this.#statusOf(slot) !== "down" && (options.processes?.canStop(slot, how) ?? true),
    );
    this.#simulation = new Simulation(
      registry,
      { spec, faults: options.faults, startsAt: null },
      { listener: (traced) => this.#add(traced), clients: this.clients, onRound: () => this.#notifyObservers(true) },
    );
    this.injector.listener = (event) => this.#onFaultEvent(event);
  }

  get state(): State {
    return this.#simulation.state;
  }

  get injector(): Injector {
    return this.#simulation.injector;
  }

  /** Seconds since the first connection, and 0 before it. */
  get time(): number {
    const { now } = this.#simulation;
    return (now - (this.injector.origin ?? now)) / SECOND;
  }

  get violation(): Violation | null {
    return this.#checks.violation;
  }

  get isFull(): boolean {
    return this.guard.end !== null;
  }

  /** The whole run, or as much of it as a run file can hold. */
  get record(): RunToShare {
    const { n, at, commands, hash } = this.guard.end ?? this.#hashedPosition;
    return { spec: this.spec, commands: this.commands.slice(0, commands), n, at, hash };
  }

  get commands(): readonly Recorded[] {
    return this.#simulation.commands;
  }

  get position(): RunPosition {
    const { sim, commands } = this.#simulation;
    return { n: sim.n, at: sim.now, commands: commands.length };
  }

  get head(): RunPosition {
    return this.position;
  }

  get nextAt(): Micros {
    return Math.min(this.#simulation.sim.nextAt, this.injector.nextAt);
  }

  get pausedSlots(): ProcessId[] {
    return SLOTS.filter((slot) => this.#statusOf(slot) === "paused");
  }

  links(): Iterable<LinkCondition> {
    return this.#simulation.sim.links();
  }

  isTargeted(slot: ProcessId): boolean {
    return this.#targeted.has(slot);
  }

  command(command: Command): CommandRefusal | null {
    return command.type === "outside" ? this.#onInput(command) : this.#simulation.command(command);
  }

  advance(to: Micros, expired?: () => boolean): void {
    this.#simulation.runUntil(to, expired);
    this.#notifyObservers(true);
    this.guard.onAdvance(this.#hashedPosition);
    if (this.guard.end !== null) this.#simulation.commands.length = this.guard.end.commands;
  }

  /** Runs until there is a leader and the followers know it. */
  warmUp(): void {
    while (this.state.leader === null) this.advance(this.position.at + 100 * MS);
    this.advance(this.position.at + 100 * MS);
  }

  get #hashedPosition(): HashedPosition {
    const { n, at, commands } = this.position;
    return { n, at, commands, hash: this.#hash.digits() };
  }

  #statusOf(slot: ProcessId): ProcessState["status"] | undefined {
    return this.state.processes.get(slot)?.status;
  }

  #onInput(command: CommandOf<"outside">): CommandRefusal | null {
    const simulation = this.#simulation;
    const { client: slot, input } = command;
    if (this.#statusOf(slot) === "down") {
      if (input.do !== "open") return { rule: "already-down", process: slot };
      // A new process takes over the slot of one that was killed.
      this.injector.repair({ type: "restart", process: slot });
      simulation.runUntil(simulation.now);
    }
    this.#requests.onInput(input);
    const { onCall } = this.#options;
    const request = onCall !== undefined || this.injector.awaitsCalls ? this.#requests.read(input) : null;
    if (request === null) return simulation.command(command);
    const [client = ""] = this.clients.namesAt(slot);
    const call = {
      ...request,
      process: slot,
      instance: this.clients.instanceOf(slot),
      client,
      lock: this.clients.lockStateOf(slot),
    };
    let refusal: CommandRefusal | null = null;
    onCall?.(call);
    this.injector.onCall(call, (flush) => {
      refusal = simulation.command(command);
      if (flush) simulation.runUntil(simulation.now);
    });
    return refusal;
  }

  #onFaultEvent({ phase, fault, targets, caller }: FaultEvent): void {
    const nameOf = (id: ProcessId): string[] => (this.clients.ids.includes(id) ? this.clients.namesAt(id) : [id]);
    const type = phase === "start" ? "injected" : "ended";
    this.#options.onNotice(
      { time: this.time, type, fault: fault.label ?? "", targets: targets.flatMap(nameOf) },
      fault,
    );
    if (phase !== "start") return;
    for (const slot of targetedSlots(fault.action, this.state, caller)) {
      this.#targeted.add(slot);
      this.#options.onClientFault?.(slot);
    }
  }

  /** Runs before each command, so that a later fault on `every client` is not mistaken for an ended one. */
  #forgetEndedFaults(): void {
    if (this.#targeted.size === 0) return;
    const impaired = impairedSlots(this.links(), this.spec.config.network);
    for (const slot of this.#targeted) if (!impaired.includes(slot)) this.#targeted.delete(slot);
  }

  #add(traced: TraceEvent): void {
    const { event, at, process } = traced;
    // This comes first, so that the record ends with the hash from before the command.
    if (event.type === "command") this.guard.admit(event.command, this.#hashedPosition);
    if (event.type === "outside-opened" && this.injector.origin === null) this.injector.start(at);
    if (this.guard.end === null) this.#hash.add(traced);
    this.#checks.add(traced);
    if (INTERNAL_EVENTS.has(event.type)) return;
    this.clients.add(traced);
    this.#requests.add(event);
    if (
      (event.type === "paused" || event.type === "resumed" || event.type === "crashed") &&
      process !== null &&
      SLOTS.includes(process)
    )
      this.#options.processes?.mirror(process, event.type);
    if (event.type === "command") this.#forgetEndedFaults();
    this.listener?.(traced);
    if (isStateBoundary(traced)) this.#notifyObservers(false);
  }

  #notifyObservers(canInject: boolean): void {
    for (const observer of this.observers) if (observer(canInject)) this.observers.delete(observer);
  }
}
