/**
 * Delivers store changes to a member's watchers (etcd server/storage/mvcc, watchable_store.go and watcher.go).
 *
 * A synced watcher is up to date and receives each transaction as it is applied. An unsynced watcher starts in the past
 * and catches up in batches. A victim is a watcher whose stream is full: it holds its events until there is room, and
 * then catches up. Each watcher tracks the next revision that it needs, so no event is duplicated, reordered or lost,
 * and a revision is never split.
 */
import { assert } from "../../../../base/assert.ts";
import { FROM_KEY } from "../api/bytes.ts";
import { Event, KeyValue, ResponseHeader, type WatchCreateRequest, WatchResponse } from "../api/messages.ts";
import { create } from "../api/proto.ts";
import type { MvccChange } from "../mvcc/history.ts";
import type { Mvcc } from "../mvcc/mvcc.ts";
import type { MvccKeyRange } from "../mvcc/span.ts";
import type { EtcdRules } from "../releases.ts";
import { WatcherGroup } from "./watcher-group.ts";

/** Identifies a stream by its connection and call. */
export type StreamId = string;

/** The interval of the sync loop. The two constants below limit one pass. */
export const SYNC_EVERY_MS = 100;
const WATCHERS_PER_SYNC = 512;
const REVISIONS_PER_SYNC = 1_000;
/** The watch ID in a response that concerns no single watch, or a rejected one. */
const NO_WATCH = -1;

interface Watcher extends MvccKeyRange {
  /** Watchers are notified in creation order. */
  readonly serial: number;
  readonly stream: StreamId;
  readonly id: number;
  readonly prevKv: boolean;
  readonly progressNotify: boolean;
  readonly filters: WatchCreateRequest["filters"];
  readonly fragment: boolean;
  /** The start revision that the client requested; 0 means from now on. */
  readonly startRevision: number;
  /** The next revision that the watcher needs. */
  minRevision: number;
  /** `compacted`: cancelled by the server, but its ID stays in use until the client cancels too. */
  state: "synced" | "unsynced" | "victim" | "compacted";
  /** The events that a victim could not send. */
  held: readonly MvccChange[] | null;
  /** Nothing was sent since the last progress notification was due. */
  quiet: boolean;
}

interface Stream {
  readonly watchers: Map<number, Watcher>;
  /** The next automatic watch ID. These IDs are never reused. */
  nextId: number;
}

/** A response to be sent on a stream. */
export interface WatchDelivery {
  readonly stream: StreamId;
  readonly response: WatchResponse;
}

/** Reserves room for a response on a stream. If it returns true, the response must be sent. */
type TryReserve = (stream: StreamId, response: WatchResponse) => boolean;

/** A watcher that became, or stopped being, a victim. */
export interface SlowWatcherChange {
  readonly stream: StreamId;
  readonly id: number;
  readonly slow: boolean;
}

export interface WatchableCheckpoint {
  readonly serials: number;
  /** The serials of the unsynced watchers, in queue order. */
  readonly unsynced: readonly number[];
  readonly streams: readonly {
    readonly id: StreamId;
    readonly nextId: number;
    readonly watchers: readonly Watcher[];
  }[];
}

const NO_DELIVERIES: readonly WatchDelivery[] = [];

export class Watchable {
  readonly #store: Mvcc;
  readonly #rules: EtcdRules;
  readonly #streams = new Map<StreamId, Stream>();
  #serials = 0;
  readonly #synced = new WatcherGroup<Watcher>();
  readonly #unsynced = new Set<Watcher>();
  readonly #victims = new Set<Watcher>();
  readonly #tryReserve: TryReserve;
  #slowed: SlowWatcherChange[] = [];

  constructor(store: Mvcc, rules: EtcdRules, takes: TryReserve = () => true) {
    this.#store = store;
    this.#rules = rules;
    this.#tryReserve = takes;
  }

