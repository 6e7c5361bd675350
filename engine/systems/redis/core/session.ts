/** The server's state for one client connection. */
import type { ConnectionId } from "../../../sim/process.ts";
import type { Micros } from "../../../base/units.ts";

export interface WatchedKey {
  readonly db: number;
  readonly key: string;
  /** The key had already expired at WATCH, so its removal is not a change. */
  readonly wasExpired: boolean;
}

/** What a blocked client waits for. Its further commands are queued meanwhile. */
export type Blocked =
  | {
      readonly type: "wait";
      readonly n: number;
      readonly replicas: number;
      readonly offset: number;
      /** Of WAITAOF, which counts fsyncs: whether the server's own is needed too. Null: WAIT. */
      readonly local: boolean | null;
      readonly until: Micros | null;
    }
  | { readonly type: "list"; readonly n: number; readonly args: readonly string[]; readonly until: Micros | null };

/** As CLIENT TRACKINGINFO names them, in its order. */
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
  /** Commands since MULTI; null outside. */
  queue: readonly (readonly string[])[] | null;
  /** A command was refused since MULTI: EXEC will not run. */
  aborted: boolean;
  watched: readonly WatchedKey[];
  /** A watched key was changed. */
  broken: boolean;
  channels: readonly string[];
  patterns: readonly string[];
  /** The offset of the stream after its last write, which WAIT waits for. */
  wrote: number;
  /** The number of its last write among those to the file, which WAITAOF waits for. */
  filed: number;
  tracking: TrackingMode | null;
  blocked: Blocked | null;
  /** What it sent while it was blocked. */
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
