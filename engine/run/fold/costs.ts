/** Collects what faults have cost, from the trace and from what the rest of the fold has made of it. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import type { WriteTracker } from "../../systems/contract/fold.ts";
import type { CostView, DiskWait, LeaderChange, SlowLink } from "../../trace/cost.ts";
import type { PartChange, TableChange } from "../../trace/part.ts";
import { TrackedMap } from "../../trace/tracked-map.ts";
import type { MemberView, Turnout } from "../../trace/view.ts";
import type { ConditionsView } from "./conditions.ts";
import { type CauseSources, ElectionCauses, type ElectionCausesState, NO_CAUSES } from "./election-causes.ts";
import { Intervals, type IntervalsState, NO_INTERVALS } from "./intervals.ts";
import type { Logs } from "./logs.ts";
import type { Parts } from "./parts.ts";
import { quorumRoundTrip } from "./round-trip.ts";
import { updateDiskWaits, updateSlowLinks } from "./slow-spans.ts";
import { type Leadership, NO_STALLS, Stalls, type StallsState, type StallTimes } from "./stalls.ts";
import { turnoutOf } from "./turnout.ts";
import { NO_WRITES, Writes, type WritesState } from "./writes.ts";

export interface CostsState {
  readonly writes: WritesState;
  readonly openWrites: unknown;
  readonly stalls: StallsState;
  readonly leaderChanges: readonly LeaderChange[];
  readonly causes: ElectionCausesState;
  readonly diskWaits: IntervalsState<DiskWait>;
  readonly slowLinks: IntervalsState<SlowLink>;
  readonly lastElected: ProcessId | null;
  /** The leader that has begun a transfer of leadership, and drops proposals until that ends. */
  readonly handingOver: ProcessId | null;
}

export const NO_COSTS: CostsState = {
  writes: NO_WRITES,
  openWrites: null,
  stalls: NO_STALLS,
  leaderChanges: [],
  causes: NO_CAUSES,
  diskWaits: NO_INTERVALS,
  slowLinks: NO_INTERVALS,
  lastElected: null,
  handingOver: null,
};

interface Sources extends CauseSources {
  readonly logs: Logs;
  readonly parts: Parts;
}

/** The events of a member that can change who leads, or with which quorum. */
const LEADERSHIP_EVENTS: ReadonlySet<AnyEvent["type"]> = new Set([
  "booted",
  "crashed",
  "panicked",
  "paused",
  "resumed",
  "retired",
  "recovered",
  "role-changed",
  "conf-switched",
  "transfer-started",
  "transfer-aborted",
]);

