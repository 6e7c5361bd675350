/**
 * Folds a run's trace events into the lock view: which clients believe that they hold the lock, the actual holder
 * according to the oracle, overlaps and their causes, the queue, each program's current step, and the resource.
 *
 * The state is plain data. Its maps are mutated in place, because with fifty clients most events concern only one.
 */
import { share } from "../../base/share.ts";
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../sim/command.ts";
import type { AnyEvent, TraceEvent } from "../../sim/events.ts";
import { isDown } from "../../sim/sim-process.ts";
import type { PartFold } from "../../systems/contract/fold.ts";
import type { Oracle, QueueEntry } from "../../systems/contract/oracle.ts";
import type { LockSystem } from "../../systems/contract/system.ts";
import {
  type Hold,
  HOLDS_SHOWN,
  type LabClientView,
  type LabServerView,
  type LabView,
  LISTED_SHOWN,
  type Overlap,
  type PrimarySpan,
  type QueuePlace,
  type QueueListing,
  type ResourceView,
  type Wait,
  WRITES_SHOWN,
} from "../../trace/lab-view.ts";
import type { PartChange } from "../../trace/part.ts";
import type { Note, NoteContent } from "../../trace/view.ts";
import { isLock, lockNamed } from "../catalog.ts";
import { clientIds, consoleOf, type LabConfig, lockOf, programOf, RESOURCE, serverIds } from "../config.ts";
import { labNote } from "../notes.ts";
import { oracleOf, systemOf } from "../systems.ts";
import { mainThreadOf } from "../threads.ts";
import { changesOf } from "./changes.ts";
import { applyClientEvent, clientFrom, isWanted, newClient, clientViewOf, type TrackedClient } from "./client.ts";
import { withEnd, withRenewal } from "./leases.ts";
import { newResource, resourceAfter } from "./resource.ts";
import { labScenes } from "./scenes.ts";
import { primariesAfter, withServer } from "./servers.ts";
import { withPrinted } from "./terminals.ts";
import { waitsAfter } from "./waits.ts";

/** Copied when it is saved or restored. Except for the maps, the values in it are immutable. */
interface State {
  at: Micros;
  servers: readonly LabServerView[];
  primaries: readonly PrimarySpan[];
  readonly clients: Map<ProcessId, TrackedClient>;
  readonly watches: Map<ProcessId, string | null>;
  /** The event that woke each client at its current step, as an overlap cause. */
  readonly woken: Map<ProcessId, string>;
  /** The signal that each client last interpreted as acquiring the lock. */
  readonly acquireSignals: Map<ProcessId, string>;
  /** The listing of the queue that is on its way to each client. */
  readonly listings: Map<ProcessId, QueueListing>;
  waited: readonly Wait[];
  believed: readonly Hold[];
  held: readonly Hold[];
  overlaps: readonly Overlap[];
  resource: ResourceView;
  /** When each client's latest tenure began. `writtenTenure` is the latest tenure that has written. */
  tenures: Readonly<Record<ProcessId, Micros>>;
  writtenTenure: Micros;
  notifications: number;
  messages: number;
  withoutHolder: Micros;
  outOfTurn: number;
  terminals: NonNullable<LabView["terminals"]>;
}

/** The checkpoint format. */
interface Saved {
  readonly state: Omit<State, "clients"> & { readonly clients: readonly LabClientView[] };
  readonly oracle: unknown;
}

/** How much history the page keeps. `hasListings`: the queue as each client last listed it, which the debugger shows. */
const SHOWN = { holds: HOLDS_SHOWN, writes: WRITES_SHOWN, hasListings: true };
export const WHOLE_HISTORY = { ...SHOWN, holds: Number.POSITIVE_INFINITY, writes: Number.POSITIVE_INFINITY };
const MAIN = "main";
/** The overlap cause if a client mistakes this watch event for the lock. Any other event maps to "changed". */
const CAUSE_BY_EVENT: Readonly<Record<string, string>> = {
  DELETE: "not-first",
  NodeDeleted: "not-first",
  "watch-over": "watch-over",
};

