/** What all parts of a world work on: its time, its processes, the queue of what is to happen, the record of what has. */
import TinyQueue from "tinyqueue";
import { present } from "../base/assert.ts";
import type { Micros } from "../base/units.ts";
import { type Cell, earlier, NEVER, type Pending, type PendingKind } from "./cell.ts";
import type { ProcessId, Settings } from "./command.ts";
import type { AnyEvent, TraceEvent } from "./events.ts";

/** Hears of each event when it happens. The object is the same at every call: read it, or keep a copy. */
export type Listener = (traced: TraceEvent) => void;

export class Core {
  readonly cells = new Map<ProcessId, Cell>();
  readonly queue = new TinyQueue<Pending>([], earlier);
  /** Whether anybody listens: if not, events need not be built. */
  readonly isHeard: boolean;
  settings: Settings;
  /**
   * Instants outgrow what an engine keeps as small integers after some minutes. A field that has held `NEVER` holds
   * doubles, and so does what is first reckoned from it: nothing has to be compiled again when that moment comes.
   */
  now: Micros = NEVER;
  /** How many events were queued so far, and how many put on record. */
  seq = 0;
  traced = 0;
  /** The trace event that what happens now is put down to. */
  cause = 0;
  readonly #listener: Listener | null;
  /** What the listener is told, filled in anew for each event: there are a hundred of them for one write. */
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

  /** Puts an event on record, as an effect of what happens now. */
  tell(cell: Cell | null, event: AnyEvent): number {
    return this.emit(cell, this.cause, event);
  }

  /** @returns the event's id; 0 when nobody listens */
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
