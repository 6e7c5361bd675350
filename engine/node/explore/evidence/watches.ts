/** Follows the clients' watches: which are open, and which events fell between a read and the start of a watch. */
import type { Bytes } from "../../../systems/etcd/core/api/bytes.ts";
import type * as m from "../../../systems/etcd/core/api/messages.ts";
import type { RelayEvent } from "../../../systems/etcd/core/client/relay.ts";
import type { MvccChange } from "../../../systems/etcd/core/mvcc/history.ts";
import { contains, type MvccKeyRange } from "../../../systems/etcd/core/mvcc/span.ts";
import { keyOf } from "../../../gateway/request-reader.ts";

/** The changes and the reads that are remembered. */
const KEPT = 1_000;

export interface OpenWatch extends MvccKeyRange {
  readonly worker: string;
  readonly connection: number;
  readonly call: number;
  /** Null until the member has created it. */
  id: number | null;
  readonly request: m.WatchCreateRequest;
  /** The store's revision when the watch was requested. */
  readonly askedAt: number;
}

export interface MissedEvent {
  readonly watch: OpenWatch;
  readonly start: number;
  readonly key: Bytes;
  readonly revision: number;
  readonly isDelete: boolean;
  readonly count: number;
}

type Read = MvccKeyRange & { readonly worker: string; revision: number };

export class Watches {
  open: OpenWatch[] = [];
  readonly #onMissed: (missed: MissedEvent) => void;
  readonly #changes: MvccChange[] = [];
  readonly #reads: Read[] = [];
  readonly #pendingReads = new Map<string, Read>();

  constructor(onMissed: (missed: MissedEvent) => void) {
    this.#onMissed = onMissed;
  }

  onChanges(changes: readonly MvccChange[]): void {
    for (const change of changes.slice(-KEPT)) if (this.#changes.push(change) > KEPT) this.#changes.shift();
  }

  add(worker: string, event: RelayEvent): void {
    const { connection } = event;
    if (event.type === "outside-closed") this.#close(connection);
    else if (event.type === "outside-cancelled") this.#close(connection, event.call);
    else if (event.type === "outside-asked") this.#onRequest(worker, event);
    else if (event.type === "outside-heard") {
      const { frame, method } = event;
      if (!("body" in frame)) this.#close(connection, frame.call);
      else if (method === "Watch/Watch") this.#onResponse(connection, frame.call, frame.body as m.WatchResponse);
      else this.#onRead(`${connection}#${frame.call}`, frame.body);
    }
  }

  #onRequest(worker: string, { connection, call, method, body }: RelayEvent & { type: "outside-asked" }): void {
    if (method === "KV/Range" || method === "KV/Txn") {
      const { rangeEnd = "" } = body as Partial<MvccKeyRange>;
      this.#pendingReads.set(`${connection}#${call}`, { worker, key: keyOf(method, body), rangeEnd, revision: 0 });
    }
    if (method !== "Watch/Watch") return;
    const { createRequest: request, cancelRequest } = body as m.WatchRequest;
    if (cancelRequest !== null) this.#close(connection, call, cancelRequest.watchId);
    if (request === null) return;
    const [{ key, rangeEnd }, askedAt] = [request, this.#changes.at(-1)?.main ?? 0];
    this.open.push({ worker, connection, call, key, rangeEnd, id: null, request, askedAt });
  }

  #onRead(id: string, { header }: { readonly header?: m.ResponseHeader | null }): void {
    const read = this.#pendingReads.get(id);
    this.#pendingReads.delete(id);
    if (read !== undefined) this.#remember({ ...read, revision: header?.revision ?? 0 });
  }

  #onResponse(connection: number, call: number, { watchId, created, canceled, header, events }: m.WatchResponse): void {
    const id = created ? null : watchId;
    const watch = this.open.find((one) => one.connection === connection && one.call === call && one.id === id);
    if (watch === undefined) return;
    watch.id = watchId;
    if (canceled) return this.#close(connection, call, watchId);
    if (created) this.#findMissed(watch, watch.request.startRevision || (header?.revision ?? 0) + 1);
    const last = events.at(-1)?.kv;
    if (last) this.#remember({ ...watch, revision: last.modRevision });
  }

  #findMissed(watch: OpenWatch, start: number): void {
    const reads = this.#reads.filter(
      (read) => read.worker === watch.worker && (contains(read, watch.key) || contains(watch, read.key)),
    );
    const seen = reads.at(-1)?.revision ?? watch.askedAt;
    const all = this.#changes.filter(
      ({ main, kv, tombstone }) =>
        main > seen &&
        main < start &&
        contains(watch, kv.key) &&
        !watch.request.filters.includes(tombstone ? "NODELETE" : "NOPUT"),
    );
    const missed = all.at(-1);
    if (missed)
      this.#onMissed({
        watch,
        start,
        count: all.length,
        key: missed.kv.key,
        revision: missed.main,
        isDelete: missed.tombstone,
      });
  }

  #remember(read: Read): void {
    if (this.#reads.push(read) > KEPT) this.#reads.shift();
  }

  #close(connection: number, call?: number, id?: number): void {
    this.open = this.open.filter(
      (one) => !(one.connection === connection && one.call === (call ?? one.call) && one.id === (id ?? one.id)),
    );
  }
}