export class LabFold implements PartFold<LabView> {
  readonly #config: LabConfig;
  readonly #system: LockSystem;
  readonly #oracle: Oracle;
  readonly #waitsForDelete: boolean;
  readonly #historyLimits: typeof SHOWN;
  #state: State;
  #changed = true;
  /** The last view that was emitted, as the base of the next delta. */
  #lastView: LabView | null = null;
  /** Caches whether any client wants the lock. Null means that it must be recomputed. */
  #isWanted: boolean | null = null;
  readonly #servers: ReadonlySet<ProcessId>;
  #lastProcess: ProcessId | null = null;
  #lastClient: TrackedClient | undefined;
  #onScene: ((scene: Note) => void) | null = null;

  constructor(config: LabConfig, saved: unknown = null, kept = SHOWN, engine?: number) {
    this.#historyLimits = kept;
    this.#config = config;
    this.#system = systemOf(config);
    this.#oracle = oracleOf(config);
    this.#waitsForDelete = this.#oracle.deletesLazily === true && engine === 8;
    this.#servers = new Set(serverIds(config));
    if (saved !== null) {
      const { state, oracle } = saved as Saved;
      const clients = new Map(state.clients.map((view) => [view.id, clientFrom(view)]));
      this.#state = {
        ...state,
        clients,
        watches: new Map(state.watches),
        woken: new Map(state.woken),
        acquireSignals: new Map(state.acquireSignals),
        listings: new Map(state.listings),
      };
      this.#oracle.restore(oracle);
      return;
    }
    this.#state = {
      at: 0,
      servers: [],
      primaries: [],
      clients: new Map(clientIds(config).map((id, i) => [id, clientFrom(newClient(id, programOf(config, i)))])),
      watches: new Map(),
      woken: new Map(),
      acquireSignals: new Map(),
      listings: new Map(),
      waited: [],
      believed: [],
      held: [],
      overlaps: [],
      resource: newResource(config.fenced),
      tenures: {},
      writtenTenure: 0,
      notifications: 0,
      messages: 0,
      withoutHolder: 0,
      outOfTurn: 0,
      terminals: {},
    };
  }

  add(traced: TraceEvent): NoteContent | null {
    this.#advanceTo(traced.at);
    const { process, event } = traced;
    if (this.#oracle.add(traced)) this.#settleHolder(traced.id);
    const client = this.#clientAt(process);
    if (client !== undefined) this.#onClientEvent(client, event, traced);
    else if (process === RESOURCE) this.#onResourceEvent(traced);
    else if (process !== null && event.type === "terminal-printed")
      this.#set({ terminals: withPrinted(this.#state.terminals, process, traced.id, event) });
    else if (process !== null) this.#onServerEvent(process, event);
    if (event.type !== "sent") return labNote(traced);
    if (client === undefined ? !this.#isToClient(process, event.to) : !this.#servers.has(event.to)) return null;
    this.#countMessage();
    if (this.#historyLimits.hasListings && client === undefined && event.segment?.part === "data")
      this.#noteListing(event.to, event.segment.data);
    return null;
  }

  setSceneListener(listener: (scene: Note) => void): void {
    this.#onScene = listener;
  }

  settle(at: Micros): void {
    this.#advanceTo(at);
  }

  delta(): PartChange<LabView> | null {
    if (!this.#changed) return null;
    const lastView = this.#lastView;
    const whole = this.keyframe();
    return lastView === null ? whole : changesOf(lastView, whole.fields);
  }

  keyframe(): { readonly fields: LabView } {
    this.#changed = false;
    this.#lastView = this.view();
    return { fields: this.#lastView };
  }

  state(): unknown {
    const { clients, watches, woken, acquireSignals, listings } = this.#state;
    const copies = {
      watches: new Map(watches),
      woken: new Map(woken),
      acquireSignals: new Map(acquireSignals),
      listings: new Map(listings),
    };
    const state = { ...this.#state, ...copies, clients: Array.from(clients.values(), clientViewOf) };
    return { state, oracle: this.#oracle.state() } satisfies Saved;
  }

  view(): LabView {
    const state = this.#state;
    return {
      lab: this.#config.system,
      variant: this.#config.variant,
      startsAt: this.#config.warmUp,
      lock: this.#config.lock,
      servers: state.servers,
      independent: lockNamed(this.#config.system).independent ?? false,
      primaries: state.primaries,
      clients: Array.from(state.clients.values(), clientViewOf),
      queue: this.#queue(),
      ...(this.#oracle.copies && { copies: share(this.#lastView?.copies, this.#oracle.copies()) }),
      ...(this.#oracle.sessions && { sessions: share(this.#lastView?.sessions, this.#oracle.sessions()) }),
      ...(consoleOf(this.#config) && { terminals: state.terminals }),
      ...(this.#oracle.row && { row: share(this.#lastView?.row, this.#oracle.row()) }),
      believed: state.believed,
      held: state.held,
      waited: state.waited,
      overlaps: state.overlaps,
      resource: state.resource,
      notifications: state.notifications,
      messages: state.messages,
      withoutHolder: state.withoutHolder,
      outOfTurn: state.outOfTurn,
    };
  }

  // ── time ──

  /** Advances time without an event. A hold that expires in the meantime is closed at its expiry time. */
  #advanceTo(to: Micros): void {
    const { at } = this.#state;
    if (to <= at) return;
    const end = this.#oracle.endsAt(at);
    if (end !== null && end <= to) {
      this.#changed = true;
      this.#accumulateTime(end);
      if (!this.#waitsForDelete) this.#settleHolder(0);
    }
    this.#accumulateTime(to);
  }

  #accumulateTime(to: Micros): void {
    const { at, clients } = this.#state;
    if (to <= at) return;
    this.#state.at = to;
    this.#isWanted ??= isWanted(clients);
    if (!this.#isWanted || !isLock(this.#config.system)) return;
    const holder = this.#state.held.at(-1);
    const owner = holder?.to === null && holder.client !== null ? clients.get(holder.client) : undefined;
    if (holder?.to === null && (owner === undefined || !isDown(owner.now.liveness))) return;
    this.#state.withoutHolder += to - at;
    this.#changed = true;
  }

  // ── the servers ──

  #onServerEvent(id: ProcessId, event: AnyEvent): void {
    if (this.#system.roleIn === undefined) return;
    const { servers, primaries, at } = this.#state;
    const role = this.#system.roleIn(event);
    if (role !== null) this.#set({ servers: withServer(servers, { id, role }) });
    if (role !== null || event.type === "crashed" || event.type === "panicked")
      this.#set({ primaries: primariesAfter(primaries, id, role === "primary", at) });
  }

  #settleHolder(event: number): void {
    this.#changed = true;
    if (!isLock(this.#config.system)) return;
    const { held, at } = this.#state;
    const [first] = this.#oracle.queue(at);
    const last = held.at(-1);
    const open = last?.to === null ? last : null;
    if ((open?.identity ?? null) === (first?.identity ?? null)) {
      const hold = open && first && withRenewal(open, first, at);
      if (hold && hold !== open) this.#set({ held: held.with(held.length - 1, hold) });
      return this.#nameHolder();
    }
    const closed =
      open === null ? held : [...held.slice(0, -1), withEnd(open, this.#oracle.whyGone(open.identity ?? ""), at)];
    if (first === undefined) return this.#set({ held: closed });
    const hold: Hold = {
      client: this.#clientOf(first),
      identity: first.identity,
      token: first.order === null ? null : String(first.order),
      from: at,
      to: null,
      event,
    };
    this.#set({ held: [...closed, withRenewal(hold, first, at)].slice(-this.#historyLimits.holds) });
  }

  /** Fills in the holder's client late: in some systems a client reports its identity after the servers have it. */
  #nameHolder(): void {
    const { held, at } = this.#state;
    const last = held.at(-1);
    if (last?.to !== null || last.client !== null) return;
    const place = this.#oracle.queue(at).find(({ identity }) => identity === last.identity);
    const client = place === undefined ? null : this.#clientOf(place);
    if (client !== null) this.#set({ held: [...held.slice(0, -1), { ...last, client }] });
  }

  /** The client with this identity. A client that does not know of its queue entry is found through its session. */
  #clientOf({ identity, owner }: Pick<QueueEntry, "identity" | "owner">): ProcessId | null {
    for (const { id, now } of this.#state.clients.values()) if (now.identity === identity) return id;
    return owner !== null && this.#state.clients.has(owner) ? owner : null;
  }

  #queue(): readonly QueuePlace[] {
    const byIdentity = new Map<string | null, ProcessId>();
    for (const { id, now } of this.#state.clients.values())
      if (!byIdentity.has(now.identity)) byIdentity.set(now.identity, id);
    return this.#oracle.queue(this.#state.at).map(({ owner, identity, order, expiresAt, renewedAt, span }) => {
      const known = byIdentity.get(identity) ?? null;
      const client = known ?? (owner !== null && this.#state.clients.has(owner) ? owner : null);
      const watches = known === null ? null : (this.#state.watches.get(known) ?? null);
      return { identity, order, expiresAt, renewedAt, span, client, watches };
    });
  }

  /** The current holder according to the servers. */
  get holder(): Hold | null {
    const last = this.#state.held.at(-1);
    return last?.to === null ? last : null;
  }

  // ── clients ──

  /** The clients' current states, without the cost of a whole view. */
  get clients(): readonly LabClientView[] {
    return Array.from(this.#state.clients.values(), clientViewOf);
  }

  /** A client's current state. Later events mutate it. */
  client(id: ProcessId): LabClientView | undefined {
    return this.#state.clients.get(id)?.now;
  }

  /** Applies a client's event to the lock state. */
  #onClientEvent(client: TrackedClient, event: AnyEvent, traced: TraceEvent): void {
    const { state, liveness } = client.now;
    if (applyClientEvent(client, traced)) this.#markChanged(client);
    if (client.now.state !== state || client.now.liveness !== liveness) {
      this.#isWanted = null;
      if (isLock(this.#config.system)) this.#set({ waited: waitsAfter(this.#state.waited, client.now, traced.at) });
    }
    switch (event.type) {
      case "program-step":
        if (event.thread !== MAIN) return;
        this.#state.woken.delete(client.id);
        return this.#receiveListing(client, traced.id);
      case "lock-identity":
        return event.identity === null ? undefined : this.#nameHolder();
      case "lock-watches":
        this.#state.watches.set(client.id, event.identity);
        return this.#set({});
      case "lock-believes":
        return event.holds ? this.#startBelieving(client, event.token, traced) : this.#stopBelieving(client);
      case "notified":
        this.#state.woken.set(client.id, event.local ? "connection" : (CAUSE_BY_EVENT[event.what] ?? "changed"));
        if (!event.local) this.#state.notifications += 1;
        return;
      case "crashed":
      case "panicked":
        return this.#stopBelieving(client);
      default:
    }
  }

  #noteListing(to: ProcessId, body: unknown): void {
    const listed = this.#oracle.listedIn?.(body, LISTED_SHOWN) ?? null;
    if (listed === null) return;
    const queue = this.#oracle.queue(this.#state.at);
    const first = listed.first.map((identity) => {
      const owner = queue.find((entry) => entry.identity === identity)?.owner ?? null;
      return this.#clientOf({ identity, owner });
    });
    const step = mainThreadOf(this.client(to))?.step ?? null;
    this.#state.listings.set(to, { step, first, length: listed.length });
  }

  /** A client has seen a listing once its main thread leaves the step that asked for it. */
  #receiveListing({ id, now }: TrackedClient, event: number): void {
    const listed = this.#state.listings.get(id);
    if (listed === undefined) return;
    const main = mainThreadOf(now);
    if (main?.arrival !== event) return;
    if (main.previous === listed.step) now.listed = listed;
    this.#state.listings.delete(id);
  }

  /** Caches the last look-up, because consecutive events often come from one process and this is faster than a map. */
  #clientAt(process: ProcessId | null): TrackedClient | undefined {
    if (process !== this.#lastProcess) {
      this.#lastProcess = process;
      this.#lastClient = process === null ? undefined : this.#state.clients.get(process);
    }
    return this.#lastClient;
  }

  #markChanged(client: TrackedClient): void {
    client.shown = null;
    this.#changed = true;
  }

  #startBelieving(client: TrackedClient, token: string | null, { at, id }: TraceEvent): void {
    const { clients, believed, overlaps, outOfTurn } = this.#state;
    const { now } = client;
    const lock = lockOf(this.#config, client.id);
    this.#state.acquireSignals.set(client.id, this.#acquireSignalOf(now));
    const others = [...clients.values()].filter(
      (other) => other.now.believes && other !== client && lockOf(this.#config, other.id) === lock,
    );
    const found = others.map((other): Overlap => {
      return {
        first: other.id,
        second: client.id,
        from: at,
        to: null,
        event: id,
        why: this.#overlapCause(other.now, now),
      };
    });
    const queue = this.#oracle.queue(at);
    const place = queue.findIndex(({ identity }) => identity === now.identity);
    const isEarly = place > 0 && queue[0]?.order !== null;
    const grant = this.#grantTo(now);
    const hold: Hold = {
      client: client.id,
      identity: now.identity,
      token,
      from: at,
      to: null,
      event: id,
      ...(lock !== this.#config.lock && { otherLock: true }),
      ...(grant !== undefined && { grantedAt: grant.from }),
      ...(isEarly && { outOfTurn: true }),
    };
    now.believes = true;
    now.token = token;
    this.#markChanged(client);
    this.#set({
      believed: [...believed, hold].slice(-this.#historyLimits.holds),
      tenures: { ...this.#state.tenures, [client.id]: grant?.from ?? at },
      overlaps: [...overlaps, ...found],
      outOfTurn: outOfTurn + (isEarly ? 1 : 0),
    });
  }

  /** The hold that a client's new belief rests on. It has already ended if the response was delayed. */
  #grantTo({ id, identity }: TrackedClient["now"]): Hold | undefined {
    const { held, tenures } = this.#state;
    const hold = held.findLast((one) => (identity === null ? one.client === id : one.identity === identity));
    return hold !== undefined && (hold.to === null || hold.from > (tenures[id] ?? -1)) ? hold : undefined;
  }

  #stopBelieving(client: TrackedClient): void {
    const { at, believed, overlaps } = this.#state;
    const { id, now } = client;
    if (!now.believes) return;
    now.believes = false;
    now.token = null;
    this.#markChanged(client);
    this.#set({
      believed: believed.map((hold) => (hold.client === id && hold.to === null ? { ...hold, to: at } : hold)),
      overlaps: overlaps.map((overlap) =>
        overlap.to === null && (overlap.first === id || overlap.second === id) ? { ...overlap, to: at } : overlap,
      ),
    });
  }

  /** The cause of an overlap: finds the client whose belief is wrong, and why according to the servers. */
  #overlapCause(first: TrackedClient["now"], second: TrackedClient["now"]): string {
    const holder = this.holder?.identity ?? null;
    const wrong = holder !== null && holder === second.identity ? first : second;
    if (wrong.identity === null) return "no-place";
    const isQueued = this.#oracle.queue(this.#state.at).some(({ identity }) => identity === wrong.identity);
    if (isQueued) return holder === wrong.identity ? "both" : (this.#state.acquireSignals.get(wrong.id) ?? "misread");
    return this.#oracle.whyGone(wrong.identity) ?? "no-place";
  }

  /**
   * The signal that the client interpreted as acquiring the lock. It is wrong only if the client is not first in line.
   */
  #acquireSignalOf({ id, threads }: TrackedClient["now"]): string {
    const woken = this.#state.woken.get(id);
    if (woken !== undefined) return woken;
    const main = threads.find(({ name }) => name === MAIN);
    return main?.waits === "event" ? "timed-out" : "misread";
  }

  #onResourceEvent(traced: TraceEvent): void {
    const { tenures, writtenTenure: written } = this.#state;
    const writer = traced.event.type === "resource-wrote" ? (tenures[traced.event.client] ?? written) : written;
    const owner = this.holder?.client ?? null;
    const resource = resourceAfter(
      this.#state.resource,
      traced,
      { owner, writer, written },
      this.#historyLimits.writes,
    );
    this.#state.writtenTenure = Math.max(writer, written);
    if (resource !== this.#state.resource) this.#set({ resource });
  }

  #isToClient(from: ProcessId | null, to: ProcessId): boolean {
    return from !== null && this.#servers.has(from) && this.#state.clients.has(to);
  }

  /** Counts a message between a client and a server. */
  #countMessage(): void {
    this.#state.messages += 1;
    this.#changed = true;
  }

  #set(changes: Partial<State>): void {
    this.#changed = true;
    const runs = (id: ProcessId): boolean => this.#state.clients.get(id)?.now.liveness === "running";
    if (this.#onScene !== null) for (const scene of labScenes(this.#state, changes, runs)) this.#onScene(scene);
    Object.assign(this.#state, changes);
  }
}