export class Costs {
  readonly causes: ElectionCauses;
  readonly #sources: Sources;
  readonly #times: StallTimes;
  readonly #limit: number;
  readonly #writes: Writes;
  readonly #writeTracker: WriteTracker | undefined;
  readonly #stalls: Stalls;
  readonly #leaderChanges: TrackedMap<number, LeaderChange>;
  readonly #diskWaits: Intervals<DiskWait>;
  readonly #slowLinks: Intervals<SlowLink>;
  readonly #tables: readonly (readonly [
    string,
    Pick<TrackedMap<number, { readonly id: number }>, "takeChanges" | "all">,
  ])[];
  #lastElected: ProcessId | null;
  #handingOver: ProcessId | null;
  #seenConditions: ConditionsView;
  #counted: { readonly turnout: Turnout | null } | null = null;
  #sentCounts: CostView["writeCounts"];

  /** @param limit the number of items to keep of each kind */
  constructor(state: CostsState, sources: Sources, limit: number) {
    const { tick, heartbeatTicks, electionTicks } = sources.conditions.view.timing;
    this.#sources = sources;
    this.#times = { heartbeat: tick * heartbeatTicks, electionTimeout: tick * electionTicks };
    this.#limit = limit;
    this.#writes = new Writes(state.writes, limit);
    this.#writeTracker = sources.parts.trackWrites?.(this.#writes, state.openWrites);
    this.#stalls = new Stalls(state.stalls, this.#times, limit);
    this.#leaderChanges = new TrackedMap(state.leaderChanges);
    this.causes = new ElectionCauses(state.causes, sources, this.#times, limit);
    this.#diskWaits = new Intervals(state.diskWaits, limit);
    this.#slowLinks = new Intervals(state.slowLinks, limit);
    this.#tables = Object.entries({
      writes: this.#writes.kept,
      stalls: this.#stalls.kept,
      leaderChanges: this.#leaderChanges,
      causes: this.causes.kept,
      diskWaits: this.#diskWaits.kept,
      slowLinks: this.#slowLinks.kept,
    });
    this.#lastElected = state.lastElected;
    this.#handingOver = state.handingOver;
    this.#seenConditions = sources.conditions.view;
    this.#sentCounts = state.writes.counts;
  }

  /** The voters that answer. It depends on the same events as the leadership, so it is counted only after one of them. */
  get turnout(): Turnout | null {
    const { members, statuses, conditions } = this.#sources;
    this.#counted ??= { turnout: turnoutOf(members.all(), statuses.view.leader, conditions.view) };
    return this.#counted.turnout;
  }

  /** Call for every event. */
  addToWrites(traced: TraceEvent): void {
    this.#writeTracker?.add(traced);
  }

  /** Call after one of the events that `MemberViews.addFrequent` takes. */
  addFrequent({ at }: TraceEvent, member: MemberView, event: AnyEvent): void {
    if (this.#sources.conditions.view !== this.#seenConditions) this.#update(at);
    if (member.role !== "leader") return;
    if (event.type === "entries-shown") this.#stalls.onAppend(member.id, member.lastIndex, at);
    else if (event.type === "commit-advanced") this.#stalls.onCommit(member.id, event.to, at);
  }

  /** Call after any other event of a member or of the network has updated the status. */
  add(traced: TraceEvent): void {
    const { id, at, process, event } = traced;
    if (event.type === "transfer-started") this.#handingOver = process;
    else if (process === this.#handingOver && (event.type === "transfer-aborted" || event.type === "role-changed"))
      this.#handingOver = null;
    if (event.type === "role-changed" && event.role === "leader" && process !== null) {
      const before = this.#lastElected;
      if (before !== null) this.#leaderChanges.put({ id, at, process, term: event.term, before });
      this.#leaderChanges.limit(this.#limit);
      this.#lastElected = process;
    }
    if (LEADERSHIP_EVENTS.has(event.type) || this.#sources.conditions.view !== this.#seenConditions) this.#update(at);
    this.causes.add(traced);
  }

  settle(at: Micros): void {
    this.#stalls.settle(at);
  }

  /** What changed since the last call; null when nothing did. */
  delta(): PartChange<CostView> | null {
    let tables: Record<string, TableChange> | undefined;
    for (const [name, kept] of this.#tables) {
      const change = kept.takeChanges();
      if (change !== null) tables = { ...tables, [name]: change };
    }
    const writeCounts = this.#writes.counts;
    if (tables === undefined && writeCounts === this.#sentCounts) return null;
    const fields = writeCounts === this.#sentCounts ? {} : { writeCounts };
    this.#sentCounts = writeCounts;
    return { fields, tables: tables ?? {} };
  }

  keyframe(): PartChange<CostView> {
    return {
      fields: { writeCounts: this.#writes.counts },
      tables: Object.fromEntries(this.#tables.map(([name, kept]) => [name, { changed: kept.all() }])),
    };
  }

  state(): CostsState {
    return {
      writes: this.#writes.state(),
      openWrites: this.#writeTracker?.state() ?? null,
      stalls: this.#stalls.state(),
      leaderChanges: this.#leaderChanges.all(),
      causes: this.causes.state(),
      diskWaits: this.#diskWaits.state(),
      slowLinks: this.#slowLinks.state(),
      lastElected: this.#lastElected,
      handingOver: this.#handingOver,
    };
  }

  #update(at: Micros): void {
    const { view } = this.#sources.conditions;
    if (view !== this.#seenConditions) {
      updateDiskWaits(this.#diskWaits, view.slow.syncs, at);
      updateSlowLinks(this.#slowLinks, view, at);
      this.causes.updateDisks(at);
      this.#seenConditions = view;
    }
    this.#counted = null;
    this.#stalls.setLeader(this.#leadership(view), at);
  }

  #leadership(view: ConditionsView): Leadership | null {
    const { members, statuses, logs } = this.#sources;
    const all = members.all();
    const leader = all.find(({ id }) => id === statuses.view.leader);
    if (leader === undefined) return null;
    const { id, term, lastIndex, commit } = leader;
    const waitsLong = view.slow.syncs.some(
      (sync) => sync.id === id && sync.isSilent && sync.to - sync.from > this.#times.electionTimeout,
    );
    return {
      id,
      term,
      isBlocked: id === this.#handingOver || waitsLong,
      roundTrip: quorumRoundTrip(leader, all, view),
      uncommitted: lastIndex > commit && logs.cellAt(id, lastIndex)?.term === term ? lastIndex : null,
    };
  }
}
