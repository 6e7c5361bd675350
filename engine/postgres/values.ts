/** Types and their text. Integers, instants and intervals (both in microseconds) are all `bigint`s. */
import { fail, leftOut } from "./errors.ts";
import { instantFrom, instantText, intervalFrom, intervalText } from "./time.ts";

export const INSTANT = "timestamp with time zone";
/** `unknown`: a quoted constant, until its place says what it is. `numeric` stays text: nothing reckons with it. */
export type Type =
  | "integer"
  | "bigint"
  | "numeric"
  | "text"
  | "boolean"
  | typeof INSTANT
  | "interval"
  | "void"
  | "unknown"
  | "integer[]";
export type Value = bigint | string | boolean | null;
export type Row = readonly Value[];

/** The catalog's own name first. */
const NAMES: readonly (readonly [Type, ...string[]])[] = [
  ["integer", "int4", "int"],
  ["bigint", "int8"],
  ["text", "text"],
  ["boolean", "bool"],
  [INSTANT, "timestamptz"],
  ["interval", "interval"],
];

export function typeNamed(name: string): Type {
  return (
    NAMES.find((names) => names.includes(name))?.[0] ??
    leftOut(`the type "${name}": it has integer, bigint, text, boolean, timestamptz and interval`)
  );
}

export const catalogName = (name: string): string => NAMES.find((names) => names.includes(name))?.[1] ?? name;
export const isInteger = (type: Type): boolean => type === "integer" || type === "bigint";
const fits = (value: bigint, type: Type): boolean => BigInt.asIntN(type === "integer" ? 32 : 64, value) === value;

export function typeOfNumber(text: string): Type {
  if (text.includes(".")) return "numeric";
  return (["integer", "bigint"] as const).find((type) => fits(BigInt(text), type)) ?? "numeric";
}

export function inRange(value: bigint, type: Type): bigint {
  if (fits(value, type)) return value;
  return fail(isInteger(type) ? "22003" : "22008", `${type === INSTANT ? "timestamp" : type} out of range`);
}

export function fromText(text: string | null, type: Type): Value {
  if (text === null) return null;
  const invalid = (code: string): never => fail(code, `invalid input syntax for type ${type}: "${text}"`);
  const word = text.trim().toLowerCase();
  switch (type) {
    case "integer":
    case "bigint":
      if (!/^[-+]?\d+$/.test(word)) invalid("22P02");
      return fits(BigInt(word), type)
        ? BigInt(word)
        : fail("22003", `value "${text}" is out of range for type ${type}`);
    case "numeric":
      return /^[-+]?(\d+(\.\d*)?|\.\d+)$/.test(word) ? word : invalid("22P02");
    case "boolean":
      if (/^(t|tr|tru|true|y|ye|yes|on|1)$/.test(word)) return true;
      return /^(f|fa|fal|fals|false|no?|off?|0)$/.test(word) ? false : invalid("22P02");
    case "interval":
      return inRange(intervalFrom(word) ?? invalid("22007"), type);
    case INSTANT:
      return instantFrom(word) ?? invalid("22007");
    default:
      return text;
  }
}

export function toText(value: Value, type: Type): string | null {
  if (typeof value === "boolean") return value ? "t" : "f";
  if (typeof value !== "bigint") return value;
  if (type === INSTANT) return instantText(value);
  return type === "interval" ? intervalText(value) : String(value);
}

export function rowText(row: Row, columns: readonly { readonly type: Type }[]): (string | null)[] {
  return columns.map(({ type }, i) => toText(row[i] ?? null, type));
}

/** Of one type. Null comes last, and text is in the order of the locale C. */
export function compare(a: Value, b: Value): number {
  if (a === b) return 0;
  return a !== null && (b === null || a < b) ? -1 : 1;
}
