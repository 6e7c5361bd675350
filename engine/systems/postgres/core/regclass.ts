/** The casts `relation::regclass` and `'jobs'::regclass`, which `pg_locks` queries use to map table names and OIDs. */
import { strictExpression, type TypedExpression } from "./casts.ts";
import { fail, unsupported } from "./errors.ts";
import type { Execution } from "./execution.ts";
import { isVisible, type PgTable } from "./heap.ts";
import { quotedName } from "./sql/keywords.ts";
import { isInteger } from "./values.ts";

function tablesOf({ db: { heap }, transaction }: Execution): PgTable[] {
  return heap.tables.filter((table) => isVisible(table, transaction.xid, heap.commits));
}

export function regclass(run: Execution, value: TypedExpression): TypedExpression {
  if (isInteger(value.type)) return { ...value, type: "regclass" };
  if (value.type !== "unknown") unsupported(`casting ${value.type} to regclass`);
  return strictExpression("regclass", [value], (name: string) => {
    if (quotedName(name) !== name || name.startsWith("pg_")) unsupported(`'${name}'::regclass`);
    const id = run.once(() => tablesOf(run).find((table) => table.name === name)?.id);
    return id === undefined ? fail("42P01", `relation "${name}" does not exist`) : BigInt(id);
  });
}

export function regclassName(run: Execution, value: TypedExpression): TypedExpression {
  return strictExpression("text", [value], (id: bigint) => {
    const name = run.once(() => tablesOf(run).find((table) => table.id === Number(id))?.name);
    return name === undefined ? unsupported(`the name of relation ${id}`) : quotedName(name);
  });
}
