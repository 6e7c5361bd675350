/**
 * Replication state: the stream of writes with its offsets, the backlog (the stream's retained tail), a primary's
 * replicas, and a replica's link.
 *
 * As in Redis, a replica sends its offset with PSYNC and gets a partial resync if the backlog covers it, or else a full
 * resync. It acknowledges its offset every second. A promoted replica starts a new replication ID and remembers the old
 * one, so that other replicas can resync partially. A full resync takes only network time.
 */
import { assert } from "../../../base/assert.ts";
import type { Rng } from "../../../base/rng.ts";
import { type Micros, SECOND } from "../../../base/units.ts";
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId } from "../../../bus/process.ts";
import { encodeCommand } from "./bytes.ts";
import type { StreamPart } from "./protocol.ts";

export interface Follower {
  readonly id: ProcessId;
  readonly acked: number;
  /** The offset fsynced to the replica's AOF; -1 if it has none or has not reported it. */
  readonly synced: number;
  /** Awake time of the replica's last message. */
  readonly heardAt: Micros;
}

export type LinkState = "connect" | "connecting" | "sync" | "connected";

/** A replica's link to its primary. */
export interface Link {
  readonly primary: ProcessId;
  readonly state: LinkState;
  readonly connection: ConnectionId | null;
  /** Awake time of the primary's last message, or of the last connection attempt. */
  readonly heardAt: Micros;
  /** The time at which the link went down; null while connected. */
  readonly downSince: Micros | null;
}

export interface StreamCheckpoint {
  readonly replid: string;
  readonly former: { readonly replid: string; readonly until: number } | null;
  readonly offset: number;
  readonly db: number;
  readonly parts: readonly StreamPart[];
  readonly isActive: boolean;
  readonly followers: readonly (readonly [ConnectionId, Follower])[];
}

const REPLID_DIGITS = 40;

export function newReplid(rng: Rng): string {
  return Array.from({ length: REPLID_DIGITS }, () => rng.below(16).toString(16)).join("");
}

/** A server's outgoing replication stream, and the replicas that receive it. */
export class ReplicationStream {
  #replid: string;
  /** The replication ID before the last promotion, and the offset up to which that ID is valid. */
  #former: StreamCheckpoint["former"] = null;
  #offset = 0;
  /** The database selected in the stream; -1 forces a SELECT. */
  #db = -1;
  #parts: StreamPart[] = [];
  #isActive = false;
  readonly #followers = new Map<ConnectionId, Follower>();

  constructor(replid: string) {
    this.#replid = replid;
  }

  checkpoint(): StreamCheckpoint {
    return {
      replid: this.#replid,
      former: this.#former,
      offset: this.#offset,
      db: this.#db,
      parts: [...this.#parts],
      isActive: this.#isActive,
      followers: [...this.#followers],
    };
  }
  restore(saved: StreamCheckpoint): void {
    this.#replid = saved.replid;
    this.#former = saved.former;
    this.#offset = saved.offset;
    this.#db = saved.db;
    this.#parts = [...saved.parts];
    this.#isActive = saved.isActive;
    for (const [connection, follower] of saved.followers) this.#followers.set(connection, follower);
  }

  get replid(): string {
    return this.#replid;
  }
  get former(): StreamCheckpoint["former"] {
    return this.#former;
  }
  get offset(): number {
    return this.#offset;
  }
  get followers(): readonly (readonly [ConnectionId, Follower])[] {
    return [...this.#followers];
  }
  get backlogStart(): number {
    return this.#parts[0]?.from ?? this.#offset;
  }

  /** Appends commands, preceded by a SELECT if the stream has another database selected. */
  append(db: number, commands: readonly (readonly string[])[], backlogBytes: number): StreamPart {
    const whole = db === this.#db || db < 0 ? commands : [["SELECT", String(db)], ...commands];
    if (db >= 0) this.#db = db;
    for (const [name, text] of commands) if (name === "SELECT") this.#db = Number(text);
    const bytes = whole.reduce((sum, command) => sum + encodeCommand(command).length, 0);
    const part: StreamPart = { from: this.#offset, to: this.#offset + bytes, commands: whole };
    this.#addToBacklog(part, backlogBytes);
    return part;
  }

  /** Whether a replica has ever connected. No backlog is kept before that. */
  get isActive(): boolean {
    return this.#isActive;
  }

  /** Advances the offset without storing commands, for use while there is no backlog. */
  skip(count: number): void {
    this.#offset += count;
  }

  /** Appends a segment of the primary's stream unchanged, so that it can be forwarded to sub-replicas. */
  follow(part: StreamPart, backlogBytes: number): void {
    assert(part.from === this.#offset, "the stream has no gap");
    this.#addToBacklog(part, backlogBytes);
  }

  #addToBacklog(part: StreamPart, backlogBytes: number): void {
    this.#offset = part.to;
    this.#parts.push(part);
    const cut = this.#parts.findIndex(({ from }) => from >= part.to - backlogBytes);
    if (cut > 0) this.#parts.splice(0, cut);
  }

  /**
   * Returns the backlog after an offset, for a partial resync. Null if the ID is unknown or the offset is not covered.
   */
  backlogAfter(replid: string | null, offset: number): readonly StreamPart[] | null {
    const isOurs = replid === this.#replid;
    const isFormer = this.#former !== null && replid === this.#former.replid && offset <= this.#former.until;
    if ((!isOurs && !isFormer) || offset > this.#offset || offset < this.backlogStart) return null;
    const from = this.#parts.findIndex((part) => part.from === offset);
    if (from < 0) return offset === this.#offset ? [] : null;
    return this.#parts.slice(from);
  }

  /** Starts a new replication ID at the current offset, when this server becomes a primary. */
  promote(replid: string): void {
    // Other replicas may resync from the old offset, even 0, and must receive the writes made since.
    this.#isActive = true;
    this.#former = { replid: this.#replid, until: this.#offset };
    this.#replid = replid;
    this.#db = -1;
  }

  /** Adopts the primary's replication ID and offset after a full resync, and discards the backlog. */
  resync(replid: string, offset: number): void {
    this.#replid = replid;
    this.#former = null;
    this.#offset = offset;
    this.#isActive = offset > 0;
    this.#parts = [];
  }

  /** Adopts the primary's new replication ID. The offset and backlog are kept. */
  rename(replid: string): void {
    if (replid === this.#replid) return;
    this.#former = { replid: this.#replid, until: this.#offset };
    this.#replid = replid;
  }

  // ── followers ──

  add(connection: ConnectionId, follower: Follower): void {
    this.#followers.set(connection, follower);
    this.#isActive = true;
    this.#db = -1;
  }
  drop(connection: ConnectionId): void {
    this.#followers.delete(connection);
  }
  follower(connection: ConnectionId): Follower | null {
    return this.#followers.get(connection) ?? null;
  }
  acked(connection: ConnectionId, offset: number, synced: number, now: Micros): void {
    const follower = this.#followers.get(connection);
    if (follower !== undefined) this.#followers.set(connection, { ...follower, acked: offset, synced, heardAt: now });
  }
  /** Counts the replicas that have acknowledged or fsynced at least this offset. */
  countAcknowledged(offset: number, how: "acked" | "synced"): number {
    return [...this.#followers.values()].filter((follower) => follower[how] >= offset).length;
  }
  /** The number of replicas whose lag is at most `lagSeconds`. */
  countWithinLag(now: Micros, lagSeconds: number): number {
    return [...this.#followers.values()].filter(({ heardAt }) => now - heardAt <= lagSeconds * SECOND).length;
  }
}
