/** The views `pg_locks` and `pg_stat_activity`, with the columns needed to find a lock holder. */
import { isEngine8 } from "./engine8.ts";
import { DATABASE, type PgLockRequest, waitOf } from "./locks.ts";
import type { NamedColumn } from "./scope.ts";
import type { DatabaseState, PgSession } from "./state.ts";
import { INSTANT, type SqlRow, type SqlType } from "./values.ts";

export interface SystemView {
  readonly columns: readonly NamedColumn[];
  readonly rows: (db: DatabaseState) => readonly SqlRow[];
}

const columnsOf = (types: Readonly<Record<string, SqlType>>): NamedColumn[] =>
  Object.entries(types).map(([name, type]) => ({ name, type }));

const LOCKS: SystemView = {
  columns: columnsOf({
    locktype: "text",
    database: "bigint",
    relation: "bigint",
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

function lockRow({ kind, tag, pid, mode }: PgLockRequest, granted: boolean): SqlRow {
  const key = kind === "advisory" ? tag.slice(0, -1).split(",").slice(1).map(BigInt) : [null, null, null];
  const [, relation] = /relation (\d+)/.exec(tag) ?? [];
  const place = [kind === "transactionid" ? null : BigInt(DATABASE), relation === undefined ? null : BigInt(relation)];
  return [kind, ...place, ...key, BigInt(pid), `${mode}Lock`, granted];
}

const ACTIVITY: SystemView = {
  columns: columnsOf({
    datname: "name",
    pid: "integer",
    usename: "name",
    application_name: "text",
    xact_start: INSTANT,
    query_start: INSTANT,
    state_change: INSTANT,
    state: "text",
    wait_event_type: "text",
    wait_event: "text",
    query: "text",
  }),
  rows: (db) =>
    db.sessions.map((one) => [
      "postgres",
      BigInt(one.pid),
      "postgres",
      one.settings.application_name,
      ...[one.transaction?.beganAtWall, one.queriedAtWall, one.changedAtWall].map((at) =>
        at === undefined ? null : BigInt(at),
      ),
      stateOf(one),
      ...waitEvent(db, one),
      one.lastSql,
    ]),
};

export function stateOf({ query, transaction }: PgSession): string {
  if (query !== null) return "active";
  if (transaction === null) return "idle";
  return transaction.block === "failed" ? "idle in transaction (aborted)" : "idle in transaction";
}

function waitEvent({ locks }: DatabaseState, { query, pid }: PgSession): SqlRow {
  if (query === null) return ["Client", "ClientRead"];
  const { wait } = query;
  if (wait === null) return [null, null];
  if (wait.on === "commit") return wait.needsReplica ? ["IPC", "SyncRep"] : ["IO", "WalSync"];
  return wait.on === "sleep" ? ["Timeout", "PgSleep"] : ["Lock", waitOf(locks, pid)?.kind ?? null];
}

const VIEWS: ReadonlyMap<string, SystemView> = new Map([
  ["pg_locks", LOCKS],
  ["pg_stat_activity", ACTIVITY],
]);

const NOT_IN_ENGINE_8 = /^(database|relation|datname|usename|xact_start|query_start|state_change)$/;

export function viewNamed(name: string): SystemView | undefined {
  const view = VIEWS.get(name);
  if (view === undefined || !isEngine8()) return view;
  const isOld = (_: unknown, i: number): boolean => !NOT_IN_ENGINE_8.test(view.columns[i]?.name ?? "");
  return { columns: view.columns.filter(isOld), rows: (db) => view.rows(db).map((row) => row.filter(isOld)) };
}
