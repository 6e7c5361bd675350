/** Creates and drops tables, and adds indexes. An index only enforces its key: no query reads through it. */
import { withModifiers } from "./casts.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { isVisible, newTable, type PgTable } from "./heap.ts";
import { isSameKey, keysOf, keyText } from "./keys.ts";
import { castToColumn, firstDuplicate } from "./modify.ts";
import { NO_TABLES } from "./scope.ts";
import { compileExpression } from "./select.ts";
import type { IndexDefinition, StatementOf } from "./sql/ast.ts";
import { isInteger, typeNamed } from "./values.ts";

const SUFFIXES = { primary: "pkey", unique: "key", plain: "idx" };

export function createTable(
  run: Execution,
  { is, name, lenient, columns: given, indexes }: StatementOf<"CREATE TABLE">,
): void {
  run.mustBeWritable(is);
  run.takeSnapshot();
  if (exists(run, name, lenient)) return;
  const { heap } = run.db;
  if (heap.tables.some((table) => table.name === name && table.xmax === null))
    unsupported("two transactions that create the same table");
  const columns = given.map((column) => ({ ...column, type: typeNamed(column.type) }));
  const twice = firstDuplicate(columns.map((column) => column.name));
  if (columns.filter(({ key }) => key === "primary").length > 1) twoPrimaryKeys(name);
  if (twice !== undefined) fail("42701", `column "${twice}" specified more than once`);
  for (const column of columns) {
    withModifiers({ type: column.type, of: () => null }, column.modifiers, "assignment");
    if (column.isSerial && (column.default !== null || !isInteger(column.type))) unsupported("this use of a sequence");
    if (column.default !== null)
      castToColumn(compileExpression(run, NO_TABLES, column.default), column, "default expression");
  }
  const table = newTable(heap.nextId++, name, columns, { xid: run.xid(), commit: null });
  heap.tables.push(table);
  for (const index of indexes) addIndex(run, table, index, "CREATE TABLE");
}

export function dropTable(run: Execution, { is, name, lenient }: StatementOf<"DROP TABLE">): void {
  run.mustBeWritable(is);
  run.takeSnapshot();
  const table = run.find(name, "AccessExclusive");
  if (table !== undefined) table.xmax = { xid: run.xid(), commit: null };
  else if (lenient) run.sendNotice("NOTICE", "00000", `table "${name}" does not exist, skipping`);
  else fail("42P01", `table "${name}" does not exist`);
}

/** Adds an index. The table lock blocks other writers until this transaction ends, so none sees it uncommitted. */
export function createIndex(
  run: Execution,
  { is, table: name, lenient, index }: StatementOf<"CREATE INDEX" | "ALTER TABLE">,
): void {
  run.mustBeWritable(is);
  run.takeSnapshot();
  const table = run.open(name, is === "CREATE INDEX" ? "Share" : "AccessExclusive");
  if (index.name === null || !exists(run, index.name, lenient)) addIndex(run, table, index, is);
}

function addIndex(
  run: Execution,
  table: PgTable,
  { name: given, kind, columns: names }: IndexDefinition,
  by: string,
): void {
  const columns = names.map((name) => {
    const at = table.columns.findIndex((column) => column.name === name);
    if (at < 0 && by === "ALTER TABLE") unsupported(`a key on the missing column "${name}"`);
    return at >= 0
      ? at
      : fail("42703", `column "${name}" ${by === "CREATE TABLE" ? "named in key " : ""}does not exist`);
  });
  if (kind === "primary" && keysOf(table).some(({ isPrimary }) => isPrimary)) twoPrimaryKeys(table.name);
  const name =
    given ??
    [table.name, ...(kind === "primary" ? [] : names), SUFFIXES[by === "CREATE INDEX" ? "plain" : kind]].join("_");
  if (firstDuplicate(names) !== undefined || isNameInUse(run, name))
    unsupported("an index that repeats a column or a name");
  const rows = table.versions
    .filter((version) => isVisible(version, run.transaction.xid, run.db.heap.commits))
    .map(({ values }) => values);
  const repeated =
    kind === "plain"
      ? undefined
      : rows.find((row, i) => rows.slice(i + 1).some((other) => isSameKey(table, { columns }, row, other)));
  if (repeated !== undefined)
    fail("23505", `could not create unique index "${name}"`, {
      detail: `${keyText(table, { columns }, repeated)} is duplicated.`,
    });
  const empty = kind === "primary" ? columns.find((at) => rows.some((row) => row[at] === null)) : undefined;
  if (empty !== undefined)
    fail("23502", `column "${table.columns[empty]?.name}" of relation "${table.name}" contains null values`);
  table.indexes.push({
    id: run.db.heap.nextId++,
    name,
    kind,
    columns,
    xmin: { xid: run.xid(), commit: null },
    xmax: null,
  });
}

/** Whether a name is in use. Tables and indexes share one namespace. */
function isNameInUse({ db: { heap }, transaction }: Execution, name: string): boolean {
  const hasIndex = (table: PgTable): boolean =>
    !isEngine8() && [...table.indexes, ...keysOf(table)].some((index) => index.name === name);
  return heap.tables.some(
    (table) => isVisible(table, transaction.xid, heap.commits) && (table.name === name || hasIndex(table)),
  );
}

function exists(run: Execution, name: string, lenient: boolean): boolean {
  if (!isNameInUse(run, name)) return false;
  const message = `relation "${name}" already exists`;
  if (!lenient) fail("42P07", message);
  run.sendNotice("NOTICE", "42P07", `${message}, skipping`);
  return true;
}

function twoPrimaryKeys(table: string): never {
  return fail("42P16", `multiple primary keys for table "${table}" are not allowed`);
}
