/**
 * Expressions and SELECT, in two stages: first names and types are settled and tables locked, then rows are drawn one by
 * one. So LIMIT locks no more rows than it returns. There is one plan: all rows, in the order in which they were written.
 */
import { fail, leftOut } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { call } from "./functions.ts";
import type { Table } from "./heap.ts";
import { argumentOf, cast, constant, operate, strict, type Typed } from "./operators.ts";
import type { Result } from "./protocol.ts";
import { lockRow, scan, type Seen } from "./rows.ts";
import { columnIn, type Named, NO_TABLES, type Scope } from "./scope.ts";
import type { Expression, Select, Target } from "./sql/ast.ts";
import { catalogName, compare, fromText, type Row, rowText, typeNamed, type Value } from "./values.ts";
import { VIEWS } from "./views.ts";

export type Output = Typed & Named;

interface Plan {
  readonly columns: readonly Named[];
  readonly rows: () => readonly Row[];
}

export function typed(run: Execution, scope: Scope, expression: Expression): Typed {
  const inner = (one: Expression): Typed => typed(run, scope, one);
  switch (expression.is) {
    case "literal":
      return constant(expression.type, fromText(expression.text, expression.type));
    case "column":
      return columnIn(scope, expression.table, expression.name);
    case "binary":
      return operate(expression.operator, inner(expression.left), inner(expression.right));
    case "minus":
      return operate("*", inner(expression.of), constant("integer", -1n));
    case "not":
      return strict("boolean", [argumentOf("NOT", inner(expression.of), "boolean")], (value: boolean) => !value);
    case "null": {
      const { of } = inner(expression.of);
      return { type: "boolean", of: (row) => of(row) === null };
    }
    case "cast":
      return cast(inner(expression.of), typeNamed(expression.type));
    case "call":
      return call(run, expression.name, expression.args.map(inner));
    case "count":
      return leftOut("count(*) beside or inside anything else");
    case "exists": {
      const { rows } = plan(run, expression.select, scope, 1);
      return { type: "boolean", of: () => rows().length > 0 };
    }
    case "scalar":
      return scalar(plan(run, expression.select, scope, 2));
    case "in":
      return among(inner(expression.of), plan(run, expression.select, scope));
  }
}

function scalar({ columns: [column, another], rows }: Plan): Typed {
  if (column === undefined || another !== undefined) return fail("42601", "subquery must return only one column");
  const of = (): Value =>
    rows().length > 1
      ? fail("21000", "more than one row returned by a subquery used as an expression")
      : (rows()[0]?.[0] ?? null);
  return { type: column.type, of };
}

function among(sought: Typed, { columns: [column, another], rows }: Plan): Typed {
  if (column === undefined || another !== undefined)
    return fail("42601", `subquery has too ${column ? "many" : "few"} columns`);
  const equal = operate("=", sought, { type: column.type, of: (row) => row.at(-1) ?? null });
  const of = (row: Row): Value => {
    const tests = rows().map((other) => equal.of([...row, ...other]));
    return tests.includes(true) || (tests.includes(null) ? null : false);
  };
  return { type: "boolean", of };
}

export function condition(run: Execution, scope: Scope, where: Expression | null): (row: Row) => boolean {
  if (where === null) return () => true;
  const { of } = argumentOf("WHERE", typed(run, scope, where), "boolean");
  return (row) => of(row) === true;
}

export function outputs(run: Execution, scope: Scope, targets: readonly Target[]): Output[] {
  return targets.flatMap((target) => {
    if (target === "*") {
      const { as, columns } = scope.tables[0] ?? fail("42601", "SELECT * with no tables specified is not valid");
      return columns.map(({ name }) => ({ ...columnIn(scope, as, name), name }));
    }
    const value = typed(run, scope, target.value);
    return {
      ...(value.type === "unknown" ? cast(value, "text") : value),
      name: target.as ?? nameOf(target.value) ?? "?column?",
    };
  });
}

function nameOf(value: Expression, isCast = false): string | null {
  if (value.is === "cast") return nameOf(value.of, true) ?? (isCast ? null : catalogName(value.type));
  if (value.is === "exists" || value.is === "count") return value.is;
  const first = value.is === "scalar" ? value.select.targets[0] : undefined;
  if (typeof first === "object") return first.as ?? nameOf(first.value);
  return "name" in value ? value.name : null;
}

interface Source {
  readonly tables: Scope["tables"];
  /** If its rows can be locked. */
  readonly table?: Table;
  readonly read: () => readonly Seen[];
}

