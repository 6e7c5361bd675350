/**
 * Compares a simulated Redis reply with a real one. Unordered replies (sets, KEYS) are compared without their order,
 * and remaining times in milliseconds with a margin.
 */
import type { RedisReply } from "../../../engine/systems/redis/core/reply.ts";

const UNORDERED = new Set([
  "smembers",
  "sinter",
  "sunion",
  "sdiff",
  "keys",
  "scan",
  "sscan",
  "srandmember",
  "spop",
  "pubsub",
  "function",
]);
const MARGIN_MS = 2_000;
/** Longer than any relative expiry that programs set. */
const FAR_MS = 1e9;

/** @param queued the commands whose replies an EXEC returns */
export function repliesMatch(
  args: readonly string[],
  wanted: RedisReply,
  got: RedisReply,
  queued: readonly (readonly string[])[] = [],
): boolean {
  const name = (args[0] ?? "").toLowerCase();
  if (
    (name === "pttl" || name === "ttl") &&
    wanted.type === "int" &&
    got.type === "int" &&
    Math.min(wanted.value, got.value) >= 0
  ) {
    const unitMs = name === "ttl" ? 1_000 : 1;
    return closeTimes(wanted.value * unitMs, got.value * unitMs);
  }
  if (name === "exec" && wanted.type === "array" && got.type === "array" && wanted.items.length === got.items.length)
    return wanted.items.every((item, i) => repliesMatch(queued[i] ?? [], item, got.items[i] as RedisReply));
  // A string's encoding depends on its history, and is visible only through OBJECT.
  if (name === "object" && isTextEncoding(wanted) && isTextEncoding(got)) return true;
  return same(wanted, got, UNORDERED.has(name));
}

function isTextEncoding(reply: RedisReply): boolean {
  return reply.type === "bulk" && ["int", "embstr", "raw"].includes(reply.value);
}

/** The two clocks show different dates, so the time left until an absolute expiry is not compared. */
function closeTimes(a: number, b: number): boolean {
  return Math.abs(a - b) < MARGIN_MS || (a > FAR_MS && b > FAR_MS);
}

/** Masks the addresses of Lua tables, and the sign of NaN, which JavaScript does not expose. */
function text(reply: RedisReply): string {
  return JSON.stringify(reply)
    .replaceAll(/0x[0-9a-f]{6,16}/gi, "0x")
    .replaceAll("-nan", "nan");
}

function same(wanted: RedisReply, got: RedisReply, isUnordered: boolean): boolean {
  if (text(wanted) === text(got)) return true;
  if (wanted.type === "int" && got.type === "int" && isUnordered)
    return wanted.value > 50_000 && closeTimes(wanted.value, got.value);
  if (!isUnordered || wanted.type !== "array" || got.type !== "array") return false;
  return sorted(wanted) === sorted(got);
}

function sorted(reply: RedisReply): string {
  return reply.type === "array" ? `[${reply.items.map(sorted).sort().join()}]` : JSON.stringify(reply);
}
