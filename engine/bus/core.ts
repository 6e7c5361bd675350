/** The state shared by all parts of the simulator: virtual time, the processes, the event queue and the trace. */
import TinyQueue from "tinyqueue";
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import type { ProcessId, RaftSettings } from "./command.ts";
import type { AnyEvent, TraceEvent } from "./events.ts";
import { byTimeThenSeq, NEVER, type Pending, type PendingKind, type SimProcess } from "./sim-process.ts";

/** Called for each trace event. The object is reused between calls, so copy it to keep it. */
export type TraceListener = (traced: TraceEvent) => void;

export class SimCore {
  readonly processes = new Map<ProcessId, SimProcess>();
  readonly queue = new TinyQueue<Pending>([], byTimeThenSeq);
  /** Whether there is a trace listener. Without one, events need not be built. */
  readonly isTracing: boolean;
  settings: RaftSettings;
  /**
   * Virtual time exceeds the small-integer range after a few minutes. Initializing the field with `NEVER` makes the
   * JavaScript engine store it as a double from the start, which avoids a deoptimization at that point.
   */
  now: Micros = NEVER;
  /** Numbers of events queued (`seq`) and traced (`traced`) so far. */
  seq = 0;
  traced = 0;
  /** The id of the trace event being handled, which is the cause of new events. */
  cause = 0;
  readonly #listener: TraceListener | null;
  /** Reused for every trace event, because one write produces about a hundred. */
  readonly #envelope = {
    id: 0,
    cause: 0,
    at: 0,
    process: null as ProcessId | null,
    incarnation: 0,
    event: {} as AnyEvent,
  };

  constructor(settings: RaftSettings, listener: TraceListener | null) {
    this.settings = settings;
    this.now = 0;
    this.isTracing = listener !== null;
    this.#listener = listener;
  }

  processOf(id: ProcessId): SimProcess {
    return present(this.processes.get(id), `process ${id}`);
  }

  push(
    kind: PendingKind,
    proc: SimProcess,
    from: SimProcess | null,
    id: number,
    body: unknown,
    cause: number,
    at: Micros = this.now,
  ): Pending {
    const event = this.pending(kind, proc, from, id, body, cause, at);
    this.queue.push(event);
    return event;
  }

  pending(
    kind: PendingKind,
    proc: SimProcess,
    from: SimProcess | null,
    id: number,
    body: unknown,
    cause: number,
    at: Micros,
  ): Pending {
    this.seq += 1;
    const { incarnation } = proc;
    return { at, seq: this.seq, kind, target: proc, incarnation, from, id, body, cause, input: null, live: true };
  }

  /** Adds an event to the trace, caused by the event being handled. */
  emit(proc: SimProcess | null, event: AnyEvent): number {
    return this.emitWithCause(proc, this.cause, event);
  }

  /** @returns the event's id, or 0 if there is no listener */
  emitWithCause(proc: SimProcess | null, cause: number, event: AnyEvent): number {
    if (this.#listener === null) return 0;
    this.traced += 1;
    const envelope = this.#envelope;
    envelope.id = this.traced;
    envelope.cause = cause;
    envelope.at = this.now;
    envelope.process = proc === null ? null : proc.id;
    envelope.incarnation = proc === null ? 0 : proc.incarnation;
    envelope.event = event;
    this.#listener(envelope);
    return this.traced;
  }
}
