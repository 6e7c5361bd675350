/** The longest times that a lab accepts, and how an error names a time. The home page's first picture needs neither. */
import { HOUR, type Micros, MS, SECOND, WEEK } from "../base/units.ts";
import type { LabConfig } from "./config.ts";

type TimeLimits = Readonly<Record<"ttl" | "work" | "startAt", Micros>>;

/** The search skips idle time for a user's program. Its work is one timer, which Node limits to 24.8 days. */
export const OWN_TIME_LIMITS: TimeLimits = { ttl: WEEK, work: 3 * WEEK, startAt: 52 * WEEK };

export const timeLimitsOf = ({ source }: LabConfig): TimeLimits =>
  source === undefined ? { ttl: HOUR, work: HOUR, startAt: HOUR } : OWN_TIME_LIMITS;

/** Formats a value for an error message: 20 µs, 1 ms, 3600 s. */
export function formatValue(given: number, unit: "µs" | undefined): string {
  if (unit === undefined) return String(given);
  if (given % SECOND === 0 && given !== 0) return `${given / SECOND} s`;
  return given % MS === 0 && given !== 0 ? `${given / MS} ms` : `${given} µs`;
}
