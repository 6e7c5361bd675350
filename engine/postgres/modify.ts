/** INSERT, UPDATE and DELETE, in the two stages of `select.ts`. */
import { fail } from "./errors.ts";
import type { Execution } from "./execution.ts";
import type { Column, Table } from "./heap.ts";
import { constant, converted, type Typed } from "./operators.ts";
import type { Result } from "./protocol.ts";
import { addVersion, findRival, keysOf, lockRow, mustSee, removeVersion, scan, type Seen } from "./rows.ts";
import { NO_TABLES, type Scope } from "./scope.ts";
import { condition, outputs, resultOf, typed } from "./select.ts";
import type { Assignment, Change, Expression, Insert, OnConflict } from "./sql/ast.ts";
import { type Row, rowText } from "./values.ts";

export function assigned(given: Typed, { name, type }: Column, what = "expression"): Typed {
  return (
    converted(given, type) ??
    fail("42804", `column "${name}" is of type ${type} but ${what} is of type ${given.type}`, {
      hint: "You will need to rewrite or cast the expression.",
    })
  );
}

function columnOf(table: Table, name: string): Column {
  return (
    table.columns.find((one) => one.name === name) ??
    fail("42703", `column "${name}" of relation "${table.name}" does not exist`)
  );
}

export const firstTwice = (names: readonly string[]): string | undefined =>
  names.find((name, i) => names.indexOf(name) < i);

/** @returns what makes the new row of the old one */
function setter(run: Execution, table: Table, scope: Scope, set: readonly Assignment[]): (old: Row) => Row {
  const given = new Map(set.map(([name, value]) => [name, assigned(typed(run, scope, value), columnOf(table, name))]));
  const twice = firstTwice(set.map(([name]) => name));
  if (twice !== undefined) fail("42601", `multiple assignments to same column "${twice}"`);
  return (old) => {
    const values = table.columns.map(({ name, type }, i) =>
      (given.get(name) ?? constant(type, old[i] ?? null)).of(old),
    );
    const texts = rowText(values, table.columns);
    const empty = table.columns.find(({ notNull }, i) => notNull && values[i] === null);
    if (empty === undefined) return values;
    return fail(
      "23502",
      `null value in column "${empty.name}" of relation "${table.name}" violates not-null constraint`,
      {
        detail: `Failing row contains (${texts.map(String).join(", ")}).`,
      },
    );
  };
}

export function planChange(run: Execution, change: Change): () => Result {
  const table = run.open(change.table.name, "RowExclusive");
  const scope = { tables: [{ as: change.table.as, columns: table.columns }] };
  const passes = condition(run, scope, change.where);
  const returning = outputs(run, scope, change.returning);
  const renew = change.is === "UPDATE" ? setter(run, table, scope, change.set) : null;
  run.mustBeWritable(change.is);
  const changed = (seen: Seen | null): Row[] => {
    if (seen === null || !passes(seen.values)) return [];
    const values = renew?.(seen.values);
    const keepsKeys = values !== undefined && keysOf(table).every((key) => values[key] === seen.values[key]);
    const locked = lockRow(run, table, seen, {
      mode: keepsKeys ? "no key update" : "update",
      patience: "wait",
      by: "change",
    });
    // Another was first, and the condition is asked of what that one wrote. A version column rests on this.
    if (locked?.id !== seen.id) return changed(locked);
    removeVersion(run, table, seen);
    if (values !== undefined) addVersion(run, table, values, seen.row);
    return [returning.map(({ of }) => of(values ?? seen.values))];
  };
  return () => resultOf(change.is, returning, scan(run, table).flatMap(changed));
}

export function planInsert(run: Execution, insert: Insert): () => Result {
  const table = run.open(insert.table.name, "RowExclusive");
  const { as } = insert.table;
  const makers = insert.rows.map((row) => setter(run, table, NO_TABLES, withDefaults(table, insert, row)));
  const add =
    insert.conflict === null
      ? (values: Row) => addVersion(run, table, values, null)
      : upserter(run, table, as, insert.conflict);
  const returning = outputs(run, { tables: [{ as, columns: table.columns }] }, insert.returning);
  run.mustBeWritable("INSERT");
  return () => {
    const rows = makers.flatMap((make) => {
      const added = add(make([]));
      return added === null ? [] : [returning.map(({ of }) => of(added.values))];
    });
    return resultOf("INSERT 0", returning, rows);
  };
}

function withDefaults(table: Table, { columns, rows }: Insert, row: readonly Expression[]): Assignment[] {
  const names = (columns?.map((name) => columnOf(table, name)) ?? table.columns.slice(0, row.length)).map(
    ({ name }) => name,
  );
  const twice = firstTwice(names);
  if (twice !== undefined) fail("42701", `column "${twice}" specified more than once`);
  if (row.length !== rows[0]?.length) fail("42601", "VALUES lists must all be the same length");
  if (row.length > names.length) fail("42601", "INSERT has more expressions than target columns");
  if (row.length < names.length) fail("42601", "INSERT has more target columns than expressions");
  return table.columns.flatMap((column): Assignment[] => {
    const value = row[names.indexOf(column.name)] ?? column.default;
    return value === null ? [] : [[column.name, value]];
  });
}

function arbiters(table: Table, column: string | null): readonly number[] {
  if (column === null) return keysOf(table);
  const at = table.columns.findIndex(({ name }) => name === column);
  if (at < 0) fail("42703", `column "${column}" does not exist`);
  return keysOf(table).includes(at)
    ? [at]
    : fail("42P10", "there is no unique or exclusion constraint matching the ON CONFLICT specification");
}

/** DO UPDATE locks the row that is in the way, also when its WHERE then says no. */
function upserter(
  run: Execution,
  table: Table,
  as: string,
  { column, set, where }: OnConflict,
): (values: Row) => Seen | null {
  const scope = { tables: [as, "excluded"].map((name) => ({ as: name, columns: table.columns })) };
  const renew = set && setter(run, table, scope, set);
  const passes = condition(run, scope, where);
  const keys = arbiters(table, column);
  const mode = set?.some(([name]) => columnOf(table, name).key !== null) ? "update" : "no key update";
  const written = new Set<number>();
  const write = (values: Row, row: number | null): Seen => {
    const added = addVersion(run, table, values, row);
    written.add(added.id);
    return added;
  };
  return function upsert(values): Seen | null {
    const rival = findRival(run, table, values, keys);
    if (rival === null) return write(values, null);
    if (renew !== null && written.has(rival.id))
      fail("21000", "ON CONFLICT DO UPDATE command cannot affect row a second time", {
        hint: "Ensure that no rows proposed for insertion within the same command have duplicate constrained values.",
      });
    if (renew !== null && lockRow(run, table, rival, { mode, patience: "wait", by: "upsert" }) === null)
      return upsert(values);
    mustSee(run, table, rival);
    const both = [...rival.values, ...values];
    if (renew === null || !passes(both)) return null;
    const renewed = renew(both);
    removeVersion(run, table, rival);
    return write(renewed, rival.row);
  };
}