function sourceOf(run: Execution, { from, locking }: Select): Source {
  const made = (values: Row): Seen => ({ id: 0, row: 0, values });
  if (from === null) return { tables: [], read: () => [made([])] };
  const view = VIEWS.get(from.name);
  if (view !== undefined)
    return {
      tables: [{ as: from.as, columns: view.columns }],
      read: () => run.once(() => view.rows(run.db).map(made)),
    };
  const table = run.open(from.name, locking === null ? "AccessShare" : "RowShare");
  if (locking !== null) run.mustBeWritable(`SELECT FOR ${locking.mode.toUpperCase()}`);
  return { tables: [{ as: from.as, columns: table.columns }], table, read: () => scan(run, table) };
}

/** @param needed so many rows tell the caller all that it asks */
function plan(run: Execution, select: Select, outer?: Scope, needed = Number.POSITIVE_INFINITY): Plan {
  const { tables, table, read } = sourceOf(run, select);
  const scope = { tables, ...(outer && { outer }) };
  const counted = countIn(select);
  const columns = counted === null ? outputs(run, scope, select.targets) : [];
  const passes = condition(run, scope, select.where);
  const limit = limitOf(run, select, needed);
  const passing = (): Seen[] => read().filter(({ values }) => passes(values));
  if (counted !== null) return { columns: [counted], rows: kept(() => [[BigInt(passing().length)]].slice(0, limit())) };
  const sort = sorter(run, scope, select, columns);
  const rows = kept(() => {
    const [found, most]: [Row[], number] = [[], limit()];
    for (const seen of sort?.(passing()) ?? read()) {
      if (found.length >= most) break;
      if (sort === null && !passes(seen.values)) continue;
      const shown = columns.map(({ of }) => of(seen.values));
      const locked = table && select.locking ? lockRow(run, table, seen, { ...select.locking, by: "select" }) : seen;
      if (locked?.id === seen.id) found.push(shown);
      // It was changed while this one waited: the condition is asked again, and the lock stays either way.
      else if (locked !== null && passes(locked.values)) found.push(columns.map(({ of }) => of(locked.values)));
    }
    return found;
  });
  return { columns, rows };
}

/** A subquery runs once in a statement. */
function kept(rows: Plan["rows"]): Plan["rows"] {
  let found: readonly Row[] | undefined;
  return () => (found ??= rows());
}

function countIn({ targets: [first, second], locking }: Select): Named | null {
  if (typeof first !== "object" || first.value.is !== "count" || second !== undefined) return null;
  if (locking !== null) fail("0A000", `FOR ${locking.mode.toUpperCase()} is not allowed with aggregate functions`);
  return { name: first.as ?? "count", type: "bigint" };
}

function limitOf(run: Execution, { limit }: Select, needed: number): () => number {
  const given = limit && argumentOf("LIMIT", typed(run, NO_TABLES, limit), "bigint");
  return () => {
    const count = Number(given?.of([]) ?? needed);
    return count < 0 ? fail("2201W", "LIMIT must not be negative") : Math.min(count, needed);
  };
}

function sorter(
  run: Execution,
  scope: Scope,
  { order }: Select,
  columns: readonly Output[],
): ((rows: Seen[]) => Seen[]) | null {
  if (order.length === 0) return null;
  const keys = order.map(({ by }) => {
    if (by.is === "literal" && by.type === "integer")
      return columns[Number(by.text) - 1] ?? fail("42P10", `ORDER BY position ${by.text} is not in select list`);
    return (
      columns.find(({ name }) => by.is === "column" && by.table === null && by.name === name) ?? typed(run, scope, by)
    );
  });
  const byKeys = (a: Row, b: Row): number =>
    order.reduce((found, { descending }, i) => found || compare(a[i] ?? null, b[i] ?? null) * (descending ? -1 : 1), 0);
  return (rows) =>
    rows
      .map((seen) => ({ seen, key: keys.map(({ of }) => of(seen.values)) }))
      .sort((a, b) => byKeys(a.key, b.key))
      .map(({ seen }) => seen);
}

export function resultOf(verb: string, columns: readonly Named[], rows: readonly Row[]): Result {
  const tag = `${verb} ${rows.length}`;
  if (verb !== "SELECT" && columns.length === 0) return { tag };
  return {
    tag,
    columns: columns.map(({ name, type }) => [name, type]),
    rows: rows.map((row) => rowText(row, columns)),
  };
}

export function planSelect(run: Execution, select: Select): () => Result {
  const { columns, rows } = plan(run, select);
  return () => resultOf("SELECT", columns, rows());
}
