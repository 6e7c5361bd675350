/**
 * MVCC storage: tables and row versions. Commits are numbered, and a snapshot is a commit number: it sees the versions
 * created by then and not yet deleted. A transaction's changes are recorded only in the versions' xmin and xmax.
 */
import { present } from "../../../base/assert.ts";
import { FIRST_OID } from "./locks.ts";
import type { RowMode } from "./modes.ts";
import type { TextRow } from "./protocol.ts";
import type { ColumnDefinition, IndexDefinition } from "./sql/ast.ts";
import { fromText, type Row, rowText, type Type } from "./values.ts";

export type Xid = number;
export type Column = ColumnDefinition & { readonly type: Type };

/** A version's xmin or xmax: the transaction, and its commit number (null while it is running). */
export interface RowChange {
  readonly xid: Xid;
  commit: number | null;
}

export interface Versioned {
  readonly id: number;
  readonly made: RowChange;
  removed: RowChange | null;
}

export interface Version extends Versioned {
  /** The same in all versions of a row. */
  readonly row: number;
  readonly values: Row;
  /** The deleting transaction held the row FOR UPDATE, as a DELETE or a change of a key does. */
  keyGone: boolean;
}

export interface RowLock {
  readonly row: number;
  /** It holds for this version, and for all later ones. */
  readonly since: number;
  readonly xid: Xid;
  readonly mode: RowMode;
}

/** A named or multi-column key, or an index without one. */
export interface Index extends Versioned, Pick<IndexDefinition, "kind"> {
  readonly name: string;
  /** Positions in a row. */
  readonly columns: readonly number[];
}

/** The log is written ahead of the values handed out, so a sequence skips some after a crash. */
export interface Sequence {
  last: number;
  logged: number;
}

export interface Table extends Versioned {
  readonly name: string;
  readonly columns: readonly Column[];
  /** Oldest first. */
  versions: Version[];
  rowLocks: RowLock[];
  indexes: Index[];
  /** By the name of a serial column. A rollback does not reset them. */
  sequences: Record<string, Sequence>;
}

export interface Heap {
  tables: Table[];
  commits: number;
  nextId: number;
}

/** A WAL record. Null means that the table or row is removed. */
export type Redo =
  | { readonly table: number; readonly name: string; readonly columns: readonly Column[] | null }
  | { readonly table: number; readonly row: number; readonly values: TextRow | null }
  | { readonly table: number; readonly index: Omit<Index, "made" | "removed"> }
  | { readonly table: number; readonly sequence: string; readonly logged: number };

export const newHeap = (): Heap => ({ tables: [], commits: 0, nextId: FIRST_OID });

export function newTable(id: number, name: string, columns: readonly Column[], made: RowChange): Table {
  return { id, name, columns, versions: [], rowLocks: [], indexes: [], sequences: {}, made, removed: null };
}

export function isVisible({ made, removed }: Versioned, xid: Xid | null, snapshot: number): boolean {
  const sees = (deed: RowChange): boolean => deed.xid === xid || (deed.commit !== null && deed.commit <= snapshot);
  return sees(made) && (removed === null || !sees(removed));
}

export function redoOf({ tables }: Heap, xid: Xid): Redo[] {
  return tables.flatMap(({ id: table, name, columns, versions, indexes, sequences, made, removed }) => [
    ...(made.xid === xid ? [{ table, name, columns }] : []),
    ...indexes.flatMap((index) =>
      index.made.xid === xid
        ? [{ table, index: { id: index.id, name: index.name, kind: index.kind, columns: index.columns } }]
        : [],
    ),
    ...(versions.some((version) => version.made.xid === xid)
      ? Object.entries(sequences).map(([sequence, { logged }]) => ({ table, sequence, logged }))
      : []),
    ...versions.flatMap(({ row, values, ...version }): Redo[] => {
      if (version.removed?.xid === xid) return [{ table, row, values: null }];
      return version.made.xid === xid ? [{ table, row, values: rowText(values, columns) }] : [];
    }),
    ...(removed?.xid === xid ? [{ table, name, columns: null }] : []),
  ]);
}

/** One commit of the log. */
export function replay(heap: Heap, changes: readonly Redo[]): void {
  const deed = { xid: 0, commit: ++heap.commits };
  const fresh = { made: deed, removed: null };
  for (const change of changes) {
    heap.nextId = Math.max(heap.nextId, ("row" in change ? change.row : change.table) + 1);
    if ("columns" in change && change.columns !== null) {
      heap.tables.push(newTable(change.table, change.name, change.columns, deed));
      continue;
    }
    const table = present(
      heap.tables.find(({ id }) => id === change.table),
      "a table that the log has made",
    );
    if ("columns" in change) table.removed = deed;
    else if ("index" in change) table.indexes.push({ ...change.index, ...fresh });
    else if ("sequence" in change) table.sequences[change.sequence] = { last: change.logged, logged: change.logged };
    else {
      for (const version of table.versions) if (version.row === change.row) version.removed ??= deed;
      const values = change.values?.map((text, i) => fromText(text, (table.columns[i] as Column).type));
      if (values !== undefined)
        table.versions.push({ ...fresh, id: heap.nextId++, row: change.row, values, keyGone: false });
    }
  }
}

export function commit(heap: Heap, xid: Xid): void {
  heap.commits += 1;
  for (const { made, removed } of everything(heap))
    for (const deed of [made, removed]) if (deed?.xid === xid) deed.commit = heap.commits;
  unlockRows(heap, xid);
}

export function rollBack(heap: Heap, xid: Xid): void {
  keepOnly(heap, ({ made }) => made.xid !== xid);
  for (const one of everything(heap)) if (one.removed?.xid === xid) one.removed = null;
  unlockRows(heap, xid);
}

/** @param oldest of the snapshots in use */
export function vacuum(heap: Heap, oldest: number): void {
  keepOnly(heap, ({ removed }) => (removed?.commit ?? Number.POSITIVE_INFINITY) > oldest);
}

const everything = ({ tables }: Heap): Versioned[] =>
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
