/**
 * The Watch service. It connects the streams of clients, and of the member's own routines, to the store's watchers.
 *
 * An unsynced watcher is still catching up on history. A victim is a watcher whose stream's send buffer was full.
 */
import { type Micros, MS } from "../../../../base/units.ts";
import { GRPC_OVERHEAD_BYTES } from "../../../../bus/commands/outside.ts";
import type { ConnectionId, Stamp } from "../../../../bus/process.ts";
import { FROM_KEY } from "../api/bytes.ts";
import { codeName, type EtcdError } from "../api/errors.ts";
import { eventBytes } from "../api/flow.ts";
import { ResponseHeader, type WatchCreateRequest, type WatchRequest, WatchResponse } from "../api/messages.ts";
import type { GrpcMetadata } from "../api/methods.ts";
import { create } from "../api/proto.ts";
import type { AuthInfo } from "../auth/auth-store.ts";
import type { MvccChange } from "../mvcc/history.ts";
import {
  type StreamId,
  SYNC_EVERY_MS,
  Watchable,
  type WatchableCheckpoint,
  type WatchDelivery,
} from "../watch/watchable.ts";
import { isFailure, type MemberCore, NO_TIME, earlierTime } from "./core.ts";
import { type SendBufferCheckpoint, WatchSendBuffer } from "./watch-send-buffer.ts";

const SYNC_EVERY: Micros = SYNC_EVERY_MS * MS;
/** The client or internal routine that owns a stream. */
export type StreamOwner =
  | {
      readonly type: "client";
      readonly connection: ConnectionId;
      readonly call: number;
      readonly metadata: GrpcMetadata;
      readonly client: string;
    }
  | { readonly type: "routine"; readonly id: number };

export interface WatchesCheckpoint {
  readonly streams: readonly (readonly [StreamId, StreamOwner])[];
  readonly watchable: WatchableCheckpoint;
  readonly outlets: readonly (readonly [StreamId, SendBufferCheckpoint])[];
}

type Deliver = (owner: StreamOwner, response: WatchResponse, stamp: Stamp) => void;

export class WatchService {
  readonly #core: MemberCore;
  readonly #deliver: Deliver;
  readonly #streams = new Map<StreamId, StreamOwner>();
  readonly #watchable: Watchable;
  /** Only client streams are buffered. The member's own routines consume responses at once. */
  readonly #sendBuffers = new Map<StreamId, WatchSendBuffer>();

  constructor(core: MemberCore, deliver: Deliver) {
    this.#core = core;
    this.#deliver = deliver;
    const takes = (stream: StreamId, response: WatchResponse): boolean =>
      this.#sendBuffers.get(stream)?.reserve(response) ?? true;
    this.#watchable = new Watchable(core.state.mvcc, core.state.rules, takes);
  }

  get count(): number {
    return this.#watchable.count;
  }

  open(id: StreamId, owner: StreamOwner): void {
    this.#streams.set(id, owner);
    this.#watchable.openStream(id);
    if (owner.type === "client") this.#sendBuffers.set(id, this.#newSendBuffer(id, owner));
  }

  /** Handles a window update: flushes the buffer and retries the stream's victims. */
  onWindowUpdate(id: StreamId, bytes: number, stamp: Stamp): void {
    const outlet = this.#sendBuffers.get(id);
    if (outlet === undefined) return;
    outlet.onWindowUpdate(bytes);
    this.#sendAll(this.#watchable.moveVictims(id), stamp);
    this.#armSync(stamp);
  }

