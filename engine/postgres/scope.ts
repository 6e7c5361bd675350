/** What the names in an expression mean. A row under a scope is the rows of its tables, one after the other. */
import { fail, leftOut } from "./errors.ts";
import type { Typed } from "./operators.ts";
import type { Type } from "./values.ts";

export interface Named {
  readonly name: string;
  readonly type: Type;
}

export interface Scope {
  readonly tables: readonly { readonly as: string; readonly columns: readonly Named[] }[];
  /** Of the query around a subquery. */
  readonly outer?: Scope;
}

export const NO_TABLES: Scope = { tables: [] };

export function columnIn({ tables, outer }: Scope, table: string | null, name: string): Typed {
  const all = tables.flatMap(({ as, columns }) => columns.map((column) => ({ ...column, as })));
  const [found, another] = all.filter((column) => column.name === name && (table ?? column.as) === column.as);
  if (another !== undefined) fail("42702", `column reference "${name}" is ambiguous`);
  if (found !== undefined) {
    const at = all.indexOf(found);
    return { type: found.type, of: (row) => row[at] ?? null };
  }
  if (/^(ctid|xmin|xmax)$/.test(name)) leftOut("system columns");
  if (tables.some(({ as }) => as === table)) fail("42703", `column ${table}.${name} does not exist`);
  if (outer !== undefined) {
    columnIn(outer, table, name);
    leftOut("subqueries that refer to the outer row");
  }
  return table === null
    ? fail("42703", `column "${name}" does not exist`)
    : fail("42P01", `missing FROM-clause entry for table "${table}"`);
}
