/**
 * Generates random programs in which two clients contend for one Redis lock. Published recipes to acquire, renew and
 * release it, both correct and flawed, are interleaved with pauses.
 */
import type { Chooser, RedisStep } from "./step.ts";

type Conn = "A" | "B";
type Make = (g: Chooser, token: string) => readonly (readonly string[])[];

const STEPS = 60;
/** In milliseconds. With these values, a key always expires 100 ms away from the end of any pause. */
const PAUSES = [200, 400, 800];
const TTLS = ["300", "700", "100000"];

const DELETE_OWN = "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end";
const RENEW_OWN =
  "if redis.call('get',KEYS[1]) == ARGV[1] then return redis.call('pexpire',KEYS[1],ARGV[2]) else return 0 end";
const TAKE_WITH_FENCE =
  "if redis.call('set',KEYS[1],ARGV[1],'NX','PX',ARGV[2]) then return redis.call('incr',KEYS[2]) end return false";
const ENTER =
  "if redis.call('exists',KEYS[1]) == 0 or redis.call('hexists',KEYS[1],ARGV[1]) == 1 then redis.call('hincrby',KEYS[1],ARGV[1],1) redis.call('pexpire',KEYS[1],ARGV[2]) return nil end return redis.call('hgetall',KEYS[1])";
const LEAVE =
  "if redis.call('hexists',KEYS[1],ARGV[1]) == 0 then return nil end if redis.call('hincrby',KEYS[1],ARGV[1],-1) > 0 then redis.call('pexpire',KEYS[1],ARGV[2]) return 0 end redis.call('del',KEYS[1]) redis.call('publish',KEYS[2],ARGV[1]) return 1";

const ttl = (g: Chooser): string => g.pick(TTLS);

const RECIPES: readonly Make[] = [
  (g, token) => [["SET", "lock", token, "NX", "PX", ttl(g), ...g.maybe("GET")]],
  (g, token) => [["SET", "lock", token, "PX", ttl(g), ...g.maybe(g.pick(["XX", "NX", "GET"]))]],
  (g, token) => [["SET", "lock", token, ...g.maybe("KEEPTTL")]],
  (g, token) => [
    ["SETNX", "lock", token],
    ["PEXPIRE", "lock", ttl(g), ...g.maybe(g.pick(["NX", "XX", "GT", "LT"]))],
  ],
  (_, token) => [
    ["SETNX", "lock", token],
    ["GET", "lock"],
    ["GETSET", "lock", token],
    ["TTL", "lock"],
  ],
  (_, token) => [
    ["GET", "lock"],
    ["EVAL", DELETE_OWN, "1", "lock", token],
    ["PUBLISH", "lock:released", token],
  ],
  () => [["DEL", "lock"]],
  (_, token) => [["DELEX", "lock", "IFEQ", token]],
  (g, token) => [
    ["SET", "lock", token, "IFEQ", token, "PX", ttl(g)],
    ["WAITAOF", "0", "0", "50"],
  ],
  (g, token) => [
    ["EVAL", RENEW_OWN, "1", "lock", token, ttl(g)],
    ["EXISTS", "lock", "fence"],
  ],
  (g, token) => [["EVAL", TAKE_WITH_FENCE, "2", "lock", "fence", token, ttl(g)]],
  (_, token) => [["WATCH", "lock"], ["GET", "lock"], ["MULTI"], ["DEL", "lock"], ["SET", "last", token], ["EXEC"]],
  (g, token) => [
    ["WATCH", "lock", ...g.maybe("owners")],
    ["MULTI"],
    ["SET", "lock", token, "PX", ttl(g)],
    ["PTTL", "lock"],
    [g.pick(["EXEC", "EXEC", "DISCARD"])],
  ],
  (g, token) => [["EVAL", ENTER, "1", "owners", token, ttl(g)]],
  (g, token) => [["EVAL", LEAVE, "2", "owners", "lock:released", token, ttl(g)]],
  (_, token) => [
    ["BLPOP", "free", "0.02"],
    ["RPUSH", "free", token],
    ["LLEN", "free"],
  ],
  (g, token) => [
    ["ZADD", "waiting", g.pick(["NX", "XX", "GT"]), g.pick(["1", "2", "3"]), token],
    ["ZRANK", "waiting", token],
    ["ZREMRANGEBYSCORE", "waiting", "-inf", "1"],
  ],
  () => [["PERSIST", "lock"], ["TYPE", "lock"], ["DBSIZE"]],
  (g) => [
    ["EXPIRE", "lock", g.pick(["1", "0", "-1", "100"])],
    ["TTL", "lock"],
  ],
  () => [
    ["RENAME", "lock", "last"],
    ["PTTL", "last"],
  ],
  () => [["GETDEL", "lock"]],
  (g) => [
    ["GETEX", "lock", ...g.maybe("PERSIST")],
    ["STRLEN", "lock"],
  ],
];

export function lockProgram(g: Chooser): RedisStep[] {
  const todo: Record<Conn, (readonly string[])[]> = { A: [], B: [] };
  return Array.from({ length: STEPS }, (): RedisStep => {
    if (g.pick([0, 1, 2, 3, 4, 5, 6, 7]) === 0) return { op: "sleep", ms: g.pick(PAUSES) };
    const conn = g.pick<Conn>(["A", "B"]);
    if (todo[conn].length === 0) todo[conn] = [...g.pick(RECIPES)(g, `token-${conn}`)];
    return { op: "cmd", conn, args: todo[conn].shift() ?? [] };
  });
}
