import { describe, expect, it } from "vitest";
import { subjectOf } from "./subject.ts";
import { isWrapperCommand, wrapperFor } from "./wrappers.ts";

interface Drafted {
  readonly text: string | undefined;
  readonly open: string[];
  readonly guesses: string[];
}

/** Drafts the first function or method that the code calls. */
function draft(code: string, library = "ioredis"): Drafted {
  const [, owner, name = ""] = /(?:(\w+)\.)?(\w+)\(/.exec(code) ?? [];
  const subject = subjectOf(`import lib from "${library}"; ${code}`, {});
  const use = subject.uses.of(subject.uses.references(owner ?? name)[0]);
  const text = wrapperFor(subject, name, owner ? use.part(name) : use, owner);
  return { text, open: [...subject.open], guesses: [...subject.guesses] };
}

const setter = (options: string, parameters = "value, ttl", outcome = ".then(Boolean)"): string =>
  `standIn((key, ${parameters}) => redis.set(key, value, ${options})${outcome})`;
const EX_NX = '"EX", ttl, "NX"';
const PX_NX = '"PX", ttl, "NX"';

it.each([
  "set setWithTtl setWithExpiry setValue kvSet redis_set setKeyAsync cacheSet",
  "setNx setExNx setIfAbsent setIfNotExist setIfNotPresent setIfNotExistsWithTtl setNxWithExpiry",
  "eval runScript executeLua execLuaScript",
  "compareAndDel compareAndDelete delIfEqual deleteIfEquals delIfMatch deleteIfValueMatches deleteIfOwner",
])("recognizes the commands %s only as whole names", (names) => {
  for (const name of names.split(" ")) expect([name, `un${name}`, `${name}2`].filter(isWrapperCommand)).toEqual([name]);
});

describe("a stand-in", () => {
  it.each([
    ["setNx(k, v, 30)", setter(EX_NX), "SET NX EX"],
    ["setNx(k, v, 5000)", setter(PX_NX), "SET NX PX"],
    ["setNxPx(k, v, 30)", setter(PX_NX), "SET NX PX"],
    ["setExNx(k, v, 5000)", setter(EX_NX), "SET NX EX"],
    ["setNxEx(k, v, 5000)", setter(EX_NX), "SET NX EX"],
    ["setIfNotExistsMs(k, v, 30)", setter(PX_NX), "SET NX PX"],
    ["setNx(k, ttlMs, v)", setter(PX_NX, "ttl, value"), "SET NX PX"],
    ["setNx(k, expiresAt, ttl)", setter(EX_NX), "SET NX EX"],
    ['setNx(k, v, 30) === "OK"', setter(EX_NX, "value, ttl", ""), "SET NX EX"],
    ["setNx(k, v, 30) !== null", setter(EX_NX, "value, ttl", ""), "SET NX EX"],
    ["setNx(k, v, 30) === 1", setter(EX_NX, "value, ttl", ".then(Boolean).then(Number)"), "SET NX EX"],
    ["setNx(k, v, 30) > 0", setter(EX_NX, "value, ttl", ".then(Boolean).then(Number)"), "SET NX EX"],
    ["set(k, v, 30)", setter('"EX", ttl'), "SET EX"],
    ["cacheService.set(k, v, 30)", setter('"EX", ttl'), "SET EX"],
    ["cache.set(k, v, 30); let cache: RedisAdapter;", setter('"EX", ttl'), "SET EX"],
    ["!cache.setIfAbsent(k, v, 30)", setter(EX_NX), "SET NX EX"],
    ["set(k, v, { nx: true, ttl: 5000 })", setter(PX_NX, "value, { ttl: ttl }"), "SET NX PX"],
    ["set(k, v, { expiresMs: 30, ifNotExists: true })", setter(PX_NX, "value, { expiresMs: ttl }"), "SET NX PX"],
  ])("for `%s` is %s", (code, text, command) => {
    const guess = `${code.replace(/^!|\(.*/g, "")}() sends a single ${command}, and passes errors on.`;
    expect(draft(code)).toEqual({ text, open: [], guesses: [guess] });
  });

  it.each([
    ["redis", "setNx(k, v, 30)", "redis.set(key, String(value), { EX: ttl, NX: true })"],
    ["@upstash/redis", "setNx(k, v, 5000)", "redis.set(key, String(value), { px: ttl, nx: true })"],
    [
      "ioredis",
      "runLua(s, [k], [v])",
      "(script, keys, args = []) => redis.eval(script, keys.length, ...keys, ...[args]",
    ],
    ["redis", "runLua(s, [k])", "redis.eval(script, { keys: keys, arguments: [args].flat().map(String) })"],
    ["@upstash/redis", "runLua(s, [k], v)", "redis.eval(script, keys, [args].flat())"],
    ["ioredis", "setIfAbsent(k, v)", 'redis.set(key, value, "NX")'],
    ["redis", "cache.setNX(k, v)", "(...args) => redis.setNX(...args)"],
    ["ioredis", "delIfEquals(k, v)", 'end return 0", [key].length, ...[key], ...[value]).then(Boolean)'],
  ])("on %s for `%s` has %s", (library, code, text) => expect(draft(code, library).text).toContain(text));

  it.each([
    ["cache.delete(k)", "del(...args)"],
    ["remove(k) === true", "del(...args).then(Boolean)"],
    ["redisDel(k) === false", "del(...args).then(Boolean)"],
    ["getValue(k).trim()", "get(...args)"],
    ['cache.set(k, v, "NX")', "set(...args)"],
    ['cacheService.delete(k); other(k, "NX")', "del(...args)"],
    ["cache.expire(k, 5).done", "expire(...args)"],
  ])("for `%s` forwards to %s", (code, call) => {
    expect(draft(code)).toEqual({
      text: `standIn((...args) => redis.${call})`,
      open: [],
      guesses: [expect.stringContaining(`is the client's ${call.split("(")[0]}().`)],
    });
  });

  it.each([
    ["withRedis((c) => c)", "async (use) => use(redis)", "passes errors on"],
    ['useClient("lock", (c) => c)', "async (label, use) => use(redis)", "passes errors on"],
    [
      "safeRedisClient((c) => c, null)",
      "(use, fallback) => Promise.resolve(use(redis)).catch(",
      "returns its fallback",
    ],
    ["withRedis((c) => c, undefined)", "(use, fallback) =>", "returns its fallback"],
  ])("for `%s` lends the client", (code, text, guess) => {
    expect(draft(code)).toEqual({
      text: expect.stringContaining(text),
      open: [],
      guesses: [expect.stringContaining(guess)],
    });
  });

  it.each([
    "del()",
    "frobnicate(k, [v])",
    "get(k).owner",
    "get(k).owner; get(k).trim()",
    "setWithTtl(k, v)",
    "setNx(k, ttl)",
    "setNx(k, v, 30, other)",
    "setNx(k, v); setNx(k, v, 30)",
    "setNx(k, value, 30); const value = { id };",
    "setNx(k, ...rest)",
    'setNx(k, v, 30); setNx(k, v, "EX")',
    "set(k, v, true)",
    "set(k, v, { ttl, nx: false })",
    "set(k, v, { ttl, nxt: true })",
    "set(k, v, { keepttl, nx: true })",
    "set(k, v, { ttl, nx: true, get: true })",
    "set(k, { id }, { ttl, nx: true })",
    "set(k, v, { ttl, nx: true }); set(k, v, { ttl })",
    "cache.set(k, v, { ttl, nx: true })",
    "runLua(s, k, v)",
    "runLua(s, [k], [v], other)",
    "runLua(s)",
    "delIfEquals(k, v, other)",
    "withRedis(use)",
    "withRedis(a, b, (c) => c)",
    "withRedisLock((c) => c)",
  ])("is not guessed for `%s`", (code) => expect(draft(code).text).toBeUndefined());

  it("is not guessed in a module without Redis", () => expect(draft("del(k)", "pg").text).toBeUndefined());
});

it.each([
  ["setIfAbsent(k, v)", "Does setIfAbsent() set no TTL of its own?"],
  ["cache.set(k, v)", "Does cache.set() set no TTL of its own?"],
  ["cache.setnx(k, v)", "Does cache.setnx() set no TTL of its own?"],
  ["setNx(k, v, 500)", "Does setNx() take its TTL in seconds?"],
  ["!set(k, v, 30)", "Does set() overwrite an existing key?"],
  ["cache.set(k, v, 30)", "Is cache.set() your own wrapper? The method of node-redis ignores a TTL"],
  ["cache.setNX(k, v, 30)", "Is cache.setNX() your own wrapper? The method of node-redis ignores a TTL"],
  ['cache.delete(k); other(k, "NX")', "Is cache.delete() your own wrapper? The client itself does not accept"],
  ["cache.eval(s, [k]); other({ NX: true })", "Is cache.eval() your own wrapper? The client itself does not accept"],
  ["deleteIfEquals(k, v)", "Does deleteIfEquals() compare and delete in one Lua script?"],
  ["withRedis((c) => c, true); withRedis((c) => c, false)", "Does withRedis() use its last argument as a fallback"],
  ["withRedis((c) => c, other)", "Does withRedis() use its last argument as a fallback"],
])("asks about `%s`", (code, question) => expect(draft(code).open).toEqual([expect.stringContaining(question)]));
