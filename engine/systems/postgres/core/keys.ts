/** The primary and unique keys of a table, however they were declared. */
import type { PgTable } from "./heap.ts";
import { quotedName } from "./sql/keywords.ts";
import { compare, type SqlRow, rowText } from "./values.ts";

export interface Key {
  readonly name: string;
  readonly isPrimary: boolean;
  /** The key's columns, as positions in a row. */
  readonly columns: readonly number[];
}

/** Returns a table's keys, in the order in which PostgreSQL creates and checks them. */
export function keysOf({ name: table, columns, indexes }: PgTable): Key[] {
  const ofColumns = columns.flatMap(({ name, key }, i): Key[] => {
    const isPrimary = key === "primary";
    return key === null ? [] : [{ name: `${table}_${isPrimary ? "pkey" : `${name}_key`}`, isPrimary, columns: [i] }];
  });
  const ofIndexes = indexes.flatMap(({ name, kind, columns: at }): Key[] =>
    kind === "plain" ? [] : [{ name, isPrimary: kind === "primary", columns: at }],
  );
  return [...ofColumns, ...ofIndexes].sort((a, b) => Number(b.isPrimary) - Number(a.isPrimary));
}

/** Whether two rows have the same key. A null never equals another value, not even a null. */
export function isSameKey(table: PgTable, { columns }: Pick<Key, "columns">, a: SqlRow, b: SqlRow): boolean {
  return columns.every(
    (at) => a[at] !== null && compare(a[at] ?? null, b[at] ?? null, table.columns[at]?.type ?? "text") === 0,
  );
}

export function isNotNull(table: PgTable, at: number): boolean {
  return (
    table.columns[at]?.notNull === true ||
    keysOf(table).some(({ isPrimary, columns }) => isPrimary && columns.includes(at))
  );
}

/** Formats a key for an error's detail, as in `Key (a, b)=(1, 2)`. */
export function keyText(table: PgTable, { columns }: Pick<Key, "columns">, values: SqlRow): string {
  const texts = rowText(values, table.columns);
  const names = columns.map((at) => quotedName(table.columns[at]?.name ?? ""));
  return `Key (${names.join(", ")})=(${columns.map((at) => texts[at]).join(", ")})`;
}