  close(id: StreamId): void {
    const owner = this.#streams.get(id);
    if (owner === undefined) return;
    if (owner.type === "client" && this.#core.emit !== null)
      for (const { stream, id: watchId, state } of this.#watchable.all())
        if (stream === id && state !== "compacted")
          this.#core.emit({ type: "etcd-watch-ended", watch: watchName(id, watchId), why: null });
    this.#streams.delete(id);
    this.#sendBuffers.delete(id);
    this.#watchable.closeStream(id);
  }

  request(id: StreamId, { createRequest, cancelRequest, progressRequest }: WatchRequest, stamp: Stamp): void {
    const owner = this.#streams.get(id);
    if (owner === undefined) return;
    if (createRequest !== null) return this.#create(id, owner, createRequest, stamp);
    if (cancelRequest !== null) {
      const answer = this.#watchable.cancel(id, cancelRequest.watchId);
      if (answer !== null) this.#send(id, answer, stamp);
      return;
    }
    if (progressRequest === null) return;
    const answer = this.#watchable.progress(id);
    if (answer !== null) this.#send(id, answer, stamp);
  }

  onApplied(changes: readonly MvccChange[], stamp: Stamp): void {
    this.#sendAll(this.#watchable.notify(changes), stamp);
  }

  /** Called when a snapshot from the leader has replaced the store. */
  onRestore(): void {
    this.#watchable.onRestore();
    // A restore has no timestamp, so watchers catch up at the member's next input.
    if (this.#watchable.lags) this.#core.timers.sync = 0;
  }

  /** Sends the next batch to unsynced watchers. */
  sync(stamp: Stamp): void {
    this.#sendAll(this.#watchable.sync(), stamp);
    this.#armSync(stamp);
  }

  progress(stamp: Stamp): void {
    this.#sendAll(this.#watchable.notifyProgress(), stamp);
    this.#armProgress(stamp);
  }

  /** The watch streams that belong to clients, with their owners. */
  *clients(): Iterable<readonly [StreamId, StreamOwner & { readonly type: "client" }]> {
    for (const [id, owner] of this.#streams) if (owner.type === "client") yield [id, owner];
  }

  checkpoint(): WatchesCheckpoint {
    return {
      streams: [...this.#streams],
      watchable: this.#watchable.checkpoint(),
      outlets: Array.from(this.#sendBuffers, ([id, outlet]) => [id, outlet.checkpoint()] as const),
    };
  }

  resume({ streams, watchable, outlets }: WatchesCheckpoint): void {
    for (const [id, owner] of streams) this.#streams.set(id, owner);
    this.#watchable.resume(watchable);
    for (const [id, saved] of outlets) {
      const owner = this.#streams.get(id);
      if (owner?.type === "client") this.#sendBuffers.set(id, this.#newSendBuffer(id, owner, saved));
    }
  }

  #newSendBuffer(id: StreamId, owner: StreamOwner, saved: SendBufferCheckpoint | null = null): WatchSendBuffer {
    return new WatchSendBuffer((response) => {
      this.#record(id, response);
      this.#deliver(owner, response, NO_TIME);
    }, saved);
  }

  #create(id: StreamId, owner: StreamOwner, request: WatchCreateRequest, stamp: Stamp): void {
    const refused = this.#checkPermission(owner, request);
    if (refused !== null) {
      const cancelReason = `rpc error: code = ${codeName(refused)} desc = ${refused.message}`;
      const header = create(ResponseHeader, { revision: this.#core.state.mvcc.revision });
      const response = create(WatchResponse, { header, watchId: -1, created: true, canceled: true, cancelReason });
      return this.#send(id, response, stamp);
    }
    const answer = this.#watchable.create(id, request);
    this.#armSync(stamp);
    if (request.progressNotify && this.#core.timers.progress === null) this.#armProgress(stamp);
    if (owner.type === "client" && !answer.canceled) {
      const { key, rangeEnd, startRevision } = request;
      this.#core.emit?.({
        type: "etcd-watch-created",
        watch: watchName(id, answer.watchId),
        client: owner.client,
        watchId: answer.watchId,
        key,
        rangeEnd,
        startRevision,
        synced: startRevision === 0 || startRevision > this.#core.state.mvcc.revision,
      });
    }
    this.#send(id, answer, stamp);
  }

  /** A watch requires read permission on its range. */
  #checkPermission(owner: StreamOwner, { key, rangeEnd }: WatchCreateRequest): EtcdError | null {
    const { auth, rules } = this.#core.state;
    if (owner.type === "routine") return null;
    const info: AuthInfo | EtcdError | null = auth.infoOf(owner.metadata.token);
    if (info !== null && isFailure(info)) return info;
    const isOpen = rangeEnd === FROM_KEY;
    const guardedEnd = isOpen && !rules.openWatchGuarded ? "" : rangeEnd;
    return auth.checkRange(info, { key: key === "" ? FROM_KEY : key, rangeEnd: guardedEnd });
  }

  #armSync({ awake }: Stamp): void {
    const { timers } = this.#core;
    if (!this.#watchable.lags) timers.sync = null;
    else timers.sync = earlierTime(timers.sync, awake + SYNC_EVERY);
  }

  /** Schedules progress notifications. etcd adds up to 10% jitter, so that streams are not all notified at once. */
  #armProgress({ awake }: Stamp): void {
    const { timers, config, host } = this.#core;
    const wanted = [...this.#watchable.all()].some(({ progressNotify }) => progressNotify);
    const jitter = Math.max(1, Math.floor(config.progressEvery / 10));
    timers.progress = wanted ? awake + config.progressEvery + host.rng.below(jitter) : null;
  }

  #sendAll(deliveries: readonly WatchDelivery[], stamp: Stamp): void {
    for (const { stream, response } of deliveries) this.#send(stream, response, stamp);
    for (const { stream, id, slow } of this.#watchable.takeSlowed())
      this.#core.emit?.({ type: "etcd-watch-slowed", watch: watchName(stream, id), slow });
  }

  #send(id: StreamId, response: WatchResponse, stamp: Stamp): void {
    const owner = this.#streams.get(id);
    if (owner === undefined) return;
    for (const part of this.#fragments(id, response)) {
      const outlet = this.#sendBuffers.get(id);
      if (outlet === undefined) this.#deliver(owner, part, stamp);
      else outlet.put(part);
    }
  }

  #record(id: StreamId, response: WatchResponse): void {
    const { emit } = this.#core;
    if (emit === null) return;
    const { watchId, events, canceled, created, compactRevision, cancelReason } = response;
    const watch = watchName(id, watchId);
    if (canceled && !created) {
      const why = compactRevision > 0 ? `compacted at ${compactRevision}` : cancelReason;
      emit({ type: "etcd-watch-ended", watch, why: why === "" ? null : why });
    } else if (events.length > 0) {
      const summaries = events.map(({ type, kv }) => ({ type, key: kv?.key ?? "", revision: kv?.modRevision ?? 0 }));
      emit({ type: "etcd-watch-told", watch, events: summaries, revision: response.header?.revision ?? 0 });
    }
  }

  /** Splits a large response into fragments if the watch asked for that. All but the last set `fragment`. */
  #fragments(id: StreamId, response: WatchResponse): readonly WatchResponse[] {
    const { events, watchId } = response;
    if (events.length < 2 || !this.#watchable.isFragmented(id, watchId)) return [response];
    const parts: WatchResponse["events"][number][][] = [[]];
    let bytes = 0;
    for (const event of events) {
      const more = eventBytes(event);
      if (bytes + more >= this.#core.config.maxRequestBytes + GRPC_OVERHEAD_BYTES && bytes > 0) {
        parts.push([]);
        bytes = 0;
      }
      parts.at(-1)?.push(event);
      bytes += more;
    }
    return parts.map((part, i) => ({ ...response, events: part, fragment: i < parts.length - 1 }));
  }
}

function watchName(stream: StreamId, watchId: number): string {
  return `${stream}/${watchId}`;
}
