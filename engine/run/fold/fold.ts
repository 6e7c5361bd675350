/**
 * The trace reducer: folds trace events into the view model and produces deltas for the page.
 *
 * It never queries a process, so the view shows only what is in the trace. It handles hundreds of thousands of events a
 * second, so drafts are mutated in place and copied once per frame, when a delta is taken.
 *
 * It is here and not in `trace/` because it needs the event types of Raft, the clients and every system.
 */
import { share } from "../../base/share.ts";
import { Tail } from "../../base/tail.ts";
import type { Micros } from "../../base/units.ts";
import type { AnyEvent, TraceEvent } from "../../bus/events.ts";
import { memberIds } from "../../systems/contract/cluster.ts";
import type { AccountWriter, PartFold, PartStates } from "../../systems/contract/fold.ts";
import { COSTS_KEPT } from "../../trace/cost.ts";
import type { PartChanges } from "../../trace/part.ts";
import type { ProcessLiveness } from "../../trace/liveness.ts";
import { SPANS_KEPT } from "../../trace/spans.ts";
import { storedUpTo } from "../../trace/stored.ts";
import {
  type Candidacy,
  type ClusterStatus,
  type Delta,
  type Flight,
  type LogCell,
  type MemberView,
  newMember,
  NO_STATUS,
  type Note,
  type NoteContent,
  type ViolationView,
} from "../../trace/view.ts";
import type { RunConfig } from "../config.ts";
import { Candidacies } from "./candidacies.ts";
import { Clients, type ClientsState, newClient } from "./clients.ts";
import { Conditions, type ConditionsView, startConditions } from "./conditions.ts";
import { Costs, type CostsState, NO_COSTS } from "./costs.ts";
import { Flights, type FlightState } from "./flights.ts";
import { NO_INTERVALS } from "./intervals.ts";
import { Logs, type LogsState } from "./logs.ts";
import { type MemberDraft, MemberViews } from "./members.ts";
import { membershipAfter, type MembershipState, NO_MEMBERSHIP } from "./membership.ts";
import { MessageFaults } from "./message-faults.ts";
import { Notes } from "./notes.ts";
import { fromEach, type Parts } from "./parts.ts";
import { SceneDetector, type SceneDetectorState } from "./scene-detector.ts";
import { Spans, type SpansState } from "./spans.ts";
import { Statuses } from "./statuses.ts";

/** Counts of message events and role changes, used to step to the next one. */
export interface Counts {
  readonly messages: number;
  readonly roles: number;
}

/** The reducer's complete state, as plain data. */
export interface FoldState {
  readonly at: Micros;
  readonly n: number;
  readonly conditions: ConditionsView;
  readonly violation: ViolationView | null;
  readonly members: readonly MemberView[];
  readonly logs: LogsState;
  readonly clients: ClientsState;
  readonly travelling: readonly FlightState[];
  readonly status: ClusterStatus;
  readonly membership: MembershipState;
  readonly spans: SpansState;
  readonly costs: CostsState;
  readonly candidacies: readonly Candidacy[];
  readonly notes: readonly Note[];
  readonly sceneDetector: SceneDetectorState;
  readonly counts: Counts;
  readonly parts: PartStates;
}

/** The part of the view that a replay is recorded from. */
export interface ViewSample {
  readonly at: Micros;
  readonly members: readonly MemberView[];
  readonly status: ClusterStatus;
  /** Only the messages and notes that are new or have changed since the last sample. */
  readonly flights: readonly Flight[];
  readonly notes: readonly Note[];
  readonly cuts: ConditionsView["cuts"];
  /** The run's main part, in full. It is the same object until it changes. */
  readonly parts: PartChanges | undefined;
}

export class Fold {
  #at: Micros = 0;
  #n = 0;
  #messages: number;
  #violation: ViolationView | null;
  #membership: MembershipState;
  /** The values in the last delta. Changes are detected by identity. */
  #published: Partial<Delta> = {};
  readonly #conditions: Conditions;
  readonly #notes: Notes;
  readonly #sceneDetector: SceneDetector;
  readonly #spans: Spans;
  readonly #statuses: Statuses;
  readonly #costs: Costs;
  readonly #candidacies: Candidacies;
  readonly #logs: Logs;
  readonly #clients: Clients;
  readonly #members: MemberViews;
  readonly #flights: Flights;
  readonly #messageFaults: MessageFaults | undefined;
  readonly #parts: Parts;
  readonly #folds: readonly PartFold<unknown>[];
  readonly #main: readonly [id: string, fold: PartFold<unknown>] | undefined;
  #sampledPart: PartChanges | undefined;

