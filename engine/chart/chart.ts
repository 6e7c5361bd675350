/**
 * A chart is the plain data behind the space-time diagram and the "Why?" explanations. Its summary (the account and
 * its faults) covers the whole run; its detail tables may cover only a window.
 *
 * Lanes are referred to by their index in `lanes`, strings in tables by their index in `texts`, and events by their
 * trace id. Event 0 means none.
 */
import type { Micros } from "../base/units.ts";
import type { RunSpec } from "../run/config.ts";
import type { Recorded } from "../bus/command.ts";
import type { TimeSpan } from "../story/track.ts";
import type { Account } from "../trace/account.ts";
import type { Hold } from "../trace/lab-view.ts";
import type { Span } from "../trace/spans.ts";
import type { Note, ViolationView } from "../trace/view.ts";
import type { ColumnTable } from "./table.ts";

/** The end time of an interval that has not ended. */
export const OPEN = Number.POSITIVE_INFINITY;
/** The lane of events that belong to no single process. */
export const NO_LANE = -1;

export type ChartInterval = TimeSpan;

export interface ChartRequest {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
  readonly until: Micros;
  /** A time that the detail window must include. */
  readonly around: Micros;
}

export interface ChartLane {
  readonly id: string;
  readonly name: string;
  readonly kind: "client" | "resource" | "server" | "leases";
  /** False for a server that was never started and for a client that never sent a message. */
  readonly used: boolean;
}

/** A span or hold of the account, on its lane. */
type OnLane<Item> = Omit<Item, "to"> & ChartInterval & { readonly lane: number };
/** An explanation is about a whole leadership, belief or partition, so its parts are joined: see `bands.ts`. */
export type ChartBand = OnLane<Span> & { readonly receiver: number };
export type Grant = OnLane<Hold>;

export const COLUMNS = {
  events: ["at", "cause", "lane", "type"],
  /** `leftAt` is after `sentAt` if the message was held. If `lost` gives a reason, `endsAt` is its due arrival time. */
  messages: ["id", "sent", "ended", "from", "to", "sentAt", "leftAt", "endsAt", "kind", "label", "term", "lost"],
  /** Election timers. `to` is when the timer was reset or fired. */
  timers: ["lane", "from", "to", "firesAt"],
  syncs: ["lane", "from", "to", "began"],
  /** One row per log entry per server. */
  entries: ["lane", "from", "to", "began", "ended", "index", "term", "label"],
} as const;

export type Tables = { readonly [Name in keyof typeof COLUMNS]: ColumnTable<(typeof COLUMNS)[Name][number]> };

export interface Chart extends Tables {
  readonly endsAt: Micros;
  readonly lanes: readonly ChartLane[];
  readonly bands: readonly ChartBand[];
  readonly grants: readonly Grant[];
  readonly cuts: readonly ChartBand[];
  readonly account: Account;
  /** Sorted by event id. Outside the detail window, only faults are kept. */
  readonly notes: readonly Note[];
  /** The id of the trace event for each recorded command. */
  readonly commands: readonly number[];
  readonly violation: ViolationView | null;
  readonly detail: ChartInterval;
  /** The id of the first row of `events`. */
  readonly first: number;
  readonly texts: readonly string[];
}

export function covers({ from, to }: ChartInterval, at: Micros): boolean {
  return from <= at && at < to;
}

export function intersects(a: ChartInterval, b: ChartInterval): boolean {
  return a.from <= b.to && b.from < a.to;
}
