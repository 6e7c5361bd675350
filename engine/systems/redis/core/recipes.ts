/**
 * Scripts and helpers for Redis lock recipes, including Redlock's arithmetic.
 *
 * The scripts come from Redis's page on distributed locks, with the token as the value. The timestamp lock follows the
 * old SETNX page. Times are in milliseconds.
 */
import { rulesOf } from "./releases.ts";

/** KEYS[1] lock, ARGV[1] token. Returns 1 if the token matched and the lock was deleted, and otherwise 0. */
export const RELEASE_SCRIPT =
  "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end";

/** KEYS[1] lock, ARGV[1] token, ARGV[2] TTL in ms. Returns 1 if the token matched and the TTL was reset. */
export const RENEW_SCRIPT =
  "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('pexpire',KEYS[1],ARGV[2]) else return 0 end";

/**
 * KEYS[1] lock, KEYS[2] counter, ARGV[1] token, ARGV[2] TTL in ms. Returns the fencing token, or nil if the lock is
 * held. A failover that loses the write also loses the increment, so the same fencing token is issued twice.
 */
export const ACQUIRE_FENCED_SCRIPT =
  "if redis.call('set',KEYS[1],ARGV[1],'NX','PX',ARGV[2]) then return redis.call('incr',KEYS[2]) else return false end";

/**
 * Acquires a reentrant lock. KEYS[1] lock (a hash from owner to hold count), ARGV[1] TTL in ms, ARGV[2] owner. Returns
 * nil if the lock was acquired or re-entered, and otherwise its remaining TTL in ms.
 */
export const ACQUIRE_REENTRANT_SCRIPT =
  "if redis.call('exists',KEYS[1]) == 0 or redis.call('hexists',KEYS[1],ARGV[2]) == 1 then redis.call('hincrby',KEYS[1],ARGV[2],1) redis.call('pexpire',KEYS[1],ARGV[1]) return nil end return redis.call('pttl',KEYS[1])";

/** SET key token NX PX ms. */
export function acquireCommand(key: string, token: string, ms: number): readonly string[] {
  return ["SET", key, token, "NX", "PX", String(ms)];
}
/**
 * Builds the release command: DELEX if the Redis release has it, else the script. The reply is 1, or 0 for a non-owner.
 */
export function releaseCommand(key: string, token: string, release: string): readonly string[] {
  return rulesOf(release).valueConditions ? ["DELEX", key, "IFEQ", token] : ["EVAL", RELEASE_SCRIPT, "1", key, token];
}
/** Builds the renewal command. Pass its reply to `wasRenewed`. */
export function renewCommand(key: string, token: string, ms: number, release: string): readonly string[] {
  return rulesOf(release).valueConditions
    ? ["SET", key, token, "IFEQ", token, "PX", String(ms)]
    : ["EVAL", RENEW_SCRIPT, "1", key, token, String(ms)];
}
/** Whether a renewal succeeded. SET replies OK or nil, and the script replies 1 or 0. */
export function wasRenewed(answer: string | number | null): boolean {
  return answer === "OK" || answer === 1;
}
export function acquireFencedCommand(key: string, counter: string, token: string, ms: number): readonly string[] {
  return ["EVAL", ACQUIRE_FENCED_SCRIPT, "2", key, counter, token, String(ms)];
}

/** The number of servers that must grant the lock: a majority. */
export function quorum(servers: number): number {
  return Math.floor(servers / 2) + 1;
}

/** The clock drift allowance for a TTL: 1 %, plus 2 ms for the precision of expiry. */
export function drift(ms: number): number {
  return Math.round(ms * 0.01) + 2;
}

/** Redlock's validity time, counted from the end of the acquisition. The lock is unusable unless it is positive. */
export function validity(ms: number, elapsedMs: number): number {
  return ms - elapsedMs - drift(ms);
}

export type RedlockVerdict =
  | { readonly type: "acquired"; readonly validMs: number }
  /** The client must release the lock on all servers and retry after a random delay. */
  | {
      readonly type: "failed";
      readonly why: "no-quorum" | "no-time-left";
      readonly granted: number;
      readonly needed: number;
    };

export function judgeRedlock(servers: number, granted: number, ms: number, elapsedMs: number): RedlockVerdict {
  const needed = quorum(servers);
  const validMs = validity(ms, elapsedMs);
  if (granted < needed) return { type: "failed", why: "no-quorum", granted, needed };
  if (validMs <= 0) return { type: "failed", why: "no-time-left", granted, needed };
  return { type: "acquired", validMs };
}

/** Whether a timestamp lock has expired, judged by the client's own clock. */
export function isTimestampExpired(value: string, nowMs: number): boolean {
  return Number(value) < nowMs;
}
/** A client wins an expired timestamp lock if GETSET returns the same value as its earlier GET. */
export function wonTakeover(shown: string, getsetGave: string | null): boolean {
  return shown === getsetGave;
}
