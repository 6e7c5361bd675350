/** SQL types and their text formats. Integers, timestamps (in microseconds) and intervals are all `bigint`s. */
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import { intervalFrom, intervalText, microsOf } from "./interval.ts";
import { canonical, numericKey } from "./numeric.ts";
import { instantFrom, instantText } from "./time.ts";

export const INSTANT = "timestamp with time zone";
/** Sessions are always in UTC, so this type differs from `INSTANT` only in its text format. */
export const TIMESTAMP = "timestamp without time zone";
export const VARCHAR = "character varying";
/** `unknown` is the type of a quoted constant until its context gives it one. `regclass` is a table's OID. */
export type SqlType =
  | "integer"
  | "bigint"
  | "numeric"
  | "text"
  | typeof VARCHAR
  | "name"
  | "boolean"
  | typeof INSTANT
  | typeof TIMESTAMP
  | "interval"
  | "void"
  | "unknown"
  | "regclass"
  | "integer[]";
export type SqlValue = bigint | string | boolean | null;
export type SqlRow = readonly SqlValue[];

type Names = readonly (readonly [SqlType, ...string[]])[];

/** Each row has a type, then its name in the system catalog, then any aliases. */
const ENGINE_8_NAMES: Names = [
  ["integer", "int4", "int"],
  ["bigint", "int8"],
  ["text", "text"],
  ["boolean", "bool"],
  [INSTANT, "timestamptz"],
  ["interval", "interval"],
];
const NAMES: Names = [
  ...ENGINE_8_NAMES,
  [VARCHAR, "varchar"],
  [TIMESTAMP, "timestamp"],
  ["numeric", "numeric", "decimal"],
];

export function typeNamed(name: string): SqlType {
  const [names, hint] = isEngine8()
    ? [ENGINE_8_NAMES, ": it has integer, bigint, text, boolean, timestamptz and interval"]
    : [NAMES, ""];
  return names.find((aliases) => aliases.includes(name))?.[0] ?? unsupported(`the type "${name}"${hint}`);
}

export const catalogName = (name: string): string => NAMES.find((names) => names.includes(name))?.[1] ?? name;
export const isInteger = (type: SqlType): boolean => type === "integer" || type === "bigint";
export const isString = (type: SqlType): boolean => type === "text" || type === VARCHAR || type === "name";
export const isTimestamp = (type: SqlType): boolean => type === INSTANT || type === TIMESTAMP;
const fits = (value: bigint, type: SqlType): boolean => BigInt.asIntN(type === "integer" ? 32 : 64, value) === value;

export function typeOfNumber(text: string): SqlType {
  if (text.includes(".")) return "numeric";
  return (["integer", "bigint"] as const).find((type) => fits(BigInt(text), type)) ?? "numeric";
}

export function inRange(value: bigint, type: SqlType): bigint {
  if (fits(value, type)) return value;
  return fail(isInteger(type) ? "22003" : "22008", `${isTimestamp(type) ? "timestamp" : type} out of range`);
}

/** Input formats that PostgreSQL may accept but that are not simulated. */
const OTHER_INTEGER = /^[-+]?(0[xob]\w+|\d[\d_]*)$/;
const OTHER_NUMERIC = /^[-+]?(\.?\d[\w.+-]*|nan|inf(inity)?)$/;
const OTHER_TIME = /\d|infinity|now|today|tomorrow|yesterday|epoch/;

export function fromText(text: string | null, type: SqlType): SqlValue {
  if (text === null) return null;
  const word = text.trim().toLowerCase();
  const invalid = (code: string, otherForms?: RegExp): never =>
    !isEngine8() && otherForms?.test(word) === true
      ? unsupported(`the ${type} "${text}" in this form`)
      : fail(code, `invalid input syntax for type ${type === TIMESTAMP ? "timestamp" : type}: "${text}"`);
  switch (type) {
    case "integer":
    case "bigint":
      if (!/^[-+]?\d+$/.test(word)) invalid("22P02", OTHER_INTEGER);
      return fits(BigInt(word), type)
        ? BigInt(word)
        : fail("22003", `value "${text}" is out of range for type ${type}`);
    case "numeric":
      if (!/^[-+]?(\d+(\.\d*)?|\.\d+)$/.test(word)) invalid("22P02", OTHER_NUMERIC);
      return isEngine8() ? word : canonical(word);
    case "boolean":
      if (/^(t|tr|tru|true|y|ye|yes|on|1)$/.test(word)) return true;
      return /^(f|fa|fal|fals|false|no?|off?|0)$/.test(word) ? false : invalid("22P02");
    case "interval":
      return intervalFrom(text) ?? invalid("22007", OTHER_TIME);
    case INSTANT:
    case TIMESTAMP:
      return instantFrom(word, type === INSTANT) ?? invalid("22007", OTHER_TIME);
    case "integer[]":
    case "regclass":
      return isEngine8() ? text : unsupported(`constants of the type ${type}`);
    default:
      return text;
  }
}

export function toText(value: SqlValue, type: SqlType): string | null {
  if (typeof value === "boolean") return value ? "t" : "f";
  if (typeof value !== "bigint") return value;
  if (isTimestamp(type)) return instantText(value) + (type === INSTANT ? "+00" : "");
  return type === "interval" ? intervalText(value) : String(value);
}

export function rowText(row: SqlRow, columns: readonly { readonly type: SqlType }[]): (string | null)[] {
  return columns.map(({ type }, i) => toText(row[i] ?? null, type));
}

/** Compares two values for sorting. Nulls sort last, and text sorts as in the C locale. */
export function compare(a: SqlValue, b: SqlValue, type: SqlType): number {
  if (a === null || b === null) return Number(a === null) - Number(b === null);
  const [first, second] = [keyOf(a, type), keyOf(b, type)];
  return first === second ? 0 : first < second ? -1 : 1;
}

function keyOf(value: NonNullable<SqlValue>, type: SqlType): NonNullable<SqlValue> {
  if (type === "interval") return microsOf(value as bigint);
  if (isEngine8()) return value;
  if (type === "integer[]") unsupported("comparing arrays");
  return type === "numeric" ? numericKey(value as string) : value;
}
