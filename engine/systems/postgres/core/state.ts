/** The state of a running database, as plain data that is mutated in place. Times are on its monotonic clock. */
import type { Micros } from "../../../base/units.ts";
import { type Heap, newHeap, type Xid } from "./heap.ts";
import type { Locks, Pid } from "./locks.ts";
import type { PgNotice, PgResult } from "./protocol.ts";
import type { PgSettings } from "./settings.ts";
import type { SqlIsolation, Statement } from "./sql/ast.ts";

export interface Transaction {
  /** `implicit`: ends with its query. `failed`: aborted, with its locks released, and waiting for ROLLBACK. */
  block: "implicit" | "explicit" | "failed";
  isolation: SqlIsolation;
  /** Assigned at the transaction's first write or row lock. */
  xid: Xid | null;
  /** The snapshot of the last statement that read data, or of the first under REPEATABLE READ. */
  snapshot: number | null;
  /** The value of `now()`, which is fixed for the whole transaction. */
  readonly beganAtWall: Micros;
  timedFrom: Micros;
  readonly ifRolledBack: PgSettings;
  ifCommitted: PgSettings;
}

export type Wait =
  /** `row` is the ID of the row being waited for, if any. */
  | { readonly on: "lock"; readonly since: Micros; readonly row: number | null; checked: boolean }
  | { readonly on: "sleep"; readonly until: Micros }
  | { readonly on: "commit"; readonly lsn: number; needsReplica: boolean };

export interface Query {
  /** The remaining statements. The first one is running. */
  statements: readonly Statement[];
  readonly isSeveral: boolean;
  readonly cameAt: Micros;
  readonly cameAtWall: Micros;
  statementSince: Micros;
  /** The recorded results that are replayed when the statement is rerun (see `execution.ts`). */
  journal: unknown[];
  wait: Wait | null;
  readonly said: (PgResult | PgNotice)[];
}

export interface PgSession {
  readonly pid: Pid;
  /** The settings at login, which RESET restores. */
  readonly atLogin: PgSettings;
  settings: PgSettings;
  transaction: Transaction | null;
  query: Query | null;
  lastSql: string;
  /** Wall times: when the session's last query arrived, and when that query began or ended. */
  queriedAtWall?: Micros;
  changedAtWall: Micros;
  idleSince: Micros;
  /** When the client disconnected. A session does not notice while it runs a query. */
  abandonedAt: Micros | null;
  signal: "cancel" | "terminate" | null;
}

export interface DatabaseState {
  readonly heap: Heap;
  readonly locks: Locks;
  sessions: PgSession[];
  isStandby: boolean;
  nextPid: Pid;
  nextXid: Xid;
}

export function newDatabase(nextPid: Pid): DatabaseState {
  return { heap: newHeap(), locks: { held: [], waiting: [] }, sessions: [], isStandby: true, nextPid, nextXid: 750 };
}

/** Deep-copies arrays, plain objects and primitives, for a checkpoint. */
export function copyOf<Data>(data: Data): Data {
  if (typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map(copyOf) as Data;
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, copyOf(value)])) as Data;
}
