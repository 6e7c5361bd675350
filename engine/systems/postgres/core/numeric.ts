/** Exact decimals. A value is stored as text, and its scale is the number of digits after the point. */
import { fail, unsupported } from "./errors.ts";

const SCALE_MAX = 30;
const DIGITS_MAX = 100;

const scaleOf = (text: string): number => text.split(".")[1]?.length ?? 0;

/** The value in units of 10^-scale, rounded half away from zero. */
export function toScaledInteger(text: string, scale: number): bigint {
  const digits = BigInt(text.replace(".", "").replace(/^([-+]?)$/, "$10"));
  const excess = scaleOf(text) - scale;
  return excess <= 0 ? digits * 10n ** BigInt(-excess) : roundedQuotient(digits, 10n ** BigInt(excess));
}

export function roundedQuotient(value: bigint, unit: bigint): bigint {
  return (value + (value < 0n ? -unit : unit) / 2n) / unit;
}

export function numericText(units: bigint, scale: number): string {
  const digits = String(units < 0n ? -units : units).padStart(scale + 1, "0");
  if (scale > SCALE_MAX || digits.length > DIGITS_MAX) unsupported("a number with so many digits");
  const point = digits.length - scale;
  return `${units < 0n ? "-" : ""}${digits.slice(0, point)}${scale > 0 ? "." : ""}${digits.slice(point)}`;
}

export const canonical = (text: string): string => numericText(toScaledInteger(text, scaleOf(text)), scaleOf(text));
export const numericKey = (text: string): bigint => toScaledInteger(text, SCALE_MAX);

export function calculate(operator: string, a: string, b: string): string {
  if (operator === "*")
    return numericText(toScaledInteger(a, scaleOf(a)) * toScaledInteger(b, scaleOf(b)), scaleOf(a) + scaleOf(b));
  if (operator !== "+" && operator !== "-") return unsupported(`the operator ${operator} for the type numeric`);
  const scale = Math.max(scaleOf(a), scaleOf(b));
  return numericText(toScaledInteger(a, scale) + (operator === "+" ? 1n : -1n) * toScaledInteger(b, scale), scale);
}

/** Rounds a value for storage as `numeric(precision, scale)`, and fails if it overflows. */
export function withPrecision(text: string, precision: number, scale: number): string {
  const units = toScaledInteger(text, scale);
  if (String(units < 0n ? -units : units).length <= precision) return numericText(units, scale);
  const limit = precision === scale ? "1" : `10^${precision - scale}`;
  return fail("22003", "numeric field overflow", {
    detail: `A field with precision ${precision}, scale ${scale} must round to an absolute value less than ${limit}.`,
  });
}
