/** Parses and formats 64-bit integers and doubles (`%.17g`), with Redis's strict rules. */
import { NOT_A_FLOAT, NOT_AN_INTEGER, RedisCommandError } from "./reply.ts";
import type { RedisRules } from "./releases.ts";

export const INT64_MAX = 9_223_372_036_854_775_807n;
export const INT64_MIN = -9_223_372_036_854_775_808n;

/** Parses a 64-bit integer. Returns null unless it is in canonical form: no spaces, plus sign or leading zero. */
export function toInt64(text: string): bigint | null {
  if (!/^(0|-?[1-9]\d{0,18})$/.test(text)) return null;
  const value = BigInt(text);
  return value > INT64_MAX || value < INT64_MIN ? null : value;
}

export function int64(text: string, message = NOT_AN_INTEGER): bigint {
  const value = toInt64(text);
  if (value === null) throw new RedisCommandError(message);
  return value;
}

/** Parses a count or an index. Values beyond 2^53 lose precision, but still exceed the size of any collection. */
export function integer(text: string, message = NOT_AN_INTEGER): number {
  return Number(int64(text, message));
}

const DECIMAL = /^[+-]?(\d+(?:\.\d*)?|\.\d+)([eE][+-]?\d+)?$/;
const HEX = /^([+-]?)0[xX]([0-9a-fA-F]+)$/;

/** Parses a double. Returns null for NaN, or if strtod would not consume the whole text. */
export function toDouble(text: string): number | null {
  if (DECIMAL.test(text)) return Number(text);
  if (/^\+?inf(inity)?$/i.test(text)) return Number.POSITIVE_INFINITY;
  if (/^-inf(inity)?$/i.test(text)) return Number.NEGATIVE_INFINITY;
  const hex = HEX.exec(text);
  return hex === null ? null : Number(`0x${hex[2]}`) * (hex[1] === "-" ? -1 : 1);
}

/** Parses a score. Overflow and underflow are errors, but an explicit infinity is valid. */
export function double(text: string, message = NOT_A_FLOAT): number {
  const value = toDouble(text);
  if (value === null || (DECIMAL.test(text) && isOutOfRange(text, value))) throw new RedisCommandError(message);
  return value;
}

function isOutOfRange(text: string, value: number): boolean {
  return !Number.isFinite(value) || (value === 0 && /^[^eE]*[1-9]/.test(text));
}

/** The number of extra digits inspected to detect an exact tie when rounding. */
const MORE_DIGITS = 40;
const DIGITS_MAX = 100;

/** Like `toExponential`, but rounds ties to even, as C does. JavaScript rounds them up. */
export function exponential(value: number, digits: number): string {
  const text = value.toExponential(digits);
  const [mantissa = "", exponent = "0"] = value.toExponential(Math.min(DIGITS_MAX, digits + MORE_DIGITS)).split("e");
  const cut = isTieAfterEven(mantissa.replace(/[-.]/g, ""), digits + 1);
  return !cut ? text : `${mantissa.slice(0, mantissa.indexOf(".") + 1 + digits).replace(/\.$/, "")}e${exponent}`;
}

/** Like `toFixed`, but rounds ties to even. Only for values below 1e21. */
export function fixedPoint(value: number, digits: number): string {
  const text = value.toFixed(digits);
  const long = value.toFixed(Math.min(DIGITS_MAX, digits + MORE_DIGITS));
  const point = long.indexOf(".");
  const cut = point >= 0 && isTieAfterEven(long.replace(/[-.]/g, ""), point - (value < 0 ? 1 : 0) + digits);
  return !cut ? text : long.slice(0, point + 1 + digits).replace(/\.$/, "");
}

/** Whether the digits from `at` on are an exact tie (5, then zeros) and the preceding digit is even. */
function isTieAfterEven(digits: string, at: number): boolean {
  const before = Number(digits[at - 1] ?? "0");
  return before % 2 === 0 && /^50*$/.test(digits.slice(at));
}

/** C's `%.{digits}g`. */
export function formatG(value: number, digits: number): string {
  if (Number.isNaN(value)) return "nan";
  if (!Number.isFinite(value)) return value > 0 ? "inf" : "-inf";
  if (value === 0) return Object.is(value, -0) ? "-0" : "0";
  const [mantissa = "", exponentText = "0"] = exponential(value, digits - 1).split("e");
  const exponent = Number(exponentText);
  if (exponent >= -4 && exponent < digits) return trimmed(fixedPoint(value, Math.max(0, digits - 1 - exponent)), value);
  const size = Math.abs(exponent);
  return `${trimmed(mantissa, value)}e${exponent < 0 ? "-" : "+"}${size < 10 ? "0" : ""}${size}`;
}

function trimmed(text: string, value: number): string {
  // From 1e21 on, toFixed writes no decimals. %g with at most 17 digits never needs them there.
  if (Math.abs(value) >= 1e21 && !text.includes(".")) return text;
  return text.includes(".") ? text.replace(/\.?0+$/, "") : text;
}

/** Formats a score for a reply. */
export function formatDouble(value: number, rules: RedisRules): string {
  if (!rules.shortestDoubles || !Number.isFinite(value) || value === 0) return formatG(value, 17);
  if (Number.isInteger(value) && Math.abs(value) <= 2 ** 62) return String(BigInt(value));
  // Switch to exponent notation at the same thresholds as fpconv, the library that Redis uses.
  const text = value.toExponential();
  const [mantissa = "", power = "0"] = text.split("e");
  const exponent = Number(power);
  const zeros = exponent + 1 - mantissa.replaceAll(/\D/g, "").length;
  if (zeros >= 0) return zeros <= 7 ? mantissa.replace(".", "") + "0".repeat(zeros) : text;
  return zeros > -7 || Math.abs(exponent) < 4 ? String(value) : text;
}
