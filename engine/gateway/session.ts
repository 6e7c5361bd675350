/**
 * Connects external clients to a run. It paces the run by the wall clock, applies client input between rounds, and
 * collects the responses. The owner calls `turn` from a timer, in Node or in the page's worker.
 */
import * as v from "valibot";
import { isEqual } from "../base/share.ts";
import { type Micros, MS } from "../base/units.ts";
import { comparePositions } from "../run/position.ts";
import type { Run } from "../run/run.ts";
import type { ProcessId } from "../bus/command.ts";
import { outsideInput } from "../bus/commands/outside.ts";
import type { TraceEvent } from "../bus/events.ts";
import { fromArray } from "../systems/etcd/core/api/bytes.ts";
import { watchBytes } from "../systems/etcd/core/api/flow.ts";
import type { WatchResponse } from "../systems/etcd/core/api/messages.ts";
import { METHODS } from "../systems/etcd/core/api/methods.ts";
import { encode } from "../systems/etcd/core/api/proto.ts";
import type { RelayEvent } from "../systems/etcd/core/client/relay.ts";
import { NEWEST } from "../systems/etcd/core/releases.ts";
import { BoundedRecord } from "./bounded-record.ts";
import { LogCompactor } from "./log-compactor.ts";
import type { GatewayInput, GatewayOutput, GatewayStatus } from "./protocol.ts";
import { impairedSlots } from "./slot-faults.ts";

/** Caps a gap in real time, so that leases do not expire while the machine, and so the clients, were suspended. */
const GAP_MS_MAX = 1_000;
const TURN_MS_MAX = 50;
/** The resolution of timers. A request takes about eight simulated steps, each much shorter than this. */
const TIMER_MS = 1;
/** For this long after a client's input, the owner polls for steps that are too close for a timer. */
const POLLING_MS = 5;
/**
 * The session is busy while this many inputs arrive in each period. A page that draws every frame slows its clients,
 * so on a slow machine they would never reach a much higher rate.
 */
const BUSY = { inputs: 40, periodMs: 500 };
/** Limit on response bytes per turn. A connection that exceeds it is closed. */
const RESPONSE_BYTES_MAX = 80 * 1024 * 1024;
/** A log is compacted when it reaches this fraction of the record's size limit (8 MiB by default). */
const LOG_SHARE = 1 / 32;

/** The page's `Run`, or a `HeadlessRun`. */
export interface SessionRun
  extends Pick<Run, "spec" | "guard" | "listener" | "position" | "head" | "nextAt" | "command" | "links"> {
  /** Whether the fault on a slot was aimed at one client. Default: true, as on the page, where faults are set per card. */
  isTargeted?(slot: ProcessId): boolean;
  /** The slots whose process is stopped. A new process must avoid them. */
  readonly pausedSlots?: readonly ProcessId[];
  advance(to: Micros, expired?: () => boolean): Promise<void> | void;
}

export class GatewaySession {
  readonly #run: SessionRun;
  readonly #compactor: LogCompactor;
  readonly #onInherit: ((name: string) => void) | undefined;
  readonly #nowMs: () => number;
  readonly #input = outsideInput();
  readonly #connections = new Map<number, ProcessId>();
  /** The processes that have used each slot, by instance number. */
  readonly #users = new Map<ProcessId, Set<number | undefined>>();
  readonly #listener = (traced: TraceEvent): void => this.#onTraceEvent(traced);
  #inbox: GatewayInput[] = [];
  #outbox: GatewayOutput[];
  #faulted: readonly ProcessId[] = [];
  #inherited: readonly ProcessId[] = [];
  #speed = 1;
  #lastTurnMs: number;
  #pollsUntilMs = 0;
  #period = { endsMs: 0, inputs: 0 };
  #isBusy = false;
  /** Virtual time that the run must still advance to catch up with the wall clock. */
  #backlog: Micros = 0;
  #skipped: Micros = 0;
  #responseBytes = 0;
  /** Set after a seek or disconnect, when the simulation may hold connections that no real client has. */
  #hasMoved = false;

