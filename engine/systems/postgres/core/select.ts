/**
 * SELECT, in two stages: planning resolves names and types and locks the tables, and execution pulls rows one at a
 * time, so LIMIT locks no more rows than it returns. The only plan is a sequential scan in write order. A notice warns
 * when another plan could give a different result.
 */
import { isAggregate } from "./aggregates.ts";
import { argumentOf, cast, type TypedExpression } from "./casts.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, SqlError, unsupported } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { contains, typeOf } from "./expressions.ts";
import { clauseOf, type Source, sourceOf, type Tuple, valuesOf } from "./from.ts";
import type { PgResult } from "./protocol.ts";
import { regclassName } from "./regclass.ts";
import { columnsOf, type NamedColumn, type Plan, type SqlScope, ungrouped } from "./scope.ts";
import type { Join, Select, SqlExpression, SqlTarget, With } from "./sql/ast.ts";
import { catalogName, compare, rowText, type SqlRow, type SqlValue } from "./values.ts";

export type Output = TypedExpression & NamedColumn;

const LOCKS_BY_PLAN =
  "the result depends on PostgreSQL's plan: it may call the lock function for other rows than this simulation did, and keep those locks";
const ROWS_BY_PLAN =
  "the result depends on PostgreSQL's plan: without ORDER BY, LIMIT and OFFSET may choose other rows";
const FEWER_COLUMNS = "this simulation has only the main columns and rows of this view";

export function compileExpression(run: Execution, scope: SqlScope, expression: SqlExpression): TypedExpression {
  return typeOf({ run, scope, subquery: (select, outer, needed) => plan(run, select, outer, needed) }, expression);
}

const isCall = (pattern: RegExp) => (part: SqlExpression) => part.is === "call" && pattern.test(part.name);
const takesLock = isCall(/advisory/);
const hasEffect = isCall(/advisory|^pg_(sleep|cancel|terminate)|^set_config/);

export function condition(
  run: Execution,
  scope: SqlScope,
  where: SqlExpression | null,
  clause = "WHERE",
): (row: SqlRow) => boolean {
  if (where === null) return () => true;
  const { of } = argumentOf(clause, compileExpression(run, scope, where), "boolean");
  if (scope.tables.length > 0 && contains(where, takesLock)) run.sendSimulationNotice(LOCKS_BY_PLAN);
  return (row) => of(row) === true;
}

/** @param keepsUnknown leaves quoted constants untyped, so that the target column decides their type */
export function outputs(
  run: Execution,
  scope: SqlScope,
  targets: readonly SqlTarget[],
  keepsUnknown = false,
): Output[] {
  return targets.flatMap((target) => {
    if (target === "*" || "allOf" in target) return allColumns(run, scope, target === "*" ? null : target.allOf);
    const value = compileExpression(run, scope, target.value);
    return {
      ...(value.type === "unknown" && !keepsUnknown ? cast(value, "text") : value),
      name: target.as ?? nameOf(target.value) ?? "?column?",
    };
  });
}

function allColumns(run: Execution, scope: SqlScope, table: string | null): Output[] {
  const tables = scope.tables.filter(({ as }) => as === (table ?? as));
  if (tables.length === 0 && table === null) fail("42601", "SELECT * with no tables specified is not valid");
  if (tables.length === 0) unsupported(`${table}.* outside the query whose FROM clause has ${table}`);
  if (tables.some(({ view }) => view !== undefined)) run.sendSimulationNotice(FEWER_COLUMNS);
  const columns = columnsOf(scope).filter(({ as }) => as === (table ?? as));
  return scope.aggregated && columns[0] ? ungrouped(columns[0]) : columns;
}

/**
 * Derives an output column's name.
 *
 * @param isNested suppresses the fallback names (a cast's type, or "case"), so that the enclosing expression's is used
 */
function nameOf(value: SqlExpression, isNested = false): string | null {
  if (value.is === "cast") return nameOf(value.of, true) ?? (isNested ? null : catalogName(value.type));
  if (value.is === "case") return nameOf(value.otherwise, true) ?? (isNested ? null : "case");
  if (value.is === "exists" || value.is === "count") return value.is;
  const first = value.is === "scalar" ? value.select.targets[0] : undefined;
  if (typeof first === "object" && "value" in first) return first.as ?? nameOf(first.value);
  return "name" in value ? value.name : null;
}

