/** Typed expressions, and the casts between types. */
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import { roundedQuotient, toScaledInteger, withPrecision } from "./numeric.ts";
import {
  fromText,
  inRange,
  INSTANT,
  isInteger,
  isString,
  isTimestamp,
  type SqlRow,
  TIMESTAMP,
  toText,
  type SqlType,
  type SqlValue,
  VARCHAR,
} from "./values.ts";

export interface TypedExpression {
  readonly type: SqlType;
  readonly of: (row: SqlRow) => SqlValue;
}

/** PostgreSQL's epoch, 2000-01-01, in Unix microseconds. Timestamps round ties away from it. */
const POSTGRES_EPOCH = 946_684_800_000_000n;

export const constant = (type: SqlType, value: SqlValue): TypedExpression => ({ type, of: () => value });

/** Builds a strict expression: its result is null if any operand is null. */
export function strictExpression(
  type: SqlType,
  operands: readonly TypedExpression[],
  calculate: (...values: never[]) => SqlValue,
): TypedExpression {
  return {
    type,
    of: (row) => {
      const values = operands.map(({ of }) => of(row));
      return values.includes(null) ? null : calculate(...(values as never[]));
    },
  };
}

export function isImplicit(from: SqlType, to: SqlType): boolean {
  if (from === "name" && to === VARCHAR) return false;
  if (from === to || from === "unknown" || (isString(from) && isString(to))) return true;
  if (from === "regclass") return to === "bigint";
  return (isInteger(from) && (to === "bigint" || to === "numeric")) || (from === TIMESTAMP && to === INSTANT);
}

export function commonType(all: readonly TypedExpression[]): SqlType | undefined {
  const known = all.map(({ type }) => type).filter((type) => type !== "unknown");
  return known.length === 0 ? "text" : known.find((to) => known.every((from) => isImplicit(from, to)));
}

/** Applies an assignment cast. Returns null if the conversion is not allowed in an assignment. */
export function assignmentCast(from: TypedExpression, to: SqlType): TypedExpression | null {
  if (from.type === to) return from;
  if (from.type === "unknown") return constant(to, fromText(from.of([]) as string | null, to));
  if (from.type === "regclass" && !isInteger(to)) unsupported("this use of the type regclass");
  if ((isInteger(from.type) || from.type === "regclass") && isInteger(to))
    return strictExpression(to, [from], (value: bigint) => inRange(value, to));
  if (from.type === "numeric" && isInteger(to)) {
    if (isEngine8()) unsupported("arithmetic with the type numeric");
    return strictExpression(to, [from], (value: string) => inRange(toScaledInteger(value, 0), to));
  }
  if (isTimestamp(from.type) && isTimestamp(to)) return { ...from, type: to };
  if (!isString(to) && !isImplicit(from.type, to)) return null;
  return strictExpression(to, [from], (value: SqlValue) =>
    typeof value === "boolean" ? String(value) : toText(value, from.type),
  );
}

export function cast(from: TypedExpression, to: SqlType): TypedExpression {
  if (isString(from.type)) return strictExpression(to, [from], (text: string) => fromText(text, to));
  if (from.type === "boolean" && to === "integer") return strictExpression(to, [from], BigInt);
  if (from.type === "integer" && to === "boolean") return strictExpression(to, [from], Boolean);
  return assignmentCast(from, to) ?? fail("42846", `cannot cast type ${from.type} to ${to}`);
}

export function argumentOf(what: string, given: TypedExpression, type: SqlType): TypedExpression {
  return (
    assignmentCast(given, type) ?? fail("42804", `argument of ${what} must be type ${type}, not type ${given.type}`)
  );
}

/** Applies the length or precision of `varchar(64)`, `timestamp(3)` or `numeric(10, 2)`. */
export function withModifiers(
  value: TypedExpression,
  modifiers: readonly number[] | undefined,
  by: "cast" | "assignment",
): TypedExpression {
  if (modifiers === undefined) return value;
  const { type } = value;
  const [size = 0, scale = 0] = modifiers;
  if (type === VARCHAR && modifiers.length === 1 && size > 0 && size <= 1_000_000)
    return strictExpression(type, [value], (text: string) => {
      const characters = Array.from(text);
      const isCut = by === "cast" || characters.slice(size).every((character) => character === " ");
      return isCut ? characters.slice(0, size).join("") : fail("22001", `value too long for type ${type}(${size})`);
    });
  if (isTimestamp(type) && modifiers.length === 1 && size <= 6) {
    const unit = 10n ** BigInt(6 - size);
    return strictExpression(
      type,
      [value],
      (at: bigint) => roundedQuotient(at - POSTGRES_EPOCH, unit) * unit + POSTGRES_EPOCH,
    );
  }
  if (type === "numeric" && modifiers.length <= 2 && size > 0 && size <= 100 && scale <= size)
    return strictExpression(type, [value], (text: string) => withPrecision(text, size, scale));
  return unsupported(`the type ${type}(${modifiers.join(", ")})`);
}
