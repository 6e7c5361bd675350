/** Formats a Lease's timestamps (MicroTime): RFC 3339 with six decimals. */
import { HOUR, type Micros, SECOND } from "../../../base/units.ts";

const DAY = 24 * HOUR;
const padded = (n: number, width = 2): string => String(Math.floor(n)).padStart(width, "0");
const leapDays = (year: number): number => (year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0) ? 1 : 0);

export function microTime(wall: Micros): string {
  const seconds = (wall % DAY) / SECOND;
  const time = [seconds / 3_600, (seconds / 60) % 60, seconds % 60].map((part) => padded(part)).join(":");
  return `${dateOf(Math.floor(wall / DAY))}T${time}.${padded(wall % SECOND, 6)}Z`;
}

function dateOf(daysSince1970: number): string {
  let [year, month, day] = [1970, 1, daysSince1970];
  for (; day >= 365 + leapDays(year); year += 1) day -= 365 + leapDays(year);
  for (const days of [31, 28 + leapDays(year), 31, 30, 31, 30, 31, 31, 30, 31, 30]) {
    if (day < days) break;
    day -= days;
    month += 1;
  }
  return `${year}-${padded(month)}-${padded(day + 1)}`;
}

export const MICRO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

export const wholeSeconds = (time = ""): string => time.slice(0, time.indexOf("."));
