/**
 * Trace events of Redis servers and Sentinel. Strings are truncated to `SHOWN_MAX` characters for display. Times are in
 * milliseconds on the server's wall clock.
 */
import type { ProcessId } from "../../../bus/command.ts";
import type { ConnectionId } from "../../../bus/process.ts";
import type { ValueType } from "./values.ts";

export const TRACE_TEXT_MAX = 200;

/** The reason for a server's role: its configuration or a REPLICAOF command. */
export type RoleReason = { readonly rule: "configured" } | { readonly rule: "replicaof"; readonly by: ConnectionId };

export type RedisEvent =
  | { readonly type: "redis-started"; readonly keys: number; readonly tornBytes: number }
  | {
      readonly type: "redis-command";
      readonly connection: ConnectionId;
      readonly args: readonly string[];
      /** A one-line summary of the reply, or null if the reply is deferred. */
      readonly reply: string | null;
    }
  | { readonly type: "redis-script"; readonly connection: ConnectionId; readonly sha: string; readonly calls: number }
  | {
      readonly type: "redis-key";
      readonly db: number;
      readonly key: string;
      readonly kind: ValueType;
      readonly value: string;
      readonly expireAt: number | null;
    }
  | { readonly type: "redis-key-gone"; readonly db: number; readonly key: string; readonly why: "deleted" | "expired" }
  /** The replication offset advanced. It is in bytes. */
  | { readonly type: "redis-offset"; readonly offset: number }
  /** A replica acknowledged an offset. */
  | { readonly type: "redis-acked"; readonly replica: ProcessId; readonly offset: number }
  | {
      readonly type: "redis-role";
      readonly role: "primary" | "replica";
      readonly primary: ProcessId | null;
      readonly offset: number;
      readonly why: RoleReason;
    }
  /** A replica's link to its primary changed. `full` means a full resync, which discards the replica's data. */
  | {
      readonly type: "redis-link";
      readonly primary: ProcessId;
      readonly state: "connecting" | "down" | "full-sync" | "partial-sync";
      readonly offset: number;
    };

export type SentinelEvent =
  /** A restarted sentinel has found the result of a failover in its configuration file. */
  | { readonly type: "sentinel-loaded"; readonly primary: ProcessId }
  | { readonly type: "sentinel-down"; readonly server: ProcessId; readonly silentMs: number }
  | { readonly type: "sentinel-up"; readonly server: ProcessId }
  | {
      readonly type: "sentinel-switch";
      readonly from: ProcessId;
      readonly to: ProcessId;
      /** The promoted replica's replication offset, the highest among the candidates. */
      readonly offset: number;
    }
  | { readonly type: "sentinel-gave-up"; readonly why: "no-replica" };

declare module "../../../bus/events.ts" {
  interface Events {
    redis: RedisEvent | SentinelEvent;
  }
}

export function truncateForTrace(text: string): string {
  return text.length > TRACE_TEXT_MAX ? `${text.slice(0, TRACE_TEXT_MAX)}…` : text;
}
