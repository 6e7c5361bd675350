/** Aggregates over all rows of a query. There is no GROUP BY. */
import { cast, type TypedExpression } from "./casts.ts";
import { unsupported } from "./errors.ts";
import { calculate } from "./numeric.ts";
import type { SqlExpression } from "./sql/ast.ts";
import { compare, isString, isTimestamp, type SqlRow, type SqlValue } from "./values.ts";

const NAMES: ReadonlySet<string> = new Set(["count", "min", "max", "sum"]);

export const isAggregate = (one: SqlExpression): boolean =>
  one.is === "count" || (one.is === "call" && NAMES.has(one.name));

export function aggregate(
  name: string,
  [argument, another]: readonly TypedExpression[],
  rows: () => readonly SqlRow[],
): TypedExpression {
  if (argument === undefined || another !== undefined) return unsupported(`${name} without exactly one argument`);
  const values = ({ of }: TypedExpression): SqlValue[] =>
    rows()
      .map(of)
      .filter((value) => value !== null);
  const { type } = argument;
  if (name === "count") return { type: "bigint", of: () => BigInt(values(argument).length) };
  const isNumber = type === "integer" || type === "bigint" || type === "numeric";
  if (name === "sum" && isNumber) {
    const terms = cast(argument, "numeric");
    const of = (): SqlValue =>
      values(terms).reduce((sum, term) => calculate("+", (sum ?? "0") as string, term as string), null);
    return cast({ type: "numeric", of }, type === "integer" ? "bigint" : "numeric");
  }
  if (name === "sum" || !(isNumber || isString(type) || isTimestamp(type) || type === "interval"))
    return unsupported(`${name}(${type})`);
  return { type: isString(type) ? "text" : type, of: () => extreme(values(argument), type, name === "max") };
}

/** Computes MIN or MAX, ignoring nulls. */
export function extreme(values: readonly SqlValue[], type: TypedExpression["type"], isGreatest: boolean): SqlValue {
  const sorted = values.filter((value) => value !== null).sort((a, b) => compare(a, b, type) * (isGreatest ? -1 : 1));
  return sorted[0] ?? null;
}
