/** Instants and intervals as text, in UTC and ISO style. The engine may not use `Date`. */
import { fail, leftOut } from "./errors.ts";

const SECOND = 1_000_000;
const DAY = 86_400_000_000n;
const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(us|microseconds?)$/, 1],
  [/^(ms|milliseconds?)$/, 1_000],
  [/^(s|secs?|seconds?|)$/, SECOND],
  [/^(m|mins?|minutes?)$/, 60 * SECOND],
  [/^(h|hrs?|hours?)$/, 3_600 * SECOND],
  [/^(d|days?)$/, Number(DAY)],
];

const two = (n: bigint | number): string => String(n).padStart(2, "0");

function clockText(micros: bigint): string {
  const seconds = micros / 1_000_000n;
  const fraction = `.${String(micros % 1_000_000n).padStart(6, "0")}`.replace(/\.?0*$/, "");
  return `${two(seconds / 3_600n)}:${two((seconds / 60n) % 60n)}:${two(seconds % 60n)}${fraction}`;
}

function clockFrom(text: string): bigint {
  const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map((part) => Math.abs(Number(part)));
  return BigInt(Math.round((hours * 3_600 + minutes * 60 + seconds) * SECOND)) * (text.startsWith("-") ? -1n : 1n);
}

export function intervalText(micros: bigint): string {
  const [days, rest] = [micros / DAY, micros % DAY];
  const clock = rest < 0n ? `-${clockText(-rest)}` : clockText(rest);
  return days === 0n ? clock : `${days} ${days === 1n ? "day" : "days"}${rest === 0n ? "" : ` ${clock}`}`;
}

export function intervalFrom(text: string): bigint | null {
  if (/\d\s*(week|mon|year)/.test(text)) leftOut("weeks, months and years");
  let [sum, read] = [0n, 0];
  for (const [all, clock, count, unit = ""] of text.matchAll(
    /(?:([-+]?\d{1,9}:\d\d(?::\d\d(?:\.\d+)?)?)|([-+]?\d{1,18}(?:\.\d+)?)(?!\d)\s*([a-z]*))\s*/gy,
  )) {
    const micros = UNITS.find(([names]) => names.test(unit))?.[1];
    if (micros === undefined) return null;
    sum += clock === undefined ? BigInt(Math.round(Number(count) * micros)) : clockFrom(clock);
    read += all.length;
  }
  return read > 0 && read === text.length ? sum : null;
}

/** From 1970 to the first of that month. Years are counted from March, so that a leap day is the last. */
function daysUntil(year: number, month: number): number {
  const [y, m] = month < 3 ? [year - 1, month + 9] : [year, month - 3];
  return (
    365 * y + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + Math.floor((153 * m + 2) / 5) - 719_468
  );
}

export function instantText(micros: bigint): string {
  const clock = ((micros % DAY) + DAY) % DAY;
  const days = Number((micros - clock) / DAY);
  let [year, month] = [1971 + Math.floor(days / 365.2425), 12];
  while (daysUntil(year, 1) > days) year -= 1;
  while (daysUntil(year, month) > days) month -= 1;
  if (year < 1 || year > 9_999) leftOut("years before 1 and after 9999");
  return `${String(year).padStart(4, "0")}-${two(month)}-${two(days - daysUntil(year, month) + 1)} ${clockText(clock)}+00`;
}

export function instantFrom(text: string): bigint | null {
  if (text === "epoch") return 0n;
  if (/^(now|today|tomorrow|yesterday|-?infinity)$/.test(text)) leftOut(`the instant '${text}'`);
  const found =
    /^(\d{4})-(\d\d)-(\d\d)(?:[ t]([0-2]\d:[0-5]\d(?::[0-5]\d(?:\.\d+)?)?))?\s*(?:z|utc|([-+]\d\d(?::\d\d)?))?$/.exec(
      text,
    );
  if (found === null) return null;
  const [year = 0, month = 0, day = 0] = found.slice(1, 4).map(Number);
  const [days, clock] = [daysUntil(year, month) + day - 1, clockFrom(found[4] ?? "0")];
  if (month < 1 || month > 12 || day < 1 || days >= daysUntil(year, month + 1) || clock > DAY)
    fail("22008", `date/time field value out of range: "${text}"`);
  return BigInt(days) * DAY + clock - clockFrom(found[5] ?? "0");
}
