/** Builds a chart's detail tables: every event, message, timer, fsync and log entry in a window of the run. */
import type { Micros } from "../base/units.ts";
import type { ProcessId } from "../bus/command.ts";
import type { Message } from "../raft/types.ts";
import type { EntryShown } from "../replica/events.ts";
import { describeMessage, describeSegment } from "../run/fold/describe.ts";
import type { TraceEvent, SimulatorEvent } from "../bus/events.ts";
import type { Described, DescribeData } from "../systems/contract/describe.ts";
import { namedChange } from "../trace/names.ts";
import { type Chart, COLUMNS, OPEN, type Tables } from "./chart.ts";
import type { LaneIndex } from "./lanes.ts";
import { cell, TableBuilder, StringPool } from "./table.ts";

type Sent = SimulatorEvent & { readonly type: "sent" };

export function describeSent({ segment, body }: Sent, describe: DescribeData): Described {
  return segment === null ? describeMessage(body as Message, describe) : describeSegment(segment, describe);
}

export class DetailBuilder {
  first = 0;
  readonly #lanes: LaneIndex;
  readonly #describe: DescribeData;
  readonly #nameOf: (id: ProcessId) => string;
  readonly #texts = new StringPool();
  readonly #events = new TableBuilder(COLUMNS.events);
  readonly #messages = new TableBuilder(COLUMNS.messages);
  readonly #timers = new TableBuilder(COLUMNS.timers);
  readonly #syncs = new TableBuilder(COLUMNS.syncs);
  readonly #entries = new TableBuilder(COLUMNS.entries);
  /** Per lane: the table row of its running timer, and the rows of its log. */
  readonly #timerOf = new Map<number, number>();
  readonly #logs: number[][] = [];
  /**
   * A leader's election timer starts no election, so it is not charted. Its latest deadline is kept because the timer
   * is reset just before the leader steps down.
   */
  readonly #leaders = new Map<number, Micros>();
  /** Entry labels, keyed by "term/index". */
  readonly #labels = new Map<string, string>();

  constructor(lanes: LaneIndex, describe: DescribeData, nameOf: (id: ProcessId) => string) {
    this.#lanes = lanes;
    this.#describe = describe;
    this.#nameOf = nameOf;
  }

  get size(): number {
    return this.#events.size;
  }

  add(traced: TraceEvent, lane: number): void {
    const { id, at, cause, event } = traced;
    this.first ||= id;
    const row = this.#events.addRow();
    const { columns } = this.#events;
    columns.at[row] = at;
    columns.cause[row] = cause;
    columns.lane[row] = lane;
    columns.type[row] = this.#texts.numberOf(event.type);
    this.#addMessage(traced, lane);
    this.#addTimerOrSync(traced, lane);
    this.#addLog(traced, lane);
  }

  tables(): Tables & Pick<Chart, "first" | "texts"> {
    return {
      first: this.first,
      texts: [...this.#texts.all],
      events: this.#events.table(),
      messages: this.#messages.table(),
      timers: this.#timers.table(),
      syncs: this.#syncs.table(),
      entries: this.#entries.table(),
    };
  }

  #addMessage({ id, at, event }: TraceEvent, lane: number): void {
    switch (event.type) {
      case "sent":
        return this.#onSent(id, at, lane, event);
      case "held":
      case "stalled":
        return this.#setFlight(event.message, OPEN, OPEN);
      case "released":
        return this.#setFlight(event.message, at, event.arrivesAt);
      case "buffered":
      case "delivered":
        return this.#onArrival(event.message, id, at, null);
      case "lost":
        return this.#onArrival(event.message, id, at, event.why);
      default:
    }
  }

