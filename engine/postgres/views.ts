/** `pg_locks` and `pg_stat_activity`, with the columns by which one finds a holder. */
import { type LockRequest, waitOf } from "./locks.ts";
import type { Named } from "./scope.ts";
import type { DatabaseState, Session } from "./state.ts";
import type { Row, Type } from "./values.ts";

export interface View {
  readonly columns: readonly Named[];
  readonly rows: (db: DatabaseState) => readonly Row[];
}

const named = (types: Readonly<Record<string, Type>>): Named[] =>
  Object.entries(types).map(([name, type]) => ({ name, type }));

const LOCKS: View = {
  columns: named({
    locktype: "text",
    classid: "bigint",
    objid: "bigint",
    objsubid: "integer",
    pid: "integer",
    mode: "text",
    granted: "boolean",
  }),
  rows: ({ locks: { held, waiting } }) => [
    ...new Map(held.map((lock) => [`${lock.pid} ${lock.mode} ${lock.tag}`, lockRow(lock, true)])).values(),
    ...waiting.map((lock) => lockRow(lock, false)),
  ],
};

function lockRow({ kind, tag, pid, mode }: LockRequest, granted: boolean): Row {
  const key = kind === "advisory" ? tag.slice(0, -1).split(",").slice(1).map(BigInt) : [null, null, null];
  return [kind, ...key, BigInt(pid), `${mode}Lock`, granted];
}

const ACTIVITY: View = {
  columns: named({
    pid: "integer",
    application_name: "text",
    state: "text",
    wait_event_type: "text",
    wait_event: "text",
    query: "text",
  }),
  rows: (db) =>
    db.sessions.map((one) => [
      BigInt(one.pid),
      one.settings.application_name,
      stateOf(one),
      ...waitEvent(db, one),
      one.lastSql,
    ]),
};

export function stateOf({ query, transaction }: Session): string {
  if (query !== null) return "active";
  if (transaction === null) return "idle";
  return transaction.block === "failed" ? "idle in transaction (aborted)" : "idle in transaction";
}

function waitEvent({ locks }: DatabaseState, { query, pid }: Session): Row {
  if (query === null) return ["Client", "ClientRead"];
  const { wait } = query;
  if (wait === null) return [null, null];
  if (wait.on === "commit") return wait.needsReplica ? ["IPC", "SyncRep"] : ["IO", "WalSync"];
  return wait.on === "sleep" ? ["Timeout", "PgSleep"] : ["Lock", waitOf(locks, pid)?.kind ?? null];
}

export const VIEWS: ReadonlyMap<string, View> = new Map([
  ["pg_locks", LOCKS],
  ["pg_stat_activity", ACTIVITY],
]);
