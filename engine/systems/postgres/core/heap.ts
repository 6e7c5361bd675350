/**
 * MVCC storage: tables and row versions. Commits are numbered, and a snapshot is a commit number: it sees the versions
 * created by then and not yet deleted. A transaction's changes are recorded only in the versions' xmin and xmax.
 */
import { present } from "../../../base/assert.ts";
import { FIRST_OID } from "./locks.ts";
import type { RowMode } from "./modes.ts";
import type { TextRow } from "./protocol.ts";
import type { ColumnDefinition, IndexDefinition } from "./sql/ast.ts";
import { fromText, type SqlRow, rowText, type SqlType } from "./values.ts";

export type Xid = number;
export type Column = ColumnDefinition & { readonly type: SqlType };

/** A version's xmin or xmax: the transaction, and its commit number (null while it is running). */
export interface RowChange {
  readonly xid: Xid;
  commit: number | null;
}

export interface Versioned {
  readonly id: number;
  readonly xmin: RowChange;
  xmax: RowChange | null;
}

export interface RowVersion extends Versioned {
  /** The row's ID, which all of its versions share. */
  readonly row: number;
  readonly values: SqlRow;
  /** Whether the deleting transaction locked the row FOR UPDATE, as a DELETE or an update of a key does. */
  keyGone: boolean;
}

export interface RowLock {
  readonly row: number;
  /** The ID of the first locked version. The lock also covers all later versions. */
  readonly since: number;
  readonly xid: Xid;
  readonly mode: RowMode;
}

/** A named or multi-column key, or a non-unique index. */
export interface PgIndex extends Versioned, Pick<IndexDefinition, "kind"> {
  readonly name: string;
  /** The indexed columns, as positions in a row. */
  readonly columns: readonly number[];
}

/** A sequence. Values are logged to the WAL ahead of use, so some are skipped after a crash. */
export interface Sequence {
  last: number;
  logged: number;
}

export interface PgTable extends Versioned {
  readonly name: string;
  readonly columns: readonly Column[];
  /** Oldest first. */
  versions: RowVersion[];
  rowLocks: RowLock[];
  indexes: PgIndex[];
  /** Keyed by the serial column's name. A rollback does not reset a sequence. */
  sequences: Record<string, Sequence>;
}

export interface Heap {
  tables: PgTable[];
  commits: number;
  nextId: number;
}

/** A WAL record. Null means that the table or row is removed. */
export type Redo =
  | { readonly table: number; readonly name: string; readonly columns: readonly Column[] | null }
  | { readonly table: number; readonly row: number; readonly values: TextRow | null }
  | { readonly table: number; readonly index: Omit<PgIndex, "xmin" | "xmax"> }
  | { readonly table: number; readonly sequence: string; readonly logged: number };

export const newHeap = (): Heap => ({ tables: [], commits: 0, nextId: FIRST_OID });

export function newTable(id: number, name: string, columns: readonly Column[], xmin: RowChange): PgTable {
  return { id, name, columns, versions: [], rowLocks: [], indexes: [], sequences: {}, xmin, xmax: null };
}

export function isVisible({ xmin, xmax }: Versioned, xid: Xid | null, snapshot: number): boolean {
  const sees = (stamp: RowChange): boolean => stamp.xid === xid || (stamp.commit !== null && stamp.commit <= snapshot);
  return sees(xmin) && (xmax === null || !sees(xmax));
}

export function redoOf({ tables }: Heap, xid: Xid): Redo[] {
  return tables.flatMap(({ id: table, name, columns, versions, indexes, sequences, xmin, xmax }) => [
    ...(xmin.xid === xid ? [{ table, name, columns }] : []),
    ...indexes.flatMap((index) =>
      index.xmin.xid === xid
        ? [{ table, index: { id: index.id, name: index.name, kind: index.kind, columns: index.columns } }]
        : [],
    ),
    ...(versions.some((version) => version.xmin.xid === xid)
      ? Object.entries(sequences).map(([sequence, { logged }]) => ({ table, sequence, logged }))
      : []),
    ...versions.flatMap(({ row, values, ...version }): Redo[] => {
      if (version.xmax?.xid === xid) return [{ table, row, values: null }];
      return version.xmin.xid === xid ? [{ table, row, values: rowText(values, columns) }] : [];
    }),
    ...(xmax?.xid === xid ? [{ table, name, columns: null }] : []),
  ]);
}

/** Applies one commit from the WAL. */
export function replay(heap: Heap, changes: readonly Redo[]): void {
  const stamp = { xid: 0, commit: ++heap.commits };
  const fresh = { xmin: stamp, xmax: null };
  for (const change of changes) {
    heap.nextId = Math.max(heap.nextId, ("row" in change ? change.row : change.table) + 1);
    if ("columns" in change && change.columns !== null) {
      heap.tables.push(newTable(change.table, change.name, change.columns, stamp));
      continue;
    }
    const table = present(
      heap.tables.find(({ id }) => id === change.table),
      "a table that the log has made",
    );
    if ("columns" in change) table.xmax = stamp;
    else if ("index" in change) table.indexes.push({ ...change.index, ...fresh });
    else if ("sequence" in change) table.sequences[change.sequence] = { last: change.logged, logged: change.logged };
    else {
      for (const version of table.versions) if (version.row === change.row) version.xmax ??= stamp;
      const values = change.values?.map((text, i) => fromText(text, (table.columns[i] as Column).type));
      if (values !== undefined)
        table.versions.push({ ...fresh, id: heap.nextId++, row: change.row, values, keyGone: false });
    }
  }
}

export function commit(heap: Heap, xid: Xid): void {
  heap.commits += 1;
  for (const { xmin, xmax } of allVersioned(heap))
    for (const stamp of [xmin, xmax]) if (stamp?.xid === xid) stamp.commit = heap.commits;
  unlockRows(heap, xid);
}

export function rollBack(heap: Heap, xid: Xid): void {
  keepOnly(heap, ({ xmin }) => xmin.xid !== xid);
  for (const one of allVersioned(heap)) if (one.xmax?.xid === xid) one.xmax = null;
  unlockRows(heap, xid);
}

/** Removes the versions that no snapshot can see. `oldest` is the oldest snapshot in use. */
export function vacuum(heap: Heap, oldest: number): void {
  keepOnly(heap, ({ xmax }) => (xmax?.commit ?? Number.POSITIVE_INFINITY) > oldest);
}

const allVersioned = ({ tables }: Heap): Versioned[] =>
  tables.flatMap((table) => [table, ...table.versions, ...table.indexes]);

function keepOnly(heap: Heap, stays: (one: Versioned) => boolean): void {
  heap.tables = heap.tables.filter(stays);
  for (const table of heap.tables) {
    table.versions = table.versions.filter(stays);
    table.indexes = table.indexes.filter(stays);
  }
}

function unlockRows({ tables }: Heap, xid: Xid): void {
  for (const table of tables) table.rowLocks = table.rowLocks.filter((lock) => lock.xid !== xid);
}
