/** The server's state for one client connection. */
import type { ConnectionId } from "../../../bus/process.ts";
import type { Micros } from "../../../base/units.ts";

export interface WatchedKey {
  readonly db: number;
  readonly key: string;
  /** The key had already expired at WATCH, so its removal is not a change. */
  readonly wasExpired: boolean;
}

/** The condition that a blocked client waits for. Its further commands are queued meanwhile. */
export type Blocked =
  | {
      readonly type: "wait";
      readonly n: number;
      readonly replicas: number;
      readonly offset: number;
      /** For WAITAOF, whether a local fsync is also required. Null for WAIT. */
      readonly local: boolean | null;
      readonly until: Micros | null;
    }
  | BlockedPop;

export interface BlockedPop {
  readonly type: "list";
  readonly n: number;
  readonly args: readonly string[];
  readonly until: Micros | null;
  /** Greater for a client that blocked later. */
  readonly place: number;
}

/** The tracking flags, with the names and order of CLIENT TRACKINGINFO. */
export const TRACKING_FLAGS = [
  "bcast",
  "optin",
  "caching-yes",
  "optout",
  "caching-no",
  "noloop",
  "broken_redirect",
] as const;
export type TrackingFlag = (typeof TRACKING_FLAGS)[number];

export interface TrackingMode {
  readonly flags: readonly TrackingFlag[];
  /** The client ID that receives invalidations; 0 for none. */
  readonly redirect: number;
  readonly prefixes: readonly string[];
}

export interface RedisSession {
  readonly id: ConnectionId;
  readonly number: number;
  name: string;
  db: number;
  /** The commands queued since MULTI, or null outside a transaction. */
  queue: readonly (readonly string[])[] | null;
  /** A command was rejected since MULTI, so EXEC will fail. */
  aborted: boolean;
  watched: readonly WatchedKey[];
  /** A watched key was changed. */
  broken: boolean;
  channels: readonly string[];
  patterns: readonly string[];
  /** The replication offset after the client's last write. WAIT waits for this offset. */
  wrote: number;
  /** The AOF write count after the client's last write. WAITAOF waits until that many writes are fsynced. */
  filed: number;
  tracking: TrackingMode | null;
  blocked: Blocked | null;
  /** The commands received while the client was blocked. */
  pending: readonly { readonly n: number; readonly args: readonly string[] }[];
}

export function newSession(id: ConnectionId, number: number): RedisSession {
  return {
    id,
    number,
    name: "",
    db: 0,
    queue: null,
    aborted: false,
    watched: [],
    broken: false,
    channels: [],
    patterns: [],
    wrote: 0,
    filed: 0,
    tracking: null,
    blocked: null,
    pending: [],
  };
}

export function subscriptions({ channels, patterns }: RedisSession): number {
  return channels.length + patterns.length;
}