  /** @param onInherit called when a process gets a slot that has another process's fault */
  constructor(run: SessionRun, nowMs: () => number, onInherit?: (name: string) => void) {
    this.#run = run;
    run.guard ??= new BoundedRecord();
    this.#compactor = new LogCompactor(run.guard.limits.bytes * LOG_SHARE);
    this.#onInherit = onInherit;
    this.#nowMs = nowMs;
    this.#lastTurnMs = nowMs();
    this.#outbox = [{ is: "release", release: run.spec.config.etcd?.release ?? NEWEST }];
    run.listener = this.#listener;
  }

  /** Speed relative to real time. 0 pauses the run. */
  get speed(): number {
    return this.#speed;
  }
  set speed(speed: number) {
    this.#speed = speed;
    this.#lastTurnMs = this.#nowMs();
    this.#backlog = 0;
  }

  get status(): GatewayStatus {
    const state = this.#speed === 0 && this.#isInPast ? "past" : "open";
    return { connections: this.#connections.size, state, inherited: this.#inherited, isBusy: this.#isBusy };
  }

  /** Time by which the run has permanently fallen behind the wall clock. */
  get skipped(): Micros {
    return this.#skipped;
  }

  /** Milliseconds until the next turn is due. At 0, the owner should only yield to I/O, because a timer would be late. */
  get idleMs(): number {
    if (this.#inbox.length > 0) return 0;
    if (this.#speed === 0) return TURN_MS_MAX;
    const aheadMs = (this.#run.nextAt - this.#run.position.at - this.#backlog) / MS / this.#speed;
    if (aheadMs < TIMER_MS && this.#lastTurnMs < this.#pollsUntilMs) return 0;
    return Math.max(TIMER_MS, Math.min(TURN_MS_MAX, aheadMs));
  }

  receive(message: readonly GatewayInput[]): void {
    this.#inbox = this.#inbox.concat(message);
  }

  async turn(): Promise<readonly GatewayOutput[]> {
    const run = this.#run;
    if (run.listener !== this.#listener) this.disconnectAll();
    if (!this.#isInPast) for (const process of this.#compactor.takeDue()) run.command({ type: "snapshot", process });
    await this.#keepTime();
    if (!this.#isInPast) this.#clearSlots();
    const inbox = this.#inbox.splice(0);
    this.#measureLoad(inbox.length);
    if (inbox.some(({ input }) => input.do === "open")) this.#updateFaulted();
    for (const message of inbox) this.#applyInput(message);
    if (inbox.length > 0) {
      this.#outbox.push({ is: "taken", count: inbox.length });
      this.#pollsUntilMs = this.#lastTurnMs + POLLING_MS;
      if (!this.#isInPast) await run.advance(run.position.at);
    }
    this.#updateFaulted();
    this.#responseBytes = 0;
    return this.#outbox.splice(0);
  }

  disconnectAll(): void {
    for (const connection of this.#connections.keys()) this.#onClose(connection);
    this.#run.listener = this.#listener;
    this.#hasMoved = true;
  }

  get #isInPast(): boolean {
    return comparePositions(this.#run.position, this.#run.head) < 0;
  }

  async #keepTime(): Promise<void> {
    const nowMs = this.#nowMs();
    const pace = MS * this.#speed;
    const backlog = this.#backlog + (nowMs - this.#lastTurnMs) * pace;
    this.#backlog = Math.min(GAP_MS_MAX * pace, backlog);
    this.#skipped += backlog - this.#backlog;
    this.#lastTurnMs = nowMs;
    if (pace === 0) return;
    const from = this.#run.position.at;
    await this.#run.advance(from + Math.floor(this.#backlog), () => this.#nowMs() > nowMs + TURN_MS_MAX);
    this.#backlog -= this.#run.position.at - from;
  }

  #measureLoad(inputs: number): void {
    this.#period.inputs += inputs;
    if (this.#lastTurnMs < this.#period.endsMs) return;
    this.#isBusy = this.#period.inputs >= BUSY.inputs;
    this.#period = { endsMs: this.#lastTurnMs + BUSY.periodMs, inputs: 0 };
  }

  #clearSlots(): void {
    if (!this.#hasMoved) return;
    this.#hasMoved = false;
    for (const client of this.#users.keys()) this.#run.command({ type: "outside", client, input: { do: "hang-up" } });
  }

  #applyInput({ client, input: given }: GatewayInput): void {
    if (given.do === "hang-up") return;
    const { connection } = given;
    if (given.do !== "open" && !this.#connections.has(connection)) return;
    this.#connections.set(connection, client);
    // Parse with the link schema to normalize the field order, on which the hash depends.
    const { success, output: input } = v.safeParse(this.#input, given);
    if (!success || this.status.state !== "open") return this.#onClose(connection);
    this.#clearSlots();
    if (this.#run.command({ type: "outside", client, input }) !== null) this.#onClose(connection);
    else if (input.do === "open") this.#onOpen(client, input.name, input.instance);
  }

  #onOpen(slot: ProcessId, name: string, instance: number | undefined): void {
    const users = this.#users.get(slot) ?? new Set();
    if (users.has(instance)) return;
    this.#users.set(slot, users.add(instance));
    if (!this.#faulted.includes(slot)) return;
    this.#inherited = [...new Set([...this.#inherited, slot])];
    this.#onInherit?.(name);
  }

  /** Reads the links instead of following their events, because the page can jump to another moment. */
  #updateFaulted(): void {
    const run = this.#run;
    const impaired = impairedSlots(run.links(), run.spec.config.network).filter(
      (slot) => run.isTargeted?.(slot) ?? true,
    );
    const slots = [...new Set([...impaired, ...(run.pausedSlots ?? [])])];
    if (isEqual(slots, this.#faulted)) return;
    this.#faulted = slots;
    this.#inherited = this.#inherited.filter((slot) => slots.includes(slot));
    this.#outbox.push({ is: "faulted", slots });
  }

  #onTraceEvent(traced: TraceEvent): void {
    const { process, event } = traced;
    this.#compactor.add(traced);
    if (event.type === "outside-heard") this.#forwardResponse(event);
    else if (event.type === "outside-closed") this.#onClose(event.connection);
    else if (event.type === "outside-goaway") this.#outbox.push({ is: "goaway", connection: event.connection });
    else if (event.type === "outside-pong") this.#outbox.push({ is: "pong", connection: event.connection });
    else if (event.type === "crashed" || event.type === "panicked")
      for (const [connection, client] of this.#connections) if (client === process) this.#onClose(connection);
  }

  #forwardResponse({ connection, method, frame }: RelayEvent & { type: "outside-heard" }): void {
    if (!this.#connections.has(connection)) return;
    // The ports respond with a `close`, which ends the connection in the simulation.
    if (this.#responseBytes > RESPONSE_BYTES_MAX) return void this.#outbox.push({ is: "closed", connection });
    const { call } = frame;
    if ("body" in frame) {
      const bytes = fromArray(encode(METHODS[method].response, frame.body));
      const weight = method === "Watch/Watch" ? watchBytes(frame.body as WatchResponse) : 0;
      this.#responseBytes += bytes.length;
      this.#outbox.push({ is: "message", connection, call, bytes, weight });
    }
    if (frame.type !== "message")
      this.#outbox.push({ is: "end", connection, call, error: frame.type === "error" ? frame.error : null });
  }

  #onClose(connection: number): void {
    if (this.#connections.delete(connection)) this.#outbox.push({ is: "closed", connection });
  }
}
