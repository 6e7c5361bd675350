/** INSERT, UPDATE and DELETE. Like SELECT (`select.ts`), each is planned first and then executed. */
import { constant, assignmentCast, type TypedExpression, withModifiers } from "./casts.ts";
import { fail } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { type Tuple, valuesOf } from "./from.ts";
import type { Column, PgTable } from "./heap.ts";
import { isNotNull, type Key, keysOf } from "./keys.ts";
import type { PgResult } from "./protocol.ts";
import {
  addVersion,
  findConflictingRow,
  lockRow,
  assertVisible,
  nextValue,
  removeVersion,
  type RowSnapshot,
  scanner,
} from "./rows.ts";
import { columnsOf, NO_TABLES, type SqlScope } from "./scope.ts";
import { condition, type Output, outputs, plan, resultOf, source, compileExpression, withQueries } from "./select.ts";
import type { Assignment, Insert, OnConflict, SqlUpdateOrDelete } from "./sql/ast.ts";
import { rowText, type SqlRow } from "./values.ts";

export function castToColumn(
  given: TypedExpression,
  { name, type, modifiers }: Column,
  what = "expression",
): TypedExpression {
  const value =
    assignmentCast(given, type) ??
    fail("42804", `column "${name}" is of type ${type} but ${what} is of type ${given.type}`, {
      hint: "You will need to rewrite or cast the expression.",
    });
  return withModifiers(value, modifiers, "assignment");
}

function columnOf(table: PgTable, name: string): Column {
  return (
    table.columns.find((one) => one.name === name) ??
    fail("42703", `column "${name}" of relation "${table.name}" does not exist`)
  );
}

export const firstDuplicate = (names: readonly string[]): string | undefined =>
  names.find((name, i) => names.indexOf(name) < i);

function defaultOf(run: Execution, table: PgTable, column: Column): TypedExpression {
  if (column.isSerial) return { type: column.type, of: () => nextValue(run, table, column.name) };
  return column.default === null
    ? constant(column.type, null)
    : castToColumn(compileExpression(run, NO_TABLES, column.default), column);
}

function valueOf(run: Execution, table: PgTable, scope: SqlScope, [name, value]: Assignment): TypedExpression {
  if (value.is === "default") return defaultOf(run, table, columnOf(table, name));
  return castToColumn(compileExpression(run, scope, value), columnOf(table, name));
}

/** Returns the function that computes the new row from the old one. */
function setter(run: Execution, table: PgTable, scope: SqlScope, set: readonly Assignment[]): (old: SqlRow) => SqlRow {
  const given = new Map(set.map((assignment) => [assignment[0], valueOf(run, table, scope, assignment)]));
  const twice = firstDuplicate(set.map(([name]) => name));
  if (twice !== undefined) fail("42601", `multiple assignments to same column "${twice}"`);
  return (old) =>
    checkNotNull(
      table,
      table.columns.map(({ name, type }, i) => (given.get(name) ?? constant(type, old[i] ?? null)).of(old)),
    );
}

function checkNotNull(table: PgTable, values: SqlRow): SqlRow {
  const texts = rowText(values, table.columns);
  const empty = table.columns.find((_, i) => values[i] === null && isNotNull(table, i));
  if (empty === undefined) return values;
  return fail(
    "23502",
    `null value in column "${empty.name}" of relation "${table.name}" violates not-null constraint`,
    {
      detail: `Failing row contains (${texts.map(String).join(", ")}).`,
    },
  );
}

export function planChange(run: Execution, change: SqlUpdateOrDelete): () => PgResult {
  const outer = withQueries(run, change);
  const { name, as } = change.table;
  const table = run.open(name, "RowExclusive");
  const others = source(run, change.others, null, outer);
  if (others.scope.tables.some((other) => other.as === as))
    fail("42712", `table name "${as}" specified more than once`);
  const scope = { ...others.scope, tables: [{ as, columns: table.columns }, ...others.scope.tables] };
  const passes = condition(run, scope, change.where);
  const returning = outputs(run, scope, change.returning);
  const renew = change.is === "UPDATE" ? setter(run, table, scope, change.set) : null;
  const scan = scanner(run, table);
  run.mustBeWritable(change.is);
  /** Updates or deletes a row that has matched the condition when joined with `joined`. */
  const changed = (seen: RowSnapshot, joined: SqlRow): SqlRow[] => {
    const values = renew?.([...seen.values, ...joined]);
    const keepsKeys =
      values !== undefined &&
      keysOf(table).every(({ columns }) => columns.every((at) => values[at] === seen.values[at]));
    const locked = lockRow(run, table, seen, {
      mode: keepsKeys ? "no key update" : "update",
      waitPolicy: "wait",
      by: "change",
    });
    // EvalPlanQual: a concurrent update won, so the condition is rechecked on its version. Optimistic locking with a
    // version column relies on this.
    if (locked?.id !== seen.id)
      return locked !== null && passes([...locked.values, ...joined]) ? changed(locked, joined) : [];
    removeVersion(run, table, seen);
    if (values !== undefined) addVersion(run, table, values, seen.row);
    return [returning.map(({ of }) => of([...(values ?? seen.values), ...joined]))];
  };
  return () => {
    const tuples: readonly Tuple[] = [...others.tuples()];
    const rows = scan().flatMap((seen) => {
      const [joined, another] = tuples.map(valuesOf).filter((row) => passes([...seen.values, ...row]));
      if (another !== undefined)
        run.sendSimulationNotice(
          "the result depends on PostgreSQL's plan: a row joins several others, and any of them may be used",
        );
      return joined === undefined ? [] : changed(seen, joined);
    });
    return resultOf(run, change.is, returning, rows);
  };
}