  /** @param isComplete whether to keep the whole account, instead of its latest part */
  constructor(config: RunConfig, parts: Parts, state: FoldState = startState(config, parts), isComplete = false) {
    this.#folds = Object.values<PartFold<unknown>>(parts.folds);
    this.#main = Object.entries<PartFold<unknown>>(parts.folds).at(-1);
    this.#parts = parts;
    this.#violation = state.violation;
    this.#membership = state.membership;
    this.#messages = state.counts.messages;
    const cluster = () => ({ members: this.#members.all(), cuts: new Set(this.#conditions.view.cuts) });
    this.#sceneDetector = new SceneDetector(state.sceneDetector, config, cluster, isComplete);
    this.#notes = new Notes(state.notes, (note) => this.#sceneDetector.onNote(note));
    this.#spans = new Spans(state.spans, isComplete ? Number.POSITIVE_INFINITY : SPANS_KEPT);
    this.#statuses = new Statuses(
      state.status,
      this.#spans,
      parts.clients.concat(parts.spareClients ?? []),
      cluster,
      this.#main?.[1] ?? {},
    );
    this.#candidacies = new Candidacies(state.candidacies, state.conditions.timing);
    this.#logs = new Logs(state.logs);
    this.#clients = new Clients(this.#notes, state.clients, isComplete);
    const seenBy = { logs: this.#logs, clients: this.#clients, notes: this.#notes };
    this.#members = new MemberViews(seenBy, state.members, state.counts.roles);
    this.#conditions = new Conditions(config, this.#members, this.#notes, state.conditions, parts.logsAside === true);
    const sources = {
      conditions: this.#conditions,
      members: this.#members,
      statuses: this.#statuses,
      candidacies: this.#candidacies,
      logs: this.#logs,
    };
    this.#costs = new Costs(state.costs, { ...sources, parts }, isComplete ? Number.POSITIVE_INFINITY : COSTS_KEPT);
    this.#published = this.#wholeValues();
    this.#flights = new Flights(parts.describe, state.travelling);
    this.#messageFaults = config.lab && new MessageFaults(parts.clients, this.#flights, this.#spans, this.#notes);
    this.#folds.at(-1)?.attach?.(this.#writer(isComplete));
  }

  #writer(isComplete: boolean): AccountWriter {
    return {
      isComplete,
      status: () => this.#statuses.view,
      faultOf: (process) => this.#statuses.faultOf(process),
      setSpan: (process, slot, state, at, event) => {
        this.#spans.set(process, slot, state, at, event);
        this.#statuses.isStale ||= slot === "primary";
      },
      note: (note, where) => {
        if (where !== "account") this.#notes.emit({ ...note, id: note.event }, note);
        if (where !== "log") this.#sceneDetector.addCandidate(note);
      },
    };
  }

  /** The number of notable events so far. */
  get eventCount(): number {
    return this.#sceneDetector.count;
  }

  get candidacies(): readonly Candidacy[] {
    return this.#candidacies.all;
  }

  get counts(): Counts {
    return { messages: this.#messages, roles: this.#members.roles };
  }

  get watchCount(): number {
    return this.#folds.reduce((sum, fold) => sum + (fold.watchCount ?? 0), 0);
  }

  get parts(): Parts["folds"] {
    return this.#parts.folds;
  }

  /** The notes since the last call, for a reader that takes no deltas. */
  takeNotes(): readonly Note[] {
    return this.#notes.takeFresh();
  }

  /** Sets the position that the reducer has reached and the current invariant violation. */
  settle(at: Micros, n: number, violation: ViolationView | null): void {
    this.#at = at;
    this.#n = n;
    for (const fold of this.#folds) fold.settle(at);
    this.#costs.settle(at);
    this.#sceneDetector.settle();
    if (violation?.event !== this.#violation?.event) this.#violation = violation;
  }

  add(traced: TraceEvent): void {
    this.#add(traced);
    this.#sceneDetector.settle();
  }

  #add(traced: TraceEvent): void {
    this.#at = traced.at;
    if (this.#folds.length > 0) this.#addToParts(traced);
    this.#costs.addToWrites(traced);
    const { process, event } = traced;
    if (this.#addMessage(traced, event)) return;
    // Nine in ten of the remaining events belong to members, so look there first.
    const member = process === null ? null : this.#members.draft(process);
    if (member !== null) {
      if (event.type === "crashed") this.#keepStored(member);
      if (event.type === "synced") this.#candidacies.onSynced(member);
      this.#conditions.addOfMember(traced, member, event);
      if (this.#members.addFrequent(traced, member, event)) return this.#costs.addFrequent(traced, member, event);
      this.#addMember(traced, member);
      this.#membership = membershipAfter(this.#membership, member, event, this.#members);
    } else if (process === null) {
      this.#conditions.add(traced, event);
      if (event.type === "founded") this.#membership = NO_MEMBERSHIP;
    } else this.#addClient(traced, process);
    this.#statuses.add(traced);
    if (member !== null || process === null) this.#costs.add(traced);
  }

  /** A crash keeps all that is on disk, even if the member was paused before it could learn of it. */
  #keepStored(member: MemberDraft): void {
    const termAt = (index: number): number | undefined => this.#logs.cellAt(member.id, index)?.term;
    member.durable = storedUpTo(member, this.#conditions.view.slow, this.#at, termAt);
  }

  #addClient(traced: TraceEvent, process: MemberDraft["id"]): void {
    const { event } = traced;
    const { type } = event;
    if (type === "spawned" && this.#parts.spareClients?.includes(process)) return this.#clients.spawn(process);
    if (type === "spawned") return this.#members.spawn(traced, process);
    const client = this.#clients.draft(process);
    // Other processes, such as a lab's resource or a Redis sentinel, are not in the cluster view.
    if (client === null) return;
    this.#notes.addCommandNote(traced);
    this.#sceneDetector.onEvent(traced);
    client.liveness = LIVENESS[type] ?? client.liveness;
    if (type === "crashed" || type === "panicked") return this.#clients.onCrash(client, traced.at);
    this.#clients.add(traced, client, event);
  }

  #addToParts(traced: TraceEvent): void {
    let note: NoteContent | null = null;
    for (const fold of this.#folds) note = fold.add(traced);
    if (note !== null) this.#notes.emit(traced, note);
  }

  #addMember(traced: TraceEvent, member: MemberDraft): void {
    const { event } = traced;
    this.#notes.addCommandNote(traced);
    this.#sceneDetector.onEvent(traced);
    if (event.type === "disk") return this.#conditions.add(traced, event);
    this.#candidacies.add(traced, member, event);
    if (event.type === "retired") return this.#members.retire(member.id);
    member.liveness = LIVENESS[event.type] ?? member.liveness;
    this.#members.addRunState(traced, member, event);
    this.#members.add(traced, member, event);
    // The event reports the vote on disk, which a member with this rule off does not load.
    if (event.type === "recovered" && this.#conditions.view.settings.broken.includes("forget-vote"))
      member.votedFor = null;
  }

  /** What changed since the last call. */
  delta(): Delta {
    const { members, gone } = this.#members.takeChanges();
    const { flights, landed } = this.#flights.takeChanges(this.#at);
    const logs = this.#logs.takeChanges();
    const clients = this.#clients.takeChanges();
    const notes = this.#notes.takeFresh();
    const parts = fromEach(this.#parts, (fold) => fold.delta());
    const scenes = this.#sceneDetector.takeFresh();
    const lists = {
      members,
      gone,
      logs,
      clients,
      flights,
      landed,
      spans: this.#spans.kept.takeChanges(),
      cost: this.#costs.delta(),
      candidacies: this.#candidacies.takeChanges(),
      notes,
      scenes,
      parts,
    };
    const published = this.#published;
    this.#published = this.#wholeValues();
    const delta: Delta & Record<string, unknown> = { whole: false, at: this.#at, n: this.#n };
    for (const [name, list] of Object.entries(lists satisfies { [K in keyof Delta]?: Delta[K] | null }))
      if ((Array.isArray(list) ? list : Object.keys(list ?? {})).length > 0) delta[name] = list;
    for (const [name, value] of Object.entries(this.#published))
      if (value !== published[name as keyof Delta]) delta[name] = value;
    return delta;
  }

  /** The values that a delta replaces as a whole. */
  #wholeValues(): Partial<Delta> {
    const membership = this.#membership.places;
    const turnout = share(this.#published.turnout, this.#costs.turnout) ?? null;
    return { ...this.#conditions.view, membership, turnout, violation: this.#violation, status: this.#statuses.view };
  }

  /** The complete view, for a receiver with no prior state. */
  keyframe(): Delta {
    this.delta();
    return {
      whole: true,
      at: this.#at,
      n: this.#n,
      members: this.#members.all(),
      logs: this.#logs.all(),
      clients: this.#clients.all(),
      flights: this.#flights.all(this.#at),
      ...this.#wholeValues(),
      spans: { changed: this.#spans.kept.all() },
      cost: this.#costs.keyframe(),
      candidacies: this.#candidacies.all,
      notes: this.#notes.state(),
      scenes: this.#sceneDetector.state().scenes,
      parts: fromEach(this.#parts, (fold) => fold.keyframe()),
    };
  }

  /** Much cheaper than a keyframe, for a reader that looks after every instant and takes no deltas. */
  sample(): ViewSample {
    const notes = this.#notes.takeFresh();
    const [id, main] = this.#main ?? [];
    if (id !== undefined && main !== undefined && (main.delta() !== null || this.#sampledPart === undefined))
      this.#sampledPart = { [id]: main.keyframe() };
    return {
      at: this.#at,
      members: this.#members.all(),
      flights: this.#flights.takeChanges(this.#at).flights,
      notes,
      status: this.#statuses.view,
      cuts: this.#conditions.view.cuts,
      parts: this.#sampledPart,
    };
  }

  search(query: string): PartChanges {
    return fromEach(this.#parts, (fold) => fold.search?.(query) ?? null);
  }

  state(): FoldState {
    return {
      at: this.#at,
      n: this.#n,
      conditions: this.#conditions.view,
      violation: this.#violation,
      members: this.#members.state(),
      logs: this.#logs.state(),
      clients: this.#clients.state(),
      travelling: this.#flights.state(),
      status: this.#statuses.view,
      membership: this.#membership,
      spans: this.#spans.state(),
      costs: this.#costs.state(),
      candidacies: this.#candidacies.all,
      notes: this.#notes.state(),
      sceneDetector: this.#sceneDetector.state(),
      counts: this.counts,
      parts: fromEach(this.#parts, (fold) => fold.state()),
    };
  }

  /** @returns whether the event was a message event */
  #addMessage(traced: TraceEvent, event: AnyEvent): boolean {
    switch (event.type) {
      case "sent":
        this.#messages += 1;
        this.#flights.onSend(traced, event);
        this.#costs.causes.onSend(traced, event);
        return true;
      case "delivered":
        this.#messages += 1;
        this.#costs.causes.onArrival(this.#flights.land(event.message), traced.at);
        return true;
      case "buffered":
        this.#costs.causes.onArrival(this.#flights.land(event.message), traced.at);
        return true;
      case "lost":
        this.#messages += 1;
        this.#messageFaults?.add(traced, event.message);
        this.#costs.causes.onLoss(this.#flights.get(event.message), event.why);
        this.#flights.onLoss(traced.at, event.message, event.why);
        return true;
      case "held":
      case "stalled":
        if (event.type === "held") this.#messageFaults?.add(traced, event.message);
        this.#flights.onHold(traced.at, event.message);
        return true;
      case "released":
        this.#messageFaults?.add(traced, event.message);
        this.#flights.onRelease(traced.at, event.message, event.arrivesAt);
        return true;
      default:
        return false;
    }
  }
}

/** The liveness of a member or client after each of these events. */
const LIVENESS: Readonly<Partial<Record<AnyEvent["type"], ProcessLiveness>>> = {
  booted: "running",
  resumed: "running",
  paused: "paused",
  crashed: "crashed",
  panicked: "panicked",
};

function startState(config: RunConfig, { clients }: Parts): FoldState {
  const members = memberIds(config);
  return {
    at: 0,
    n: 0,
    conditions: startConditions(config),
    violation: null,
    members: members.map(newMember),
    logs: members.map((id) => [id, new Tail<LogCell>(1).state()] as const),
    clients: { clients: clients.map(newClient), owners: [] },
    travelling: [],
    status: NO_STATUS,
    membership: NO_MEMBERSHIP,
    spans: NO_INTERVALS,
    costs: NO_COSTS,
    candidacies: [],
    notes: [],
    sceneDetector: { scenes: [], reported: [] },
    counts: { messages: 0, roles: 0 },
    parts: {},
  };
}
