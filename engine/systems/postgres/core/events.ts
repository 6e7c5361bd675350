/** Trace events of a PostgreSQL server: its role, and changes to its sessions and committed rows. */
import type { Micros } from "../../../base/units.ts";
import type { ConnectionId } from "../../../bus/process.ts";
import type { Pid } from "./locks.ts";
import type { TextRow } from "./protocol.ts";

export interface ReportedLock {
  /** An advisory lock's tag, or `rowName`. */
  readonly lock: string;
  /** The application_name that requested the lock. */
  readonly by: string;
}

export interface ReportedSession {
  readonly pid: Pid;
  /** Null while the session is idle in the pool, or after its client has disconnected. */
  readonly connection: ConnectionId | null;
  readonly name: string;
  readonly isPooled: boolean;
  /** The `state` column of pg_stat_activity. */
  readonly state: string;
  readonly holds: readonly ReportedLock[];
  readonly waits: (ReportedLock & { readonly since: Micros }) | null;
  /** The timeout that will end the session. `at` is on the server's monotonic clock. */
  readonly timeout: { readonly at: Micros; readonly span: Micros } | null;
}

export interface ReportedRow {
  /** The row's name, from `rowName`. */
  readonly row: string;
  readonly values: TextRow;
}

/** Names a row in trace events. `key` is the value of the row's first column. */
export const rowName = (table: string, key: string): string => `${table}/${key}`;

export type PostgresEvent =
  | { readonly type: "pg-role"; readonly role: "primary" | "replica"; readonly timeline: number }
  | { readonly type: "pg-sessions"; readonly changed: readonly ReportedSession[]; readonly gone: readonly Pid[] }
  | { readonly type: "pg-rows"; readonly changed: readonly ReportedRow[]; readonly gone: readonly string[] };

declare module "../../../bus/events.ts" {
  interface Events {
    postgres: PostgresEvent;
  }
}
