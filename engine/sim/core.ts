/** The state shared by all parts of the simulator: virtual time, the processes, the event queue and the trace. */
import TinyQueue from "tinyqueue";
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { type Cell, earlier, NEVER, type Pending, type PendingKind } from "./cell.ts";
import type { ProcessId, Settings } from "./command.ts";
import type { AnyEvent, TraceEvent } from "./events.ts";

/** Called for each trace event. The object is reused between calls, so copy it to keep it. */
export type Listener = (traced: TraceEvent) => void;

export class Core {
  readonly cells = new Map<ProcessId, Cell>();
  readonly queue = new TinyQueue<Pending>([], earlier);
  /** Whether there is a trace listener. Without one, events need not be built. */
  readonly isHeard: boolean;
  settings: Settings;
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
  readonly #listener: Listener | null;
  /** Reused for every trace event, because one write produces about a hundred. */
  readonly #told = { id: 0, cause: 0, at: 0, process: null as ProcessId | null, incarnation: 0, event: {} as AnyEvent };

  constructor(settings: Settings, listener: Listener | null) {
    this.settings = settings;
    this.now = 0;
    this.isHeard = listener !== null;
    this.#listener = listener;
  }

  cell(id: ProcessId): Cell {
    return present(this.cells.get(id), `process ${id}`);
  }

  push(
    kind: PendingKind,
    cell: Cell,
    from: Cell | null,
    id: number,
    body: unknown,
    cause: number,
    at: Micros = this.now,
  ): Pending {
    const event = this.pending(kind, cell, from, id, body, cause, at);
    this.queue.push(event);
    return event;
  }

  pending(
    kind: PendingKind,
    cell: Cell,
    from: Cell | null,
    id: number,
    body: unknown,
    cause: number,
    at: Micros,
  ): Pending {
    this.seq += 1;
    const { incarnation } = cell;
    return { at, seq: this.seq, kind, cell, incarnation, from, id, body, cause, input: null, live: true };
  }

  /** Adds an event to the trace, caused by the event being handled. */
  tell(cell: Cell | null, event: AnyEvent): number {
    return this.emit(cell, this.cause, event);
  }

  /** @returns the event's id, or 0 if there is no listener */
  emit(cell: Cell | null, cause: number, event: AnyEvent): number {
    if (this.#listener === null) return 0;
    this.traced += 1;
    const told = this.#told;
    told.id = this.traced;
    told.cause = cause;
    told.at = this.now;
    told.process = cell === null ? null : cell.id;
    told.incarnation = cell === null ? 0 : cell.incarnation;
    told.event = event;
    this.#listener(told);
    return this.traced;
  }
}
