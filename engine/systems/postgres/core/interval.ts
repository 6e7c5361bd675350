/**
 * Intervals of days and microseconds. '1 day' equals '24 hours' but prints differently, so a value is one `bigint` with
 * the total length in its high bits and the count of days in its low 32 bits.
 */
import { isEngine8 } from "./engine8.ts";
import { fail, unsupported } from "./errors.ts";
import { clockFrom, clockText, DAY } from "./time.ts";

const SECOND = 1_000_000;
const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(us|microseconds?)$/, 1],
  [/^(ms|milliseconds?)$/, 1_000],
  [/^(s|secs?|seconds?|)$/, SECOND],
  [/^(m|mins?|minutes?)$/, 60 * SECOND],
  [/^(h|hrs?|hours?)$/, 3_600 * SECOND],
  [/^(d|days?)$/, Number(DAY)],
];
const PART = /(?:([-+]?\d{1,9}:\d\d(?::\d\d(?:\.\d+)?)?)|([-+]?\d{1,18}(?:\.\d+)?)(?!\d)\s*([a-z]*))\s*/gy;
const ISO_8601 = /^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/;

export const microsOf = (interval: bigint): bigint => interval >> 32n;
export const daysOf = (interval: bigint): bigint => BigInt.asIntN(32, interval);

/** @param days the number of days in `micros` to print as days. Default: all whole days */
export function intervalOf(micros: bigint, days = micros / DAY): bigint {
  if (BigInt.asIntN(64, micros) !== micros)
    return isEngine8() ? fail("22008", "interval out of range") : unsupported("an interval of that length");
  return (micros << 32n) | BigInt.asUintN(32, isEngine8() ? micros / DAY : days);
}

export function intervalText(interval: bigint): string {
  const days = daysOf(interval);
  const rest = microsOf(interval) - days * DAY;
  const clock = rest < 0n ? `-${clockText(-rest)}` : `${days < 0n ? "+" : ""}${clockText(rest)}`;
  return days === 0n ? clock : `${days} ${days === 1n ? "day" : "days"}${rest === 0n ? "" : ` ${clock}`}`;
}

/** Parses an interval. Returns null if the text has none of the supported forms. */
export function intervalFrom(given: string): bigint | null {
  const iso = isEngine8() || !/\d/.test(given) ? null : ISO_8601.exec(given);
  if (iso !== null) return intervalFrom(["d", "h", "m", "s"].map((unit, i) => `${iso[i + 1] ?? 0}${unit}`).join(" "));
  const text = given.trim().toLowerCase();
  if (/\d\s*(week|mon|year)/.test(text)) unsupported("weeks, months and years");
  const parts = [...text.matchAll(PART)];
  if (parts.length === 0 || parts.map(([all]) => all).join("") !== text) return null;
  if (!isEngine8() && !canSumParts(parts)) return null;
  let [sum, days] = [0n, 0n];
  for (const [, clock, count, unit = ""] of parts) {
    const size = sizeOf(unit);
    if (size === undefined) return null;
    const micros = clock === undefined ? BigInt(Math.round(Number(count) * size)) : clockFrom(clock);
    sum += micros;
    if (size === Number(DAY)) days += micros / DAY;
  }
  return intervalOf(sum, days);
}

const sizeOf = (unit: string): number | undefined => UNITS.find(([names]) => names.test(unit))?.[1];

/**
 * Whether the parts can simply be added up. Next to other parts a bare number can mean days, and PostgreSQL rejects a
 * field that is given twice.
 */
function canSumParts(parts: readonly RegExpMatchArray[]): boolean {
  const sizes = parts.flatMap(([, clock, , unit = ""]) =>
    clock === undefined ? [sizeOf(unit)] : ["h", "m", "s", "ms", "us"].map(sizeOf),
  );
  const isExact = parts.every(([all]) => !/\d{13}|\.\d{7}|:[6-9]/.test(all));
  return (
    isExact && new Set(sizes).size === sizes.length && (parts.length === 1 || parts.every((part) => part[3] !== ""))
  );
}