/** Extends a scope with the queries of a WITH clause. Each query can refer to the earlier ones. */
export function withQueries(run: Execution, { with: queries = [] }: With, outer?: SqlScope): SqlScope | undefined {
  if (new Set(queries.map(({ name }) => name)).size < queries.length) unsupported("two WITH queries of one name");
  return queries.reduce<SqlScope | undefined>(
    (before, { name, select }) => ({
      tables: [],
      queries: new Map([[name, plan(run, select, before)]]),
      ...(before && { outer: before }),
    }),
    outer,
  );
}

export function source(
  run: Execution,
  joins: readonly Join[],
  locking: Select["locking"],
  outer: SqlScope | undefined,
): Source {
  return sourceOf(run, joins, locking, outer, {
    query: (select) => plan(run, select, outer),
    condition: (scope, on) => condition(run, scope, on, "JOIN/ON"),
  });
}

export function plan(
  run: Execution,
  select: Select,
  around?: SqlScope,
  needed = Number.POSITIVE_INFINITY,
  keepsUnknown = false,
): Plan & { readonly columns: readonly Output[] } {
  const { from, joins = [], locking, targets, where } = select;
  const outer = withQueries(run, select, around);
  const items = from === null ? [] : [{ item: from, on: null, isLeft: false }, ...joins];
  const { scope, tuples, lock } = source(run, items, locking, outer);
  const isAggregated = aggregates(select);
  let all: readonly SqlRow[] | undefined;
  const aggregated = (): readonly SqlRow[] => (all ??= Array.from(passing(), valuesOf));
  const columns = outputs(run, isAggregated ? { ...scope, aggregated } : scope, targets, keepsUnknown);
  const passes = condition(run, scope, where);
  const [offset, limit] = (["offset", "limit"] as const).map((clause) =>
    compileLimitOrOffset(run, select, clause, outer),
  );
  const sort = isAggregated ? null : sorter(run, scope, select, columns);
  const project = (row: SqlRow): SqlRow => columns.map(({ of }) => of(row));

  function* passing(): Generator<Tuple, void> {
    for (const tuple of tuples()) if (passes(valuesOf(tuple))) yield tuple;
  }

  function* rows(): Generator<SqlRow, void> {
    const [skipped, given] = [offset?.() ?? 0, limit?.() ?? Number.POSITIVE_INFINITY];
    const end = skipped + Math.min(given, needed);
    // Engine 8 evaluated the condition for a sorted or counted query even under LIMIT 0.
    if (end === skipped && !isEngine8()) return;
    if (isAggregated) {
      aggregated();
      return yield* [project([])].slice(skipped, end);
    }
    const candidates = sort === null ? passing() : sort([...passing()]).values();
    for (let found = 0; found < end;) {
      const { done, value: tuple } = candidates.next();
      if (done === true) return;
      const shown = project(valuesOf(tuple));
      const locked = lock(tuple);
      // If a row changed during the wait, the condition is evaluated again, and the lock stays either way.
      if (locked === null || (locked !== tuple && !passes(valuesOf(locked)))) continue;
      const row = locked === tuple ? shown : project(valuesOf(locked));
      if (++found > skipped) yield row;
    }
    const mayLookOn = sort === null && needed > 1 && end === skipped + given && !isEngine8() && canReadAhead(select);
    if (mayLookOn && hasMore(candidates)) run.sendSimulationNotice(ROWS_BY_PLAN);
  }
  return { columns, rows: memoized(rows()) };
}

/** Whether another row exists. An error in a row that the query does not need must not fail the query. */
function hasMore(candidates: Iterator<Tuple>): boolean {
  try {
    return candidates.next().done !== true;
  } catch (thrown) {
    if (thrown instanceof SqlError) return true;
    throw thrown;
  }
}

