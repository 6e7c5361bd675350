/** Derives a server's trace events from its state. */
import { isEqual } from "../../../base/share.ts";
import { type ReportedRow, type ReportedSession, rowName } from "./events.ts";
import { isVisible, type PgTable } from "./heap.ts";
import { microsOf } from "./interval.ts";
import type { PgClientConnection } from "./listener.ts";
import { waitOf } from "./locks.ts";
import type { PooledSession } from "./pool.ts";
import type { DatabaseState, PgSession } from "./state.ts";
import { timeoutsOf } from "./timeouts.ts";
import { rowText, type SqlRow } from "./values.ts";
import { stateOf } from "./views.ts";

const nameOf = (table: PgTable, values: SqlRow): string =>
  rowName(
    table.name,
    String(table.columns[0]?.type === "interval" && values[0] !== null ? microsOf(values[0] as bigint) : values[0]),
  );

export function rowsOf({ heap }: DatabaseState): ReportedRow[] {
  const tables = heap.tables.filter((table) => isVisible(table, null, heap.commits));
  return tables.flatMap((table) =>
    table.versions
      .filter((version) => isVisible(version, null, heap.commits))
      .map(({ values }) => ({ row: nameOf(table, values), values: rowText(values, table.columns) })),
  );
}

export function sessionsOf(
  db: DatabaseState,
  clients: readonly PgClientConnection[],
  pooled: readonly PooledSession[],
): ReportedSession[] {
  return db.sessions.map((session) => {
    const { pid } = session;
    const timeout = timeoutsOf(session).find(({ notice }) => notice?.severity === "FATAL");
    return {
      pid,
      connection: clients.find((one) => one.pid === pid)?.connection ?? null,
      name: session.settings.application_name,
      isPooled: pooled.some((one) => one.pid === pid),
      state: stateOf(session),
      holds: heldBy(db, session),
      waits: awaitedBy(db, session),
      timeout: timeout === undefined ? null : { at: timeout.at, span: timeout.span },
    };
  });
}

/** Row locks are reported only if taken FOR UPDATE, so that a plain UPDATE does not look like holding a lock. */
function heldBy(db: DatabaseState, { pid, transaction, settings }: PgSession): ReportedSession["holds"] {
  const advisory = db.locks.held.filter((lock) => lock.pid === pid && lock.kind === "advisory");
  const rows = db.heap.tables.flatMap(({ rowLocks }) =>
    rowLocks.filter(({ xid, mode }) => xid === transaction?.xid && mode === "update"),
  );
  return [
    ...advisory.map(({ tag, by }) => ({ lock: tag, by })),
    ...rows.map(({ row }) => ({ lock: rowLabel(db, row), by: settings.application_name })),
  ];
}

function awaitedBy(db: DatabaseState, { pid, query }: PgSession): ReportedSession["waits"] {
  const request = waitOf(db.locks, pid);
  if (request === undefined || query?.wait?.on !== "lock") return null;
  const { row } = query.wait;
  return { lock: row === null ? request.tag : rowLabel(db, row), by: request.by, since: query.cameAt };
}

function rowLabel({ heap }: DatabaseState, row: number): string {
  for (const table of heap.tables) {
    const version = table.versions.find((one) => one.row === row);
    if (version !== undefined) return nameOf(table, version.values);
  }
  return "";
}

/** Compares two lists by key. Returns null if nothing changed. */
export function difference<Item, Key>(
  before: readonly Item[],
  after: readonly Item[],
  keyOf: (item: Item) => Key,
): { changed: Item[]; gone: Key[] } | null {
  if (isEqual(before, after)) return null;
  const known = new Map<Key, Item[]>(before.map((item) => [keyOf(item), []]));
  for (const item of before) known.get(keyOf(item))?.push(item);
  const keys = new Set(after.map(keyOf));
  const changed = after.filter((item) => !known.get(keyOf(item))?.some((one) => isEqual(one, item)));
  const gone = before.map(keyOf).filter((key) => !keys.has(key));
  return changed.length + gone.length === 0 ? null : { changed, gone };
}
