/** Redis's part of the view: the writes that each server has, the changes of primary, and the sentinel. */
import type { Micros } from "../../base/units.ts";
import type { ProcessId } from "../../bus/command.ts";
import type { ClockView, MonitorView, StackTables } from "../contract/stack/view.ts";

/** Redis keeps no numbered log. These numbers only line up the servers' writes in the picture. */
export interface RedisWrite {
  /** `stream/index` */
  readonly id: string;
  /** Like a replication ID, it changes whenever a server starts to act as a primary. */
  readonly stream: number;
  readonly index: number;
  readonly at: Micros;
  /** The primary that made it. */
  readonly server: ProcessId;
  /** Null for an expiry. */
  readonly command: { readonly client: ProcessId; readonly name: string; readonly text: string } | null;
  readonly effect: "set" | "renew" | "delete";
  readonly key: string;
  /** The value that it wrote or deleted, and the client that had set that value. */
  readonly value: string;
  readonly owner: ProcessId | null;
  /** When the key expires, in milliseconds on its server's wall clock. Null if it has no TTL. */
  readonly expireAt: number | null;
  /** When that client sent the command that set the value. It tells which of the client's attempts the key belongs to. */
  readonly askedAt: Micros;
}

/** A stream of writes goes on from the last write that its primary had when it began to act as one. */
export interface StreamView {
  readonly id: number;
  readonly after: Pick<RedisWrite, "stream" | "index"> | null;
}

/** A client's latest WAIT. */
export interface WaitView {
  readonly id: ProcessId;
  readonly sentAt: Micros;
  /** The chain of the write that it follows. */
  readonly chain: number | null;
  /** Set once the client has the answer. A null count stands for an error. */
  readonly result?: { readonly at: Micros; readonly count: number | null };
}

export interface HistoryView {
  readonly id: ProcessId;
  /** The latest writes that the server has, oldest first. */
  readonly writes: readonly RedisWrite[];
  /** The last write that it had when a crash last cost it data. It may have received that write again since. */
  readonly lost: RedisWrite | null;
}

/** A server has become the one whose key decides who holds the lock. */
export interface Takeover {
  readonly id: number;
  readonly at: Micros;
  /** Null at the start of the run. It equals `to` if the primary has restarted. */
  readonly from: ProcessId | null;
  readonly to: ProcessId;
  readonly isPromotion: boolean;
  /** The server that the sentinel took for the primary until then. Null for the first server. */
  readonly watched: ProcessId | null;
  /** The last write that each of the two had. */
  readonly before: RedisWrite | null;
  readonly after: RedisWrite | null;
  /** The last write that the new primary had before it last restarted. */
  readonly beforeRestart: RedisWrite | null;
}

export interface SentinelView extends MonitorView {
  /** How long a primary must be silent before it is replaced. */
  readonly waits: Micros;
  /** The server that it takes for the primary. Null until its first failover, for the first server. */
  readonly primary: ProcessId | null;
}

export interface RedisView extends StackTables {
  readonly histories: ReadonlyMap<ProcessId, HistoryView>;
  readonly streams: ReadonlyMap<number, StreamView>;
  readonly waits: ReadonlyMap<ProcessId, WaitView>;
  readonly monitors: ReadonlyMap<ProcessId, SentinelView>;
  /** The latest few, oldest first. The last one names the primary. */
  readonly takeovers: ReadonlyMap<number, Takeover>;
  readonly clocks: ReadonlyMap<ProcessId, ClockView>;
}

declare module "../../trace/part.ts" {
  interface PartViews {
    redis: RedisView;
  }
}