/** Whether reading one more row than the query returns is free of side effects. */
function canReadAhead({ from, joins, where, with: queries }: Select): boolean {
  const isSubquery = (part: SqlExpression): boolean => "select" in part;
  const isPlain = where === null || !contains(where, (part) => hasEffect(part) || isSubquery(part));
  return isPlain && from !== null && "name" in from && joins === undefined && queries === undefined;
}

/** Caches a subquery's rows, so that it runs once per statement however often it is read. */
function memoized(rows: Iterator<SqlRow, void>): Plan["rows"] {
  const found: SqlRow[] = [];
  return function* () {
    for (let i = 0; ; i += 1) {
      const row = found[i] ?? rows.next().value;
      if (row === undefined) return;
      found[i] = row;
      yield row;
    }
  };
}

function aggregates({ targets, locking, order }: Select): boolean {
  const values = targets.map((target) => (typeof target === "object" && "value" in target ? target.value : null));
  const has = isEngine8()
    ? values.length === 1 && values[0]?.is === "count"
    : values.some((value) => value !== null && contains(value, isAggregate));
  if (has && locking !== null) fail("0A000", `${clauseOf(locking)} is not allowed with aggregate functions`);
  if (has && order.length > 0 && !isEngine8()) unsupported("ORDER BY beside an aggregate");
  return has;
}

function compileLimitOrOffset(
  run: Execution,
  select: Select,
  clause: "limit" | "offset",
  outer: SqlScope | undefined,
): (() => number | undefined) | null {
  const [expression, name] = [select[clause], clause.toUpperCase()];
  if (!expression) return null;
  const { of } = argumentOf(
    name,
    compileExpression(run, { tables: [], ...(outer && !isEngine8() && { outer }) }, expression),
    "bigint",
  );
  return () => {
    const value = of([]) as bigint | null;
    if (value !== null && value < 0n) fail(clause === "limit" ? "2201W" : "2201X", `${name} must not be negative`);
    return value === null ? undefined : Number(value);
  };
}

function sorter(
  run: Execution,
  scope: SqlScope,
  { order }: Select,
  columns: readonly Output[],
): ((tuples: Tuple[]) => Tuple[]) | null {
  if (order.length === 0) return null;
  const keys = order.map(({ by }) => {
    if (by.is === "literal" && by.type === "integer")
      return columns[Number(by.text) - 1] ?? fail("42P10", `ORDER BY position ${by.text} is not in select list`);
    if (contains(by, takesLock)) run.sendSimulationNotice(LOCKS_BY_PLAN);
    const [named, another] = columns.filter(({ name }) => by.is === "column" && by.table === null && by.name === name);
    if (another !== undefined && !isEngine8()) unsupported("ORDER BY a name that several output columns have");
    return named ?? compileExpression(run, scope, by);
  });
  const byKey = (a: SqlValue, b: SqlValue, i: number): number => {
    const { descending, nulls } = order[i] as Select["order"][number];
    const isReversed = nulls !== undefined && (a === null || b === null) ? nulls === "first" : descending;
    return compare(a, b, (keys[i] as TypedExpression).type) * (isReversed ? -1 : 1);
  };
  return (tuples) =>
    tuples
      .map((tuple) => ({ tuple, key: keys.map(({ of }) => of(valuesOf(tuple))) }))
      .sort((a, b) => a.key.reduce<number>((found, value, i) => found || byKey(value, b.key[i] ?? null, i), 0))
      .map(({ tuple }) => tuple);
}

export function resultOf(
  run: Execution,
  verb: string,
  columns: readonly NamedColumn[],
  rows: readonly SqlRow[],
): PgResult {
  const tag = `${verb} ${rows.length}`;
  if (verb !== "SELECT" && columns.length === 0) return { tag };
  const shown = columnsOf({ tables: [{ as: "", columns }] }).map((column) =>
    column.type === "regclass" ? regclassName(run, column) : column,
  );
  return {
    tag,
    columns: columns.map(({ name, type }) => [name, type]),
    rows: rows.map((row) =>
      rowText(
        shown.map(({ of }) => of(row)),
        shown,
      ),
    ),
  };
}

export function planSelect(run: Execution, select: Select): () => PgResult {
  const { columns, rows } = plan(run, select);
  return () => resultOf(run, "SELECT", columns, [...rows()]);
}
