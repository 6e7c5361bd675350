/**
 * Blocking pops: BLPOP, BRPOP, BLMOVE, BRPOPLPUSH, BZPOPMIN and BZPOPMAX. This file parses their timeouts and pops;
 * `executor.ts` does the waiting.
 */
import { lower } from "./bytes.ts";
import { endOf, moveOne, popOne } from "./commands/lists.ts";
import { popOneOf } from "./commands/sorted-sets.ts";
import type { Keyspace } from "./keyspace.ts";
import { formatDouble, toDouble } from "./numbers.ts";
import type { RedisRules } from "./releases.ts";
import { bulk, bulks, RedisCommandError, type RedisReply } from "./reply.ts";
import type { BlockedPop, RedisSession } from "./session.ts";

/** Parses the timeout, in seconds. 0 means no timeout. */
export function blockingTimeout(args: readonly string[], rules: RedisRules): number {
  const seconds = toDouble(args.at(-1) ?? "");
  if (seconds === null) throw new RedisCommandError("ERR timeout is not a float or out of range");
  if (rules.overflowsRefused && seconds * 1_000 >= 2 ** 63) throw new RedisCommandError("ERR timeout is out of range");
  // A timeout that overflows 64 bits of milliseconds becomes negative in Redis.
  if (seconds < 0 || seconds * 1_000 >= 2 ** 63) throw new RedisCommandError("ERR timeout is negative");
  return seconds;
}

/** The keys that a pop waits for, and the type of value that wakes it. */
export function awaitedBy(args: readonly string[]): {
  readonly keys: readonly string[];
  readonly type: "list" | "zset";
} {
  const name = lower(args[0] ?? "");
  const isMove = name === "blmove" || name === "brpoplpush";
  return { keys: args.slice(1, isMove ? 2 : -1), type: name.startsWith("bz") ? "zset" : "list" };
}

/** The same pop, with `key` as its only source. */
export function popOnly(key: string, args: readonly string[]): readonly string[] {
  return [args[0] ?? "", key, ...args.slice(1 + awaitedBy(args).keys.length)];
}

/** The clients that are blocked in a pop, longest waiting first. */
export function blockedPops(sessions: Iterable<RedisSession>): (readonly [RedisSession, BlockedPop])[] {
  return [...sessions]
    .flatMap((session) => (session.blocked?.type === "list" ? [[session, session.blocked] as const] : []))
    .sort(([, a], [, b]) => a.place - b.place);
}

export interface PopResult {
  readonly reply: RedisReply;
  /** The equivalent non-blocking command, which is propagated to replicas. */
  readonly done: readonly string[];
}

/**
 * Tries the pop without blocking. Returns null if there is nothing to pop.
 *
 * @throws RedisCommandError if a key has the wrong type
 */
export function popFrom(keys: Keyspace, args: readonly string[]): PopResult | null {
  const name = lower(args[0] ?? "");
  const [, first = "", second = "", third = "", fourth = ""] = args;
  if (name === "blmove" || name === "brpoplpush") {
    const [take, put] = name === "blmove" ? [endOf(third), endOf(fourth)] : (["right", "left"] as const);
    const moved = moveOne(keys, first, second, take, put);
    return moved === null
      ? null
      : { reply: bulk(moved), done: ["LMOVE", first, second, take.toUpperCase(), put.toUpperCase()] };
  }
  if (name === "bzpopmin" || name === "bzpopmax") {
    for (const key of args.slice(1, -1)) {
      const row = popOneOf({ keys }, key, name === "bzpopmax");
      if (row !== null)
        return {
          reply: bulks([key, row[0], formatDouble(row[1], keys.rules)]),
          done: [name.slice(1).toUpperCase(), key],
        };
    }
    return null;
  }
  for (const key of args.slice(1, -1)) {
    const value = popOne(keys, key, name === "blpop" ? "left" : "right");
    if (value !== null) return { reply: bulks([key, value]), done: [name === "blpop" ? "LPOP" : "RPOP", key] };
  }
  return null;
}
