/** The FROM clause: tables, views and subqueries, joined by nested loops in the order in which they are written. */
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import type { Execution } from "./execution.ts";
import type { PgTable } from "./heap.ts";
import { lockRow, scanner, type RowSnapshot } from "./rows.ts";
import { type Plan, queryNamed, type SqlScope, type ScopeTable } from "./scope.ts";
import type { SqlExpression, FromItem, Join, Select } from "./sql/ast.ts";
import type { SqlRow } from "./values.ts";
import { viewNamed } from "./views.ts";

/** One row from each FROM item. */
export type Tuple = readonly RowSnapshot[];

export interface Source {
  readonly scope: SqlScope;
  readonly tuples: () => Iterable<Tuple>;
  /**
   * Locks the tuple's rows. Returns the tuple, with newer versions of any rows that changed meanwhile, or null if it no
   * longer satisfies the join.
   */
  readonly lock: (tuple: Tuple) => Tuple | null;
}

/** The functions of `select.ts` that a FROM clause calls back into. */
export interface Planner {
  readonly query: (select: Select) => Plan;
  readonly condition: (scope: SqlScope, on: SqlExpression) => (row: SqlRow) => boolean;
}

interface Item extends ScopeTable {
  /** Set if the query locks this table's rows. */
  readonly locked?: PgTable;
  readonly read: () => Iterable<RowSnapshot>;
}

const TUPLES_MAX = 100_000;

const derivedRow = (values: SqlRow): RowSnapshot => ({ id: 0, row: 0, values });
export const valuesOf = (tuple: Tuple): SqlRow => tuple.flatMap(({ values }) => values);

export function sourceOf(
  run: Execution,
  joins: readonly Join[],
  locking: Select["locking"],
  outer: SqlScope | undefined,
  planner: Planner,
): Source {
  const items: Item[] = [];
  const scope = (): SqlScope => ({ tables: [...items], ...(outer && { outer }) });
  const steps = joins.map(({ item: given, on, isLeft }) => {
    const item = itemOf(run, given, locking?.of?.includes(given.as) === false ? null : locking, outer, planner);
    if (items.some(({ as }) => as === item.as)) fail("42712", `table name "${item.as}" specified more than once`);
    if (isLeft && item.locked && locking)
      fail("0A000", `${clauseOf(locking)} cannot be applied to the nullable side of an outer join`);
    items.push(item);
    const missing = isLeft ? derivedRow(item.columns.map(() => null)) : null;
    return { ...item, missing, matches: on === null ? () => true : planner.condition(scope(), on) };
  });
  const unknown = locking?.of?.find((name) => items.every(({ as }) => as !== name));
  if (locking && unknown !== undefined)
    fail("42P01", `relation "${unknown}" in ${clauseOf(locking)} clause not found in FROM clause`);

  let tried = 0;
  function* extend(tuple: Tuple): Iterable<Tuple> {
    const step = steps[tuple.length];
    if (step === undefined) return yield tuple;
    let isMatched = false;
    for (const seen of step.read()) {
      if (tuple.length > 0 && ++tried > TUPLES_MAX) unsupported(`joins of more than ${TUPLES_MAX} rows`);
      if (!step.matches(valuesOf([...tuple, seen]))) continue;
      isMatched = true;
      yield* extend([...tuple, seen]);
    }
    if (!isMatched && step.missing !== null) yield* extend([...tuple, step.missing]);
  }

  function lock(tuple: Tuple): Tuple | null {
    const newest: RowSnapshot[] = [];
    for (const [i, seen] of tuple.entries()) {
      const table = steps[i]?.locked;
      const locked = table && locking ? lockRow(run, table, seen, { ...locking, by: "select" }) : seen;
      if (locked === null) return null;
      newest.push(locked);
    }
    if (newest.every(({ id }, i) => id === tuple[i]?.id)) return tuple;
    for (const [i, { matches, missing }] of steps.entries()) {
      if (matches(valuesOf(newest))) continue;
      if (missing === null) return null;
      newest[i] = missing;
    }
    return newest;
  }
  return { scope: scope(), tuples: () => extend([]), lock };
}

export const clauseOf = ({ mode }: NonNullable<Select["locking"]>): string => `FOR ${mode.toUpperCase()}`;

function itemOf(
  run: Execution,
  item: FromItem,
  locking: Select["locking"],
  outer: SqlScope | undefined,
  planner: Planner,
): Item {
  const { as } = item;
  const ofPlan = ({ columns, rows }: Plan): Item => {
    if (locking !== null && ("select" in item || locking.of)) unsupported(`${clauseOf(locking)} on a subquery`);
    return {
      as,
      columns,
      *read() {
        for (const row of rows()) yield derivedRow(row);
      },
    };
  };
  if ("select" in item) return ofPlan(planner.query(item.select));
  const query = queryNamed(outer, item.name);
  if (query !== undefined) return ofPlan(query);
  const view = viewNamed(item.name);
  if (view !== undefined) {
    if (locking !== null && !isEngine8()) unsupported(`${clauseOf(locking)} on a view`);
    let rows: readonly RowSnapshot[] | undefined;
    return {
      as,
      view: item.name,
      columns: view.columns,
      read: () => (rows ??= run.once(() => view.rows(run.db).map(derivedRow))),
    };
  }
  const table = run.open(item.name, locking === null ? "AccessShare" : "RowShare");
  if (locking !== null) run.mustBeWritable(`SELECT ${clauseOf(locking)}`);
  return { as, columns: table.columns, read: scanner(run, table), ...(locking !== null && { locked: table }) };
}
