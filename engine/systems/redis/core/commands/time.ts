/** Parses expiry arguments, which are in seconds or milliseconds, and either relative or absolute. */
import { int64, INT64_MAX, INT64_MIN } from "../numbers.ts";
import { RedisCommandError } from "../reply.ts";

export type TimeUnit = "s" | "ms" | "at-s" | "at-ms";

function invalid(by: string): RedisCommandError {
  return new RedisCommandError(`ERR invalid expire time in '${by}' command`);
}

/**
 * Returns the expiry as wall time in ms, for commands that accept only positive values.
 *
 * @param by the command's name, for the error message
 */
export function readTime(text: string, unit: TimeUnit, now: number, by: string): number {
  const value = int64(text);
  if (value <= 0n) throw invalid(by);
  return absolute(value, unit, now, by);
}

/** Like `readTime`, but also accepts zero and negative values, as EXPIRE and its variants do. */
export function readAnyTime(text: string, unit: TimeUnit, now: number, by: string): number {
  return absolute(int64(text), unit, now, by);
}

function absolute(value: bigint, unit: TimeUnit, now: number, by: string): number {
  const isSeconds = unit === "s" || unit === "at-s";
  if (isSeconds && (value > INT64_MAX / 1_000n || value < INT64_MIN / 1_000n)) throw invalid(by);
  const ms = isSeconds ? value * 1_000n : value;
  if (unit === "at-s" || unit === "at-ms") return Number(ms);
  if (ms > INT64_MAX - BigInt(now)) throw invalid(by);
  return Number(ms) + now;
}