export function planInsert(run: Execution, insert: Insert): () => PgResult {
  const outer = withQueries(run, insert);
  const around = outer && { outer };
  const table = run.open(insert.table.name, "RowExclusive");
  const { as } = insert.table;
  const newRows = rowsOf(run, table, insert, { tables: [], ...around });
  const add =
    insert.conflict === null
      ? (values: SqlRow) => addVersion(run, table, values, null)
      : upserter(
          run,
          table,
          { tables: [as, "excluded"].map((name) => ({ as: name, columns: table.columns })), ...around },
          insert.conflict,
        );
  const returning = outputs(run, { tables: [{ as, columns: table.columns }], ...around }, insert.returning);
  run.mustBeWritable("INSERT");
  return () => {
    const rows: SqlRow[] = [];
    for (const values of newRows()) {
      const added = add(checkNotNull(table, values));
      if (added !== null) rows.push(returning.map(({ of }) => of(added.values)));
    }
    return resultOf(run, "INSERT 0", returning, rows);
  };
}

function rowsOf(run: Execution, table: PgTable, { columns, rows }: Insert, scope: SqlScope): () => Iterable<SqlRow> {
  /** @param given compiles the value at position `at` of an input row that has `width` values */
  const filled = (
    width: number,
    firstWidth: number,
    given: (at: number, column: Column) => TypedExpression,
  ): TypedExpression[] => {
    const names = (columns?.map((name) => columnOf(table, name)) ?? table.columns.slice(0, width)).map(
      ({ name }) => name,
    );
    const twice = firstDuplicate(names);
    if (twice !== undefined) fail("42701", `column "${twice}" specified more than once`);
    if (width !== firstWidth) fail("42601", "VALUES lists must all be the same length");
    if (width > names.length) fail("42601", "INSERT has more expressions than target columns");
    if (width < names.length) fail("42601", "INSERT has more target columns than expressions");
    return table.columns.map((column) =>
      names.includes(column.name) ? given(names.indexOf(column.name), column) : defaultOf(run, table, column),
    );
  };
  if ("is" in rows) {
    const query = plan(run, rows, scope, undefined, true);
    const selected = columnsOf({ tables: [{ as: "", columns: query.columns }] });
    const values = filled(selected.length, selected.length, (at, column) =>
      castToColumn((selected[at]?.type === "unknown" ? query.columns[at] : selected[at]) as Output, column),
    );
    return function* () {
      for (const row of query.rows()) yield values.map(({ of }) => of(row));
    };
  }
  const all = rows.map((row) =>
    filled(row.length, rows[0]?.length ?? 0, (at, { name }) =>
      valueOf(run, table, scope, [name, row[at] as Assignment[1]]),
    ),
  );
  return function* () {
    for (const values of all) yield values.map(({ of }) => of([]));
  };
}

function arbiters(table: PgTable, key: OnConflict["key"]): readonly Key[] {
  const keys = keysOf(table);
  if (key === null) return keys;
  if (typeof key === "string")
    return [
      keys.find(({ name }) => name === key) ??
        fail("42704", `constraint "${key}" for table "${table.name}" does not exist`),
    ];
  const wanted = new Set(
    key.map((name) => {
      const at = table.columns.findIndex((column) => column.name === name);
      return at < 0 ? fail("42703", `column "${name}" does not exist`) : at;
    }),
  );
  const fitting = keys.filter(({ columns }) => columns.length === wanted.size && columns.every((at) => wanted.has(at)));
  return fitting.length > 0
    ? fitting
    : fail("42P10", "there is no unique or exclusion constraint matching the ON CONFLICT specification");
}

/** DO UPDATE locks the conflicting row even if its WHERE clause is false. */
function upserter(
  run: Execution,
  table: PgTable,
  scope: SqlScope,
  { key, set, where }: OnConflict,
): (values: SqlRow) => RowSnapshot | null {
  const renew = set && setter(run, table, scope, set);
  const passes = condition(run, scope, where);
  const keys = arbiters(table, key);
  const keyColumns = keysOf(table).flatMap(({ columns }) => columns.map((at) => table.columns[at]?.name));
  const mode = set?.some(([name]) => keyColumns.includes(name)) ? "update" : "no key update";
  const written = new Set<number>();
  const write = (values: SqlRow, row: number | null): RowSnapshot => {
    const added = addVersion(run, table, values, row);
    written.add(added.id);
    return added;
  };
  return function upsert(values): RowSnapshot | null {
    const rival = findConflictingRow(run, table, values, keys);
    if (rival === null) return write(values, null);
    if (renew !== null && written.has(rival.id))
      fail("21000", "ON CONFLICT DO UPDATE command cannot affect row a second time", {
        hint: "Ensure that no rows proposed for insertion within the same command have duplicate constrained values.",
      });
    if (renew !== null && lockRow(run, table, rival, { mode, waitPolicy: "wait", by: "upsert" }) === null)
      return upsert(values);
    assertVisible(run, table, rival);
    const both = [...rival.values, ...values];
    if (renew === null || !passes(both)) return null;
    const renewed = renew(both);
    removeVersion(run, table, rival);
    return write(renewed, rival.row);
  };
}
