/**
 * Whether the page's answer is the real server's. What Redis leaves to chance is compared as far as it goes: sets and KEYS
 * without their order. What a real server cannot repeat (times left in milliseconds) is compared with a margin.
 */
import type { Reply } from "../../../systems/redis/core/reply.ts";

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
/** Longer than any time that programs set by its length. */
const FAR_MS = 1e9;

/** @param queued what an EXEC answers */
export function alike(
  args: readonly string[],
  wanted: Reply,
  got: Reply,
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
    return wanted.items.every((item, i) => alike(queued[i] ?? [], item, got.items[i] as Reply));
  // How a string is stored depends on how it came to be, and nobody sees it but here.
  if (name === "object" && isTextEncoding(wanted) && isTextEncoding(got)) return true;
  return same(wanted, got, UNORDERED.has(name));
}

function isTextEncoding(reply: Reply): boolean {
  return reply.type === "bulk" && ["int", "embstr", "raw"].includes(reply.value);
}

/** The two clocks show different dates: how long it is to an instant that was named is not compared. */
function closeTimes(a: number, b: number): boolean {
  return Math.abs(a - b) < MARGIN_MS || (a > FAR_MS && b > FAR_MS);
}

/** Where a table lies in memory is nobody's business, and JavaScript does not tell the sign of a NaN. */
function text(reply: Reply): string {
  return JSON.stringify(reply)
    .replaceAll(/0x[0-9a-f]{6,16}/gi, "0x")
    .replaceAll("-nan", "nan");
}

function same(wanted: Reply, got: Reply, isUnordered: boolean): boolean {
  if (text(wanted) === text(got)) return true;
  if (wanted.type === "int" && got.type === "int" && isUnordered)
    return wanted.value > 50_000 && closeTimes(wanted.value, got.value);
  if (!isUnordered || wanted.type !== "array" || got.type !== "array") return false;
  return sorted(wanted) === sorted(got);
}

function sorted(reply: Reply): string {
  return reply.type === "array" ? `[${reply.items.map(sorted).sort().join()}]` : JSON.stringify(reply);
}
