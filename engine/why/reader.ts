/** Query helpers over a chart's tables: events, causal chains, notes, messages and log entries. */
import type { Micros } from "../base/units.ts";
import { type Chart, type ChartBand, covers, NO_LANE } from "../chart/chart.ts";
import { cell, firstRow } from "../chart/table.ts";
import { isFault, type FlightKind, type Note } from "../trace/view.ts";

export interface Spot {
  readonly at: Micros;
  readonly lane: number;
}

export type ChartMessage = NonNullable<ReturnType<ChartReader["message"]>>;
export type EntryCopy = ReturnType<ChartReader["copy"]>;

export class ChartReader {
  readonly chart: Chart;
  readonly faults: readonly Note[];

  constructor(chart: Chart) {
    this.chart = chart;
    this.faults = chart.notes.filter(isFault);
  }

  /** Whether the event is in the detail window. */
  has(event: number): boolean {
    return event >= this.chart.first && event < this.chart.first + this.chart.events.size;
  }

  at(event: number): Micros {
    return cell(this.chart.events.at, event - this.chart.first);
  }

  lane(event: number): number {
    return this.chart.events.lane[event - this.chart.first] ?? NO_LANE;
  }

  spot(event: number): Spot {
    return { at: this.at(event), lane: this.lane(event) };
  }

  cause(event: number): number {
    return this.chart.events.cause[event - this.chart.first] ?? 0;
  }

  type(event: number): string {
    return this.#text(this.chart.events.type, event - this.chart.first);
  }

  /**
   * The causal chain, newest first. It ends at the first event at or before `since`, plus its causes at that instant.
   */
  chain(event: number, since: Micros = -1): number[] {
    const chain: number[] = [];
    for (let link = event; this.has(link); link = this.cause(link)) {
      chain.push(link);
      if (this.at(link) <= since && this.at(this.cause(link)) < this.at(link)) break;
    }
    return chain;
  }

  /** The first event at or after `at`. */
  eventFrom(at: Micros): number {
    const { events, first } = this.chart;
    return first + firstRow(events.size, (row) => cell(events.at, row) >= at);
  }

  /** The first server event at exactly this time, or 0. */
  serverEventAt(at: Micros): number {
    for (let event = this.eventFrom(at); this.at(event) === at; event += 1)
      if (this.chart.lanes[this.lane(event)]?.kind === "server") return event;
    return 0;
  }

  laneOf(id: unknown): number {
    return this.chart.lanes.findIndex((lane) => lane.id === id);
  }

  id(lane: number): string {
    return this.chart.lanes[lane]?.id ?? "";
  }

  note(event: number): Note | undefined {
    const { notes } = this.chart;
    const note = notes[firstRow(notes.length, (row) => (notes[row]?.event ?? 0) > event) - 1];
    return note?.event === event ? note : undefined;
  }

  notesIn(from: Micros, to: Micros): Note[] {
    const { notes } = this.chart;
    const place = (at: Micros): number => firstRow(notes.length, (row) => (notes[row]?.at ?? 0) >= at);
    return notes.slice(place(from), place(to + 1));
  }

  /** The notes on a chain's events and on their direct effects, oldest first. */
  notesAlong(chain: readonly number[]): Note[] {
    const [links, last = 0] = [new Set(chain), chain[0]];
    return this.notesIn(this.at(chain.at(-1) ?? 0), this.at(last)).filter(
      ({ event }) => event <= last && (links.has(event) || links.has(this.cause(event))),
    );
  }

  bandsAt(at: Micros, ...kinds: ChartBand["kind"][]): ChartBand[] {
    return this.chart.bands.filter((band) => covers(band, at) && kinds.includes(band.kind));
  }

  message(row: number) {
    const table = this.chart.messages;
    if (table.id[row] === undefined) return undefined;
    return {
      sent: cell(table.sent, row),
      ended: cell(table.ended, row),
      from: cell(table.from, row),
      to: cell(table.to, row),
      sentAt: cell(table.sentAt, row),
      leftAt: cell(table.leftAt, row),
      endsAt: cell(table.endsAt, row),
      term: cell(table.term, row),
      kind: this.#text(table.kind, row) as FlightKind,
      label: this.#text(table.label, row),
      lost: this.#text(table.lost, row),
    };
  }

  /** The message that this event sent, received or lost. */
  messageOf(event: number): ChartMessage | undefined {
    const { sent, ended, size } = this.chart.messages;
    const type = this.type(event);
    if (type === "lost") return this.message(ended.indexOf(event));
    const sending = type === "delivered" || type === "buffered" ? this.cause(event) : event;
    const row = firstRow(size, (one) => cell(sent, one) >= sending);
    return sent[row] === sending ? this.message(row) : undefined;
  }

  copy(row: number) {
    const table = this.chart.entries;
    return {
      lane: cell(table.lane, row),
      from: cell(table.from, row),
      to: cell(table.to, row),
      began: cell(table.began, row),
      ended: cell(table.ended, row),
      index: cell(table.index, row),
      term: cell(table.term, row),
      label: this.#text(table.label, row),
    };
  }

  /** The log entry copies whose `column` equals `value`, oldest first. */
  copies(column: "index" | "began" | "ended", value: number): EntryCopy[] {
    const [values, copies] = [this.chart.entries[column], [] as EntryCopy[]];
    for (let row = values.indexOf(value); row >= 0; row = values.indexOf(value, row + 1)) copies.push(this.copy(row));
    return copies;
  }

  /** The last entries of a log, oldest first. */
  logAt(lane: number, at: Micros, most: number): EntryCopy[] {
    const [table, log] = [this.chart.entries, [] as EntryCopy[]];
    for (
      let row = firstRow(table.size, (one) => cell(table.from, one) > at) - 1;
      row >= 0 && log.length < most;
      row -= 1
    )
      if (table.lane[row] === lane && cell(table.to, row) > at) log.unshift(this.copy(row));
    return log;
  }

  #text(column: Float64Array, row: number): string {
    return this.chart.texts[cell(column, row)] ?? "";
  }
}
