/** Tracks the writes that each server has: those that it made as a primary, and those that it applied as a replica. */
import type { Micros } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import { TrackedMap } from "../../../trace/tracked-map.ts";
import type { PrimaryMessage } from "../core/protocol.ts";
import type { HistoryView, RedisWrite, StreamView } from "../view.ts";

/** A write, and the replication offset after it. That is null while no replica follows the stream. */
type Streamed = readonly [write: RedisWrite, offset: number | null];

interface Server {
  /** Set while it acts as a primary. */
  readonly stream: number | null;
  readonly writes: readonly Streamed[];
  /** What its primary has sent it, and it has not applied yet. */
  readonly coming: readonly Streamed[];
  readonly snapshot: readonly Streamed[];
  /** The last write that it had before it last started. */
  readonly beforeStart: RedisWrite | null;
  /** The end of the axis at that time. */
  readonly startIndex: number;
  readonly lost: HistoryView["lost"];
}

export interface HistoriesState {
  readonly servers: readonly (readonly [ProcessId, Server])[];
  readonly streams: readonly StreamView[];
  readonly lastIndex: number;
}

export const NO_HISTORIES: HistoriesState = { servers: [], streams: [], lastIndex: 0 };

/** A change to a key. A null value deletes it. */
export interface Change {
  readonly key: string;
  readonly value: string | null;
  readonly expireAt: number | null;
}

const EMPTY: Server = {
  stream: null,
  writes: [],
  coming: [],
  snapshot: [],
  beforeStart: null,
  startIndex: 0,
  lost: null,
};
const WRITES_KEPT = 24;
const STREAMS_KEPT = 64;

export class Histories {
  readonly kept = new TrackedMap<ProcessId, HistoryView>();
  readonly streams: TrackedMap<number, StreamView>;
  readonly #servers = new Map<ProcessId, Server>();
  #lastIndex: number;

  constructor({ servers, streams, lastIndex }: HistoriesState) {
    for (const [id, server] of servers) this.#set(id, server);
    this.streams = new TrackedMap(streams);
    this.#lastIndex = lastIndex;
  }

  state(): HistoriesState {
    return { servers: [...this.#servers], streams: this.streams.all(), lastIndex: this.#lastIndex };
  }

  lastOn(id: ProcessId): RedisWrite | null {
    return this.#get(id).writes.at(-1)?.[0] ?? null;
  }

  beforeStartOf(id: ProcessId): RedisWrite | null {
    return this.#get(id).beforeStart;
  }

  /** A server that has lost its data goes on at the end of the axis, where its writes can be seen. */
  nextIndexOn(id: ProcessId): number {
    return (this.lastOn(id)?.index ?? this.#get(id).startIndex) + 1;
  }

  /** @param loaded the changes that it has replayed from its disk, which may lack the last writes */
  onStart(id: ProcessId, loaded: readonly Change[]): void {
    const { writes, lost } = this.#get(id);
    const values = new Map(loaded.map(({ key, value }) => [key, value]));
    const end = writes.findLastIndex(
      ([{ key, value, effect }]) => values.get(key) === (effect === "delete" ? null : value),
    );
    this.#set(id, {
      ...EMPTY,
      writes: writes.slice(0, end + 1),
      beforeStart: this.lastOn(id),
      startIndex: this.#lastIndex,
      lost: end + 1 < writes.length ? this.lastOn(id) : lost,
    });
  }

  onRole(id: ProcessId, isPrimary: boolean): void {
    const stream = isPrimary ? (this.streams.all().at(-1)?.id ?? 0) + 1 : null;
    this.#set(id, { stream, coming: [] });
    if (stream === null) return;
    const last = this.lastOn(id);
    this.streams.put({ id: stream, after: last && { stream: last.stream, index: last.index } });
    this.streams.limit(STREAMS_KEPT);
  }

  append(
    at: Micros,
    server: ProcessId,
    { key, value, expireAt }: Change,
    command: RedisWrite["command"],
    offset: number | null,
    sentAt: Micros,
  ): RedisWrite {
    const { stream, writes } = this.#get(server);
    const [last] = writes.findLast(([write]) => write.key === key) ?? [];
    const isRenewal = last?.value === value && last.effect !== "delete";
    const effect = value === null ? "delete" : isRenewal ? "renew" : "set";
    const index = this.nextIndexOn(server);
    const write: RedisWrite = {
      id: `${stream}/${index}`,
      stream: stream ?? 0,
      index,
      at,
      server,
      command,
      effect,
      key,
      value: value ?? last?.value ?? "",
      owner: (effect === "set" ? command?.client : last?.owner) ?? null,
      expireAt,
      askedAt: effect === "set" ? sentAt : (last?.askedAt ?? sentAt),
    };
    this.#lastIndex = index;
    this.#set(server, { writes: [...writes.slice(1 - WRITES_KEPT), [write, offset]] });
    return write;
  }

  /** A primary has put an expiry into its stream, or a replica has applied a part of that stream. */
  onOffset(at: Micros, id: ProcessId, offset: number): void {
    const { stream, writes, coming } = this.#get(id);
    const [last, lastOffset] = writes.at(-1) ?? [];
    if (stream !== null) {
      if (last?.at === at && lastOffset === null)
        this.#set(id, { writes: writes.with(writes.length - 1, [last, offset]) });
      return;
    }
    const applied = coming.filter(([, after]) => (after ?? 0) <= offset);
    if (applied.length === 0) return;
    // A replica may have missed more writes than are kept.
    const earlier = applied[0]?.[0].index === (last?.index ?? 0) + 1 ? writes : [];
    this.#set(id, { writes: [...earlier, ...applied].slice(-WRITES_KEPT), coming: coming.slice(applied.length) });
  }

  onFullSync(id: ProcessId): void {
    this.#set(id, { writes: this.#get(id).snapshot, snapshot: [] });
  }

  /** @returns the writes that a part of the stream carries */
  onSend(from: ProcessId, to: ProcessId, message: PrimaryMessage): RedisWrite[] {
    const { writes } = this.#get(from);
    if (message.type === "continue") this.#set(to, { coming: [] });
    if (message.type === "fullresync") this.#set(to, { snapshot: writes, coming: [] });
    if (message.type !== "stream") return [];
    const carried = writes.filter(
      ([, offset]) => offset !== null && offset > message.part.from && offset <= message.part.to,
    );
    this.#set(to, { coming: [...this.#get(to).coming.slice(-WRITES_KEPT), ...carried] });
    return carried.map(([write]) => write);
  }

  #get(id: ProcessId): Server {
    return this.#servers.get(id) ?? EMPTY;
  }

  #set(id: ProcessId, change: Partial<Server>): void {
    const server = { ...this.#get(id), ...change };
    this.#servers.set(id, server);
    if (change.writes !== undefined)
      this.kept.put({ id, writes: change.writes.map(([write]) => write), lost: server.lost });
  }
}
