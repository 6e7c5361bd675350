/** A run without a page: a simulation whose faults start at the first connection, with the record that replays it. */
import { type Micros, MS, SECOND } from "../base/units.ts";
import { Checks } from "../check/checks.ts";
import type { Violation } from "../check/violation.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Kit } from "../scenario/kit.ts";
import type { Position } from "../scenario/position.ts";
import type { RunLimits, RunToShare } from "../scenario/run-file.ts";
import type { Command, ProcessId, Recorded, Refusal } from "../sim/command.ts";
import type { TraceEvent } from "../sim/events.ts";
import type { Listener } from "../sim/world.ts";
import { TraceHash } from "../trace/hash.ts";
import type { Fault } from "../verify/fault.ts";
import type { FaultEvent, Injector } from "../verify/injector.ts";
import { Simulation } from "../verify/simulation.ts";
import { isStateBoundary, type State } from "../verify/state.ts";
import { ExternalClients } from "./external-clients.ts";
import { LogCompactor } from "./log-compactor.ts";
import type { Notice } from "./notices.ts";
import { RECORD_LIMITS, RecordLimit } from "./record-limit.ts";
import type { SessionRun } from "./session.ts";
import { SlotFaults } from "./slot-faults.ts";

export interface HeadlessOptions {
  readonly faults: readonly Fault[];
  readonly onNotice: (notice: Notice) => void;
  /** A fault has hit this slot because of the client that uses it. */
  readonly onClientFault?: (slot: ProcessId) => void;
  readonly limits?: RunLimits | undefined;
}

/** Returns true when it is done. `canInject` is false in the middle of a round. */
export type Observer = (canInject: boolean) => boolean;

/** A log is compacted when it reaches this part of the record's size limit, which is 8 MiB. */
const LOG_SHARE = 1 / 32;

export class HeadlessRun implements SessionRun {
  readonly spec: RunSpec;
  readonly clients: ExternalClients;
  readonly slotFaults: SlotFaults;
  readonly observers = new Set<Observer>();
  listener: Listener | null = null;
  readonly #simulation: Simulation;
  readonly #options: HeadlessOptions;
  readonly #hash = new TraceHash();
  readonly #checks: Checks;
  readonly #limit: RecordLimit;
  readonly #compactor: LogCompactor;
  /** The end of the record, once it is full. */
  #end: (Position & { readonly hash: string }) | null = null;

  constructor(kit: Kit, spec: RunSpec, options: HeadlessOptions) {
    this.#checks = new Checks(null, kit.machineCheck);
    this.spec = spec;
    this.#options = options;
    this.slotFaults = new SlotFaults(spec.config.network, (slot) => options.onClientFault?.(slot));
    const { limits = RECORD_LIMITS } = options;
    this.#limit = new RecordLimit(limits);
    this.#compactor = new LogCompactor(limits.bytes * LOG_SHARE);
    this.clients = new ExternalClients((notice) => options.onNotice({ time: this.time, ...notice }));
    this.#simulation = new Simulation(
      kit,
      { spec, faults: options.faults, startsAt: null },
      { listener: (traced) => this.#add(traced), clients: this.clients, onRound: () => this.#observe(true) },
    );
    this.injector.listener = (event) => this.#faultEvent(event);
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
    return this.#end !== null;
  }

  /** The whole run, or as much of it as a run file can hold. */
  get record(): RunToShare {
    const { n, at, commands, hash } = this.#end ?? { ...this.position, hash: this.#hash.digits() };
    return { spec: this.spec, commands: this.commands.slice(0, commands), n, at, hash };
  }

  get commands(): readonly Recorded[] {
    return this.#simulation.commands;
  }

  get position(): Position {
    const { world, commands } = this.#simulation;
    return { n: world.n, at: world.now, commands: commands.length };
  }

  get head(): Position {
    return this.position;
  }

  get nextAt(): Micros {
    return Math.min(this.#simulation.world.nextAt, this.injector.nextAt);
  }

  command(command: Command): Refusal | null {
    return this.#simulation.command(command);
  }

  advance(to: Micros, expired?: () => boolean): void {
    for (const process of this.#compactor.takeDue()) this.command({ type: "snapshot", process });
    this.#simulation.runUntil(to, expired);
    this.#observe(true);
    if (!this.#limit.admitEvents(this.position.n)) this.#stopRecording();
    if (this.#end !== null) this.#simulation.commands.length = this.#end.commands;
  }

  /** Runs until there is a leader and the followers know it. */
  warmUp(): void {
    while (this.state.leader === null) this.advance(this.position.at + 100 * MS);
    this.advance(this.position.at + 100 * MS);
  }

  #faultEvent({ phase, fault, targets }: FaultEvent): void {
    const nameOf = (id: ProcessId): string[] => (this.clients.ids.includes(id) ? this.clients.namesAt(id) : [id]);
    const type = phase === "start" ? "injected" : "ended";
    this.#options.onNotice({ time: this.time, type, fault: fault.label ?? "", targets: targets.flatMap(nameOf) });
    if (phase === "start") this.slotFaults.injected(fault.action, this.state);
  }

  #add(traced: TraceEvent): void {
    const { event, at } = traced;
    // This comes first, so that the record ends with the hash from before the command.
    if (event.type === "command" && !this.#limit.admit(event.command)) this.#stopRecording();
    if (event.type === "outside-opened" && this.injector.origin === null) this.injector.start(at);
    if (this.#end === null) this.#hash.add(traced);
    this.#checks.add(traced);
    this.#compactor.add(traced);
    this.clients.add(traced);
    this.slotFaults.add(traced);
    this.listener?.(traced);
    if (isStateBoundary(traced)) this.#observe(false);
  }

  #observe(canInject: boolean): void {
    for (const observer of this.observers) if (observer(canInject)) this.observers.delete(observer);
  }

  #stopRecording(): void {
    if (this.#end !== null) return;
    this.#end = { ...this.position, hash: this.#hash.digits() };
    const message = "the record is full, so the run file ends here; the cluster keeps serving";
    this.#options.onNotice({ time: this.time, type: "warning", message });
  }
}
