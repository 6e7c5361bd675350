/**
 * The Lua scripts of Redisson's locks. Keys, arguments and effects match Redisson's; the Lua itself is our own. The
 * lock is a hash with one field, "client:thread", whose value is the hold count. Times are in milliseconds.
 */
import { ACQUIRE_REENTRANT_SCRIPT } from "../../../systems/redis/core/recipes.ts";

export interface ScriptArgs {
  readonly lock: string;
  readonly owner: string;
  readonly lease: number;
  /** How long the fair lock keeps a waiter queued after its turn should have come. */
  readonly patience: number;
  /** On the client's wall clock. */
  readonly now: number;
  /** The key that caches an unlock's result, so that a resent unlock decrements only once. */
  readonly latch: string;
}

type Command = (scriptArgs: ScriptArgs) => readonly string[];

export interface LockScripts {
  /** Returns nil on success, or else the time to wait. */
  readonly acquire: Command;
  /** Returns 1 if the lock is now free, 0 if it is still held, and nil if the caller is not the owner. */
  readonly release: Command;
  readonly channel: (scriptArgs: ScriptArgs) => string;
}

/** Redisson derives this from its timeouts and retries. */
const LATCH_MS = 18_000;
const UNLOCKED = 0;

/** The name of a related key, with a hash tag that puts it in the lock's cluster slot. */
export const relatedKey = (prefix: string, lock: string): string =>
  `redisson_${prefix}:${lock.includes("{") ? lock : `{${lock}}`}`;
export const queueOf = (lock: string): string => relatedKey("lock_queue", lock);
export const tokenKeyOf = (lock: string): string => relatedKey("lock_token", lock);
const channelOf = (lock: string): string => relatedKey("lock__channel", lock);
const waitersOf = (lock: string): readonly string[] => [queueOf(lock), relatedKey("lock_timeout", lock)];

function evalCommand(
  script: string,
  keys: readonly string[],
  ...args: readonly (string | number)[]
): readonly string[] {
  return ["EVAL", script, String(keys.length), ...keys, ...args.map(String)];
}

const RENEW = `if redis.call('hexists', KEYS[1], ARGV[2]) == 0 then return {0} end
return {redis.call('pexpire', KEYS[1], ARGV[1])}`;

export const renew: Command = ({ lock, lease, owner }) => evalCommand(RENEW, [lock], lease, owner);

const COUNT_DOWN = `local function countDown()
  if redis.call('hexists', KEYS[1], ARGV[3]) == 0 then return nil end
  if redis.call('hincrby', KEYS[1], ARGV[3], -1) <= 0 then return redis.call('del', KEYS[1]) end
  redis.call('pexpire', KEYS[1], ARGV[2])
  return 0
end
local known = redis.call('get', KEYS[#KEYS])
if known then return tonumber(known) end`;

const LATCH = `if free then redis.call('set', KEYS[#KEYS], free, 'px', ARGV[#ARGV]) end
return free`;

const RELEASE = `${COUNT_DOWN}
local free = countDown()
if free == 1 then redis.call(ARGV[4], KEYS[2], ARGV[1]) end
${LATCH}`;

export const PLAIN: LockScripts = {
  acquire: ({ lock, lease, owner }) => evalCommand(ACQUIRE_REENTRANT_SCRIPT, [lock], lease, owner),
  release: ({ lock, latch, lease, owner }) =>
    evalCommand(RELEASE, [lock, channelOf(lock), latch], UNLOCKED, lease, owner, "PUBLISH", LATCH_MS),
  channel: ({ lock }) => channelOf(lock),
};

const ACQUIRE_FENCED = `local left = (function() ${ACQUIRE_REENTRANT_SCRIPT} end)()
if left then return {left, -1} end
return {-1, redis.call('incr', KEYS[2])}`;

/** Here `acquire` returns the time to wait and the fencing token, one of which is -1. */
export const FENCED: LockScripts = {
  ...PLAIN,
  acquire: ({ lock, lease, owner }) => evalCommand(ACQUIRE_FENCED, [lock, tokenKeyOf(lock)], lease, owner),
};

/** A list holds the waiters' order, and a sorted set holds the time at which each is presumed dead. */
const FIND_FIRST = `local queue, ends, now = KEYS[2], KEYS[3], tonumber(ARGV[4])
local function endOf(waiter) return waiter and tonumber(redis.call('zscore', ends, waiter)) end
local function dropFirst() redis.call('zrem', ends, redis.call('lpop', queue)) end
local first = redis.call('lindex', queue, 0)
while endOf(first) and endOf(first) <= now do
  dropFirst()
  first = redis.call('lindex', queue, 0)
end`;

const ACQUIRE_FAIR = `${FIND_FIRST}
local me, patience = ARGV[2], tonumber(ARGV[3])
local myTurn = redis.call('exists', KEYS[1]) == 0 and (first or me) == me
if myTurn then
  if first then dropFirst() end
  for _, waiter in ipairs(redis.call('zrange', ends, 0, -1)) do redis.call('zincrby', ends, -patience, waiter) end
end
if myTurn or redis.call('hexists', KEYS[1], me) == 1 then
  redis.call('hincrby', KEYS[1], me, 1)
  redis.call('pexpire', KEYS[1], ARGV[1])
  return nil
end
local left = redis.call('pttl', KEYS[1])
if endOf(me) then return math.max(left, 0) end
local before = endOf(redis.call('lindex', queue, -1))
if before then left = before - now end
redis.call('zadd', ends, now + left + patience, me)
redis.call('rpush', queue, me)
return left`;

const RELEASE_FAIR = `${COUNT_DOWN}
${FIND_FIRST}
local free = redis.call('exists', KEYS[1]) == 0 and 1 or countDown()
if free == 1 and first then redis.call(ARGV[5], KEYS[4] .. ':' .. first, ARGV[1]) end
${LATCH}`;

const LEAVE_QUEUE = `local behind = false
for _, waiter in ipairs(redis.call('lrange', KEYS[1], 0, -1)) do
  if behind then redis.call('zincrby', KEYS[2], -tonumber(ARGV[2]), waiter) end
  behind = behind or waiter == ARGV[1]
end
redis.call('lrem', KEYS[1], 0, ARGV[1])
redis.call('zrem', KEYS[2], ARGV[1])`;

/** Each waiter has a channel of its own, so only the first is woken. */
export const FAIR: LockScripts = {
  acquire: ({ lock, lease, owner, patience, now }) =>
    evalCommand(ACQUIRE_FAIR, [lock, ...waitersOf(lock)], lease, owner, patience, now),
  release: ({ lock, latch, lease, owner, now }) =>
    evalCommand(
      RELEASE_FAIR,
      [lock, ...waitersOf(lock), channelOf(lock), latch],
      UNLOCKED,
      lease,
      owner,
      now,
      "PUBLISH",
      LATCH_MS,
    ),
  channel: ({ lock, owner }) => `${channelOf(lock)}:${owner}`,
};

export const leaveQueue: Command = ({ lock, owner, patience }) =>
  evalCommand(LEAVE_QUEUE, waitersOf(lock), owner, patience);

/** What a script does, in one word. */
export function purposeOf(script: string): "lock" | "renew" | "unlock" | "leave" {
  if (script === RENEW) return "renew";
  if (script === LEAVE_QUEUE) return "leave";
  return script === RELEASE || script === RELEASE_FAIR ? "unlock" : "lock";
}