  get count(): number {
    let count = 0;
    for (const { watchers } of this.#streams.values()) count += watchers.size;
    return count;
  }

  /** Whether any watcher is unsynced, in which case `sync` must be called again soon. */
  get lags(): boolean {
    return this.#unsynced.size > 0;
  }

  /** Returns the watchers that became, or stopped being, victims since the last call. */
  takeSlowed(): readonly SlowWatcherChange[] {
    if (this.#slowed.length === 0) return this.#slowed;
    const taken = this.#slowed;
    this.#slowed = [];
    return taken;
  }

  openStream(id: StreamId): void {
    this.#streams.set(id, { watchers: new Map(), nextId: 0 });
  }

  closeStream(id: StreamId): void {
    for (const watcher of this.#streams.get(id)?.watchers.values() ?? []) this.#drop(watcher);
    this.#streams.delete(id);
  }

  /** Creates a watch on a stream. The response confirms or rejects it. */
  create(id: StreamId, request: WatchCreateRequest): WatchResponse {
    const stream = this.#streams.get(id);
    assert(stream !== undefined, "a watch is created on an open stream");
    const now = this.#store.revision;
    const key = request.key === "" ? FROM_KEY : request.key;
    const { rangeEnd, startRevision } = request;
    if (this.#rules.negativeWatchRefused && startRevision < 0) return this.#refusal(COMPACTED_TEXT);
    if (rangeEnd !== "" && rangeEnd !== FROM_KEY && key >= rangeEnd)
      return this.#refusal("mvcc: watcher range is empty");
    if (request.watchId !== 0 && stream.watchers.has(request.watchId))
      return this.#refusal("mvcc: duplicate watch ID provided on the WatchStream");
    const watchId = request.watchId === 0 ? freeId(stream) : request.watchId;
    const start = startRevision === 0 ? now + 1 : startRevision;
    this.#serials += 1;
    const watcher: Watcher = {
      serial: this.#serials,
      stream: id,
      id: watchId,
      key,
      rangeEnd,
      prevKv: request.prevKv,
      progressNotify: request.progressNotify,
      filters: request.filters,
      fragment: request.fragment,
      startRevision,
      minRevision: start,
      state: start > now ? "synced" : "unsynced",
      held: null,
      quiet: true,
    };
    stream.watchers.set(watchId, watcher);
    this.#indexByState(watcher);
    return create(WatchResponse, { header: this.#header(now), watchId, created: true });
  }

  /** Cancels a watch. Returns null for an unknown watch, which gets no response. */
  cancel(id: StreamId, watchId: number): WatchResponse | null {
    const stream = this.#streams.get(id);
    const watcher = stream?.watchers.get(watchId);
    if (stream === undefined || watcher === undefined) return null;
    stream.watchers.delete(watchId);
    this.#drop(watcher);
    return create(WatchResponse, { header: this.#header(this.#store.revision), watchId, canceled: true });
  }

  /**
   * The response to a progress request. Since 3.5.8 there is none unless the stream has watchers and all are synced,
   * and since 3.5.22 none while a watcher starts at a future revision.
   */
  progress(id: StreamId): WatchResponse | null {
    const watchers = [...(this.#streams.get(id)?.watchers.values() ?? [])];
    const isSynced = watchers.length > 0 && watchers.every((watcher) => this.#hasProgress(watcher));
    if (this.#rules.progressWhenSynced && !isSynced) return null;
    return create(WatchResponse, { header: this.#header(this.#store.revision), watchId: NO_WATCH });
  }

  /** Periodic progress notifications, for synced watchers that requested them and were idle for the last interval. */
  notifyProgress(): readonly WatchDelivery[] {
    const deliveries: WatchDelivery[] = [];
    for (const [stream, { watchers }] of this.#streams) {
      for (const watcher of watchers.values()) {
        const due = watcher.progressNotify && watcher.quiet && this.#hasProgress(watcher);
        watcher.quiet = true;
        if (!due) continue;
        const header = this.#header(this.#store.revision);
        const response = create(WatchResponse, { header, watchId: watcher.id });
        if (this.#tryReserve(stream, response)) deliveries.push({ stream, response });
      }
    }
    return deliveries;
  }

  #hasProgress({ state, startRevision }: Watcher): boolean {
    return state === "synced" && (!this.#rules.noProgressAhead || startRevision <= this.#store.revision);
  }

  /** Notifies the synced watchers of an applied transaction. */
  notify(changes: readonly MvccChange[]): readonly WatchDelivery[] {
    if (this.#streams.size === 0) return NO_DELIVERIES;
    const wanted = new Map<Watcher, MvccChange[]>();
    for (const change of changes) {
      this.#synced.each(change.kv.key, (watcher) => {
        if (change.main < watcher.minRevision) return;
        const sofar = wanted.get(watcher);
        if (sofar === undefined) wanted.set(watcher, [change]);
        else sofar.push(change);
      });
    }
    const deliveries: WatchDelivery[] = [];
    const { revision } = this.#store;
    for (const [watcher, its] of [...wanted].sort(([a], [b]) => a.serial - b.serial)) {
      watcher.minRevision = revision + 1;
      if (!this.#send(watcher, its, revision, deliveries)) this.#makeVictim(watcher, its);
    }
    return deliveries;
  }

  /** Sends the held events of a stream's victims once the stream has room again. */
  moveVictims(stream: StreamId): readonly WatchDelivery[] {
    const deliveries: WatchDelivery[] = [];
    const { revision } = this.#store;
    for (const watcher of Array.from(this.#victims)) {
      if (watcher.stream !== stream) continue;
      if (!this.#send(watcher, watcher.held ?? [], revision, deliveries)) break;
      this.#victims.delete(watcher);
      this.#slowed.push({ stream, id: watcher.id, slow: false });
      watcher.held = null;
      watcher.state = watcher.minRevision > revision ? "synced" : "unsynced";
      this.#indexByState(watcher);
    }
    return deliveries;
  }

  /** One pass of the sync loop. Watchers that are still unsynced move to the back of the queue. */
  sync(): readonly WatchDelivery[] {
    const { revision, compactRevision } = this.#store;
    const chosen = [...this.#unsynced].slice(0, WATCHERS_PER_SYNC);
    const batches = this.#batchesFor(chosen.filter(({ minRevision }) => minRevision >= compactRevision));
    const deliveries: WatchDelivery[] = [];
    for (const watcher of chosen) {
      this.#unsynced.delete(watcher);
      if (watcher.minRevision < compactRevision) {
        const { stream, id: watchId } = watcher;
        const header = this.#header(0);
        const response = create(WatchResponse, { header, watchId, canceled: true, compactRevision });
        if (this.#tryReserve(stream, response)) {
          watcher.state = "compacted";
          deliveries.push({ stream, response });
        } else this.#indexByState(watcher);
        continue;
      }
      const batch = batches.get(watcher);
      watcher.minRevision = batch?.more ?? revision + 1;
      if (batch !== undefined && !this.#send(watcher, batch.changes, revision, deliveries)) {
        this.#makeVictim(watcher, batch.changes);
        continue;
      }
      watcher.state = watcher.minRevision > revision ? "synced" : "unsynced";
      this.#indexByState(watcher);
    }
    return deliveries;
  }

  #makeVictim(watcher: Watcher, held: readonly MvccChange[]): void {
    this.#drop(watcher);
    watcher.state = "victim";
    watcher.held = held;
    this.#victims.add(watcher);
    this.#slowed.push({ stream: watcher.stream, id: watcher.id, slow: true });
  }

  /** Builds the batches for all these watchers in one pass over the history. */
  #batchesFor(watchers: readonly Watcher[]): ReadonlyMap<Watcher, Batch> {
    const group = new WatcherGroup<Watcher>();
    const batches = new Map<Watcher, Batch>();
    let from = Number.POSITIVE_INFINITY;
    for (const watcher of watchers) {
      group.add(watcher);
      from = Math.min(from, watcher.minRevision);
    }
    for (const change of this.#store.changesFrom(from)) {
      group.each(change.kv.key, (watcher) => {
        if (change.main < watcher.minRevision) return;
        const batch = batches.get(watcher);
        if (batch === undefined) batches.set(watcher, { changes: [change], revisions: 1, more: null });
        else if (batch.more === null) addTo(batch, change);
      });
    }
    return batches;
  }

  /** After a snapshot restore, watchers that are behind become unsynced and catch up. */
  onRestore(): void {
    for (const { watchers } of this.#streams.values()) {
      for (const watcher of watchers.values()) {
        if (watcher.state !== "synced" || watcher.minRevision > this.#store.revision) continue;
        this.#drop(watcher);
        watcher.state = "unsynced";
        this.#indexByState(watcher);
      }
    }
  }

  *all(): Iterable<Readonly<Watcher>> {
    for (const { watchers } of this.#streams.values()) yield* watchers.values();
  }

  isFragmented(stream: StreamId, watchId: number): boolean {
    return this.#streams.get(stream)?.watchers.get(watchId)?.fragment ?? false;
  }

  checkpoint(): WatchableCheckpoint {
    return {
      serials: this.#serials,
      unsynced: Array.from(this.#unsynced, ({ serial }) => serial),
      streams: Array.from(this.#streams, ([id, { nextId, watchers }]) => ({
        id,
        nextId,
        watchers: Array.from(watchers.values(), (watcher) => ({ ...watcher })),
      })),
    };
  }

  /** Restores a checkpoint into a new instance. */
  resume({ serials, unsynced, streams }: WatchableCheckpoint): void {
    this.#serials = serials;
    const lagging = new Map<number, Watcher>();
    for (const { id, nextId, watchers } of streams) {
      const stream: Stream = { watchers: new Map(), nextId };
      this.#streams.set(id, stream);
      for (const saved of watchers) {
        const watcher = { ...saved };
        stream.watchers.set(watcher.id, watcher);
        if (watcher.state === "unsynced") lagging.set(watcher.serial, watcher);
        else this.#indexByState(watcher);
      }
    }
    for (const serial of unsynced) this.#indexByState(lagging.get(serial) as Watcher);
  }

  // ── internals ──

  /** @returns false if the watcher's stream is full */
  #send(watcher: Watcher, changes: readonly MvccChange[], revision: number, deliveries: WatchDelivery[]): boolean {
    const events: Event[] = [];
    for (const change of changes) {
      const event = this.#eventFor(watcher, change);
      if (event !== null) events.push(event);
    }
    if (events.length === 0) return true;
    const { stream, id: watchId } = watcher;
    const response = create(WatchResponse, { header: this.#header(revision), watchId, events });
    if (!this.#tryReserve(stream, response)) return false;
    watcher.quiet = false;
    deliveries.push({ stream, response });
    return true;
  }

  /** The previous value is looked up at send time, so it is missing once it has been compacted. */
  #eventFor({ filters, prevKv }: Watcher, { main, tombstone, kv }: MvccChange): Event | null {
    if (filters.includes(tombstone ? "NODELETE" : "NOPUT")) return null;
    const isCreate = !tombstone && kv.createRevision === kv.modRevision;
    const before = prevKv && !isCreate ? this.#store.getAt(kv.key, main - 1) : null;
    const after = tombstone ? create(KeyValue, { key: kv.key, modRevision: main }) : kv;
    return create(Event, { type: tombstone ? "DELETE" : "PUT", kv: after, prevKv: before });
  }

  #indexByState(watcher: Watcher): void {
    if (watcher.state === "unsynced") this.#unsynced.add(watcher);
    else if (watcher.state === "synced") this.#synced.add(watcher);
    else if (watcher.state === "victim") this.#victims.add(watcher);
  }

  #drop(watcher: Watcher): void {
    this.#unsynced.delete(watcher);
    this.#synced.delete(watcher);
    this.#victims.delete(watcher);
  }

  #refusal(cancelReason: string): WatchResponse {
    return create(WatchResponse, {
      header: this.#header(this.#store.revision),
      watchId: NO_WATCH,
      created: true,
      canceled: true,
      cancelReason,
    });
  }

  #header(revision: number): ResponseHeader {
    return create(ResponseHeader, { revision });
  }
}

/** The next events for an unsynced watcher. */
interface Batch {
  readonly changes: MvccChange[];
  /** The number of revisions in the batch. A revision's changes are never split. */
  revisions: number;
  /** The first revision that did not fit; null if the batch is complete. */
  more: number | null;
}

function addTo(batch: Batch, change: MvccChange): void {
  const isNew = batch.changes.at(-1)?.main !== change.main;
  if (isNew && batch.revisions === REVISIONS_PER_SYNC) {
    batch.more = change.main;
    return;
  }
  if (isNew) batch.revisions += 1;
  batch.changes.push(change);
}

const COMPACTED_TEXT = "etcdserver: mvcc: required revision has been compacted";

function freeId(stream: Stream): number {
  while (stream.watchers.has(stream.nextId)) stream.nextId += 1;
  stream.nextId += 1;
  return stream.nextId - 1;
}