  #setFlight(message: number, leftAt: Micros, endsAt: Micros): void {
    const row = this.#rowOf(message);
    if (row === null) return;
    this.#messages.columns.leftAt[row] = leftAt;
    this.#messages.columns.endsAt[row] = endsAt;
  }

  #onArrival(message: number, id: number, at: Micros, whyLost: string | null): void {
    const row = this.#rowOf(message);
    if (row === null) return;
    const { ended, leftAt, endsAt, lost } = this.#messages.columns;
    // A message buffered for a paused process keeps its first arrival time.
    if (ended[row] === 0) {
      leftAt[row] = Math.min(cell(leftAt, row), at);
      endsAt[row] = at;
    }
    if (whyLost !== null) lost[row] = this.#texts.numberOf(whyLost);
    ended[row] = id;
  }

  /** Message ids are consecutive. Returns null for a message that was sent before the detail window. */
  #rowOf(message: number): number | null {
    const { id } = this.#messages.columns;
    const row = message - cell(id, 0);
    return id[row] === message ? row : null;
  }

  #onSent(sent: number, sentAt: Micros, from: number, event: Sent): void {
    const { kind, figures, entryTerms } = describeSent(event, this.#describe);
    const row = this.#messages.addRow();
    const { columns } = this.#messages;
    let label = figures["error"] ?? figures["value"];
    if (entryTerms.length > 0) {
      const carried = entryTerms.map((term, i) => this.#labels.get(`${term}/${Number(figures["prevIndex"]) + 1 + i}`));
      label ??= carried.filter(Boolean).join(", ");
      columns.term[row] = entryTerms.at(carried.findLastIndex(Boolean)) ?? 0;
    }
    columns.id[row] = event.message;
    columns.sent[row] = sent;
    columns.from[row] = from;
    columns.to[row] = this.#lanes.of(event.to);
    columns.sentAt[row] = sentAt;
    columns.leftAt[row] = event.arrivesAt === null ? OPEN : sentAt;
    columns.endsAt[row] = event.arrivesAt ?? OPEN;
    columns.kind[row] = this.#texts.numberOf(kind);
    columns.label[row] = this.#texts.numberOf(String(label ?? ""));
    columns.lost[row] = this.#texts.numberOf(event.lost ?? "");
  }

  #addTimerOrSync({ id, at, event }: TraceEvent, lane: number): void {
    switch (event.type) {
      case "sync-began":
        return this.#addSync(lane, id, at, event.endsAt);
      case "timer-set":
        if (event.timer === "heartbeat") return this.#onLeaderTimer(lane, at);
        if (this.#leaders.has(lane)) return void this.#leaders.set(lane, at + event.firesIn);
        return this.#setTimer(lane, at, at + event.firesIn);
      case "role-changed":
        if (event.role === "leader") return this.#onLeaderTimer(lane, at);
        if (event.from === "leader") this.#setTimer(lane, at, this.#leaders.get(lane) ?? at);
        return void this.#leaders.delete(lane);
      case "crashed":
      case "panicked":
      case "retired":
        this.#leaders.delete(lane);
        return this.#stopTimer(lane, at);
      case "paused":
        return this.#stopTimer(lane, at);
      default:
    }
  }

  #addSync(lane: number, began: number, from: Micros, to: Micros): void {
    const row = this.#syncs.addRow();
    const { columns } = this.#syncs;
    columns.lane[row] = lane;
    columns.from[row] = from;
    columns.to[row] = to;
    columns.began[row] = began;
  }

  #onLeaderTimer(lane: number, at: Micros): void {
    this.#leaders.set(lane, at);
    this.#stopTimer(lane, at);
  }

  #setTimer(lane: number, from: Micros, firesAt: Micros): void {
    this.#stopTimer(lane, from);
    const row = this.#timers.addRow();
    const { columns } = this.#timers;
    columns.lane[row] = lane;
    columns.from[row] = from;
    columns.to[row] = columns.firesAt[row] = firesAt;
    this.#timerOf.set(lane, row);
  }

  #stopTimer(lane: number, at: Micros): void {
    const row = this.#timerOf.get(lane);
    const { to } = this.#timers.columns;
    if (row !== undefined) to[row] = Math.min(cell(to, row), at);
  }

  #addLog(traced: TraceEvent, lane: number): void {
    const { event } = traced;
    switch (event.type) {
      case "entries-shown":
        return this.#append(traced, lane, event.entries);
      case "entries-truncated":
        return this.#truncateLog(traced, lane, event.from);
      case "wiped":
      case "retired":
      case "snapshot-restored":
        return this.#truncateLog(traced, lane, 0);
      case "recovered": {
        // Entries that replaced others are lost if they were not synced, and the disk brings the older ones back.
        const { index: indexes, term: terms } = this.#entries.columns;
        const shown = new Map(this.#logs[lane]?.map((row) => [cell(indexes, row), cell(terms, row)]));
        const differing = event.entries.find(({ index, term }) => (shown.get(index) ?? term) !== term);
        this.#truncateLog(traced, lane, differing?.index ?? (event.entries.at(-1) ?? event.snapshot).index + 1);
        const last = this.#entries.columns.index[this.#logs[lane]?.at(-1) ?? -1] ?? 0;
        return this.#append(
          traced,
          lane,
          event.entries.filter(({ index }) => index > last),
        );
      }
      default:
    }
  }

  #append({ id, at }: TraceEvent, lane: number, entries: readonly EntryShown[]): void {
    const log = (this.#logs[lane] ??= []);
    for (const { index, term, label: given } of entries) {
      const label = given.startsWith("publish ") ? namedChange(given, this.#nameOf) : given;
      this.#labels.set(`${term}/${index}`, label);
      const row = this.#entries.addRow();
      const { columns } = this.#entries;
      columns.lane[row] = lane;
      columns.from[row] = at;
      columns.to[row] = OPEN;
      columns.began[row] = id;
      columns.index[row] = index;
      columns.term[row] = term;
      columns.label[row] = this.#texts.numberOf(label);
      log.push(row);
    }
  }

  #truncateLog({ id, at }: TraceEvent, lane: number, from: number): void {
    const [log = [], { index, to, ended }] = [this.#logs[lane], this.#entries.columns];
    const gone = log.splice(log.findLastIndex((row) => cell(index, row) < from) + 1);
    for (const row of gone) [to[row], ended[row]] = [at, id];
  }
}
