/** Timestamps as text, in UTC and ISO style. The engine may not use `Date`. */
import { calendarDate, daysUntil } from "../../../base/calendar.ts";
import { fail, unsupported } from "./errors.ts";

const SECOND = 1_000_000;
export const DAY = 86_400_000_000n;

const twoDigits = (n: bigint | number): string => String(n).padStart(2, "0");

export function clockText(micros: bigint): string {
  const seconds = micros / 1_000_000n;
  const fraction = `.${String(micros % 1_000_000n).padStart(6, "0")}`.replace(/\.?0*$/, "");
  return `${twoDigits(seconds / 3_600n)}:${twoDigits((seconds / 60n) % 60n)}:${twoDigits(seconds % 60n)}${fraction}`;
}

export function clockFrom(text: string): bigint {
  const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map((part) => Math.abs(Number(part)));
  return BigInt(Math.round((hours * 3_600 + minutes * 60 + seconds) * SECOND)) * (text.startsWith("-") ? -1n : 1n);
}

export function instantText(micros: bigint): string {
  const clock = ((micros % DAY) + DAY) % DAY;
  const days = Number((micros - clock) / DAY);
  const { year, month, day } = calendarDate(days);
  if (year < 1 || year > 9_999) unsupported("years before 1 and after 9999");
  const date = `${String(year).padStart(4, "0")}-${twoDigits(month)}-${twoDigits(day)}`;
  return `${date} ${clockText(clock)}`;
}

/** @param hasZone if false, a UTC offset in the text is ignored, as for `timestamp without time zone` */
export function instantFrom(text: string, hasZone = true): bigint | null {
  if (text === "epoch") return 0n;
  if (/^(now|today|tomorrow|yesterday|-?infinity)$/.test(text)) unsupported(`the instant '${text}'`);
  const found =
    /^(\d{4})-(\d\d)-(\d\d)(?:[ t]([0-2]\d:[0-5]\d(?::[0-5]\d(?:\.\d+)?)?))?\s*(?:z|utc|([-+]\d\d(?::\d\d)?))?$/.exec(
      text,
    );
  if (found === null) return null;
  const [year = 0, month = 0, day = 0] = found.slice(1, 4).map(Number);
  const [days, clock] = [daysUntil(year, month) + day - 1, clockFrom(found[4] ?? "0")];
  if (month < 1 || month > 12 || day < 1 || days >= daysUntil(year, month + 1) || clock > DAY)
    fail("22008", `date/time field value out of range: "${text}"`);
  return BigInt(days) * DAY + clock - (hasZone ? clockFrom(found[5] ?? "0") : 0n);
}
