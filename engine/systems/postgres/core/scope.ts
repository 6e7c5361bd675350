/** Name resolution for expressions. A row in a scope is the concatenation of its tables' rows. */
import type { TypedExpression } from "./casts.ts";
import { isInCatalog } from "./catalog.ts";
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import type { SqlRow, SqlType } from "./values.ts";

export interface NamedColumn {
  readonly name: string;
  readonly type: SqlType;
}

export interface Plan {
  readonly columns: readonly NamedColumn[];
  /** Each row is computed once, when it is first needed. */
  readonly rows: () => Iterable<SqlRow>;
}

export interface ScopeTable {
  readonly as: string;
  readonly columns: readonly NamedColumn[];
  /** The name of a system view, which has more columns on a real server. */
  readonly view?: string;
}

export interface SqlScope {
  readonly tables: readonly ScopeTable[];
  /** The queries of a WITH clause. */
  readonly queries?: ReadonlyMap<string, Plan>;
  /** Set where rows are aggregated, so that columns may appear only inside an aggregate. */
  readonly aggregated?: () => readonly SqlRow[];
  /** In a subquery, the scope of the enclosing query. */
  readonly outer?: SqlScope;
}

export const NO_TABLES: SqlScope = { tables: [] };

export function queryNamed(scope: SqlScope | undefined, name: string): Plan | undefined {
  return scope && (scope.queries?.get(name) ?? queryNamed(scope.outer, name));
}

type ScopeColumn = NamedColumn & TypedExpression & { readonly as: string };

/** @param only if given, only the columns with this name */
export function columnsOf({ tables }: SqlScope, only?: string): ScopeColumn[] {
  const found: ScopeColumn[] = [];
  let count = 0;
  for (const { as, columns } of tables)
    for (const { name, type } of columns) {
      const at = count++;
      if (only === undefined || name === only) found.push({ name, type, as, of: (row) => row[at] ?? null });
    }
  return found;
}

export function ungrouped({ as, name }: { readonly as: string; readonly name: string }): never {
  return fail("42803", `column "${as}.${name}" must appear in the GROUP BY clause or be used in an aggregate function`);
}

export function columnIn(scope: SqlScope, table: string | null, name: string): TypedExpression {
  const { tables, outer, aggregated } = scope;
  const [found, another] = columnsOf(scope, name).filter(({ as }) => (table ?? as) === as);
  if (another !== undefined) fail("42702", `column reference "${name}" is ambiguous`);
  if (found !== undefined) return aggregated ? ungrouped(found) : found;
  if (/^(ctid|xmin|xmax)$/.test(name)) unsupported("system columns");
  if (!isEngine8()) refuseUnsupported(tables, table, name);
  if (tables.some(({ as }) => as === table)) fail("42703", `column ${table}.${name} does not exist`);
  if (outer !== undefined) {
    columnIn(outer, table, name);
    unsupported("subqueries that refer to the outer row");
  }
  return table === null
    ? fail("42703", `column "${name}" does not exist`)
    : fail("42P01", `missing FROM-clause entry for table "${table}"`);
}

function refuseUnsupported(tables: SqlScope["tables"], table: string | null, name: string): void {
  if (/^(cmin|cmax|tableoid)$/.test(name)) unsupported("system columns");
  if ((table === "old" || table === "new") && tables.every(({ as }) => as !== table)) unsupported("OLD and NEW");
  if (table === null && tables.some(({ as }) => as === name)) unsupported("a whole row as a value");
  for (const { view } of tables)
    if (view !== undefined && isInCatalog("column", `${view}.${name}`)) unsupported(`the column ${view}.${name}`);
}
