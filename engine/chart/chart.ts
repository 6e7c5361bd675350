/**
 * A run laid out in space and time: all that a diagram draws and a "why?" is answered from. Plain data.
 *
 * Its summary (bands, holds, cuts, writes, faults) is of the whole run; its detail may be of a stretch only. Lanes are
 * named by their place in `lanes`, texts in tables by theirs in `texts`, events by their id in the trace; 0 is no event.
 */
import type { Micros } from "../base/units.ts";
import type { RunSpec } from "../scenario/config.ts";
import type { Recorded } from "../sim/command.ts";
import type { HoldLease, Overlap, ResourceWrite } from "../trace/lab-view.ts";
import type { Note, ViolationView } from "../trace/view.ts";
import type { Table } from "./table.ts";

/** The end of what still lasts. */
export const OPEN = Number.POSITIVE_INFINITY;
/** The lane of what concerns no single process. */
export const NO_LANE = -1;

export interface Stretch {
  readonly from: Micros;
  readonly to: Micros;
}

export interface Wanted {
  readonly spec: RunSpec;
  readonly commands: readonly Recorded[];
  readonly until: Micros;
  /** The instant that must be in the detail. */
  readonly around: Micros;
}

export interface Lane {
  readonly id: string;
  readonly name: string;
  readonly kind: "client" | "resource" | "server" | "leases";
  /** False for a machine that was never switched on, and a client that never spoke. */
  readonly used: boolean;
}

export interface Band extends Stretch {
  readonly lane: number;
  readonly kind: "leads" | "asks" | "primary" | "down" | "paused" | "cut" | "waits" | "believes";
  /** The events with which it began and ended. */
  readonly began: number;
  readonly ended: number;
  readonly term?: number;
  /** Of a cut: the lanes that this one has lost. */
  readonly others?: readonly number[];
  /** Of a belief in a lock whose truth is not followed. */
  readonly unjudged?: boolean;
}

/** What the servers grant: a lock on its holder's lane, or a lease. */
export interface Grant extends Stretch {
  readonly lane: number;
  readonly name: string;
  readonly began: number;
  readonly leases: readonly HoldLease[];
  readonly expired: boolean;
}

/** One direction of a link. */
export interface Cut extends Stretch {
  readonly sender: number;
  readonly receiver: number;
  readonly began: number;
  readonly ended: number;
}

export const COLUMNS = {
  events: ["at", "cause", "lane", "type"],
  /** `leftAt` is later than `sentAt` if it had to wait. `lost` names why; then `endsAt` is when it would have arrived. */
  messages: ["id", "sent", "ended", "from", "to", "sentAt", "leftAt", "endsAt", "kind", "label", "term", "lost"],
  /** Election timers: `to` is when one was set anew, or ran out. */
  timers: ["lane", "from", "to", "firesAt"],
  syncs: ["lane", "from", "to", "began"],
  /** Each copy of each log entry. */
  entries: ["lane", "from", "to", "began", "ended", "index", "term", "label"],
} as const;

export type Tables = { readonly [Name in keyof typeof COLUMNS]: Table<(typeof COLUMNS)[Name][number]> };

export interface Chart extends Tables {
  readonly endsAt: Micros;
  readonly lanes: readonly Lane[];
  readonly bands: readonly Band[];
  readonly grants: readonly Grant[];
  readonly cuts: readonly Cut[];
  readonly writes: readonly ResourceWrite[];
  readonly overlaps: readonly Overlap[];
  /** By event. Outside the detail, only faults. */
  readonly notes: readonly Note[];
  /** The event with which each command of the record was given. */
  readonly commands: readonly number[];
  readonly violation: ViolationView | null;
  readonly detail: Stretch;
  /** The id of the first row of `events`. */
  readonly first: number;
  readonly texts: readonly string[];
}

export function covers({ from, to }: Stretch, at: Micros): boolean {
  return from <= at && at < to;
}

export function meet(a: Stretch, b: Stretch): boolean {
  return a.from <= b.to && b.from < a.to;
}

export function isFault({ means }: Note): boolean {
  return means === "harm" || means === "fault";
}
