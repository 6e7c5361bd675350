import { describe, expect, it } from "vitest";
import { memberOf, moduleAt } from "./origins.ts";
import { subjectOf } from "./subject.ts";
import { ARGUMENTS, fieldFor, valueFor } from "./values.ts";

const IOREDIS = 'import R from "ioredis";';
const NODE_REDIS = 'import R from "redis";';
const ADVISORY = 'const SQL = "SELECT pg_advisory_lock(1)";';
const ETCD = 'import E from "etcd3";';
const forwarding = (command: string): string => `standIn((...args) => redis.${command}(...args))`;

interface Drafted {
  readonly value: string | undefined;
  readonly open: string[];
  readonly guesses: string[];
}

/**
 * Drafts the value that the module imports from "./app".
 *
 * @param code marks the name of that value with "@"
 * @param definition its expression in the imported file, if that file was read
 */
function draft(code: string, header = IOREDIS, definition?: string): Drafted {
  const name = /@(\w+)/.exec(code)?.[1] ?? "";
  const subject = subjectOf(header + code.replace("@", ""), {});
  const files = definition === undefined ? {} : { "./app": `export const ${name} = ${definition};` };
  const origin = memberOf(moduleAt(files, "", "./app"), name);
  const value = valueFor(subject, name, subject.uses.of(subject.uses.references(name)[0]), "./app", origin);
  return { value, open: [...subject.open], guesses: [...subject.guesses] };
}

describe("without its file", () => {
  it.each([
    ["logger", "logger appLogging log _debug captureException logError metrics trackEvent createLog", "(x)"],
    ["() => crypto.randomUUID()", "v4 uuid uuidv4 nanoid ulid generateId createLockToken randomHex", "()"],
    ["() => () => crypto.randomUUID()", "customAlphabet", "(x)"],
    ["async () => {}", "connect connectToRedis initRedis ensureConnection waitForReady", "()"],
    ["() => 100", "getDelay calculateRetryBackoffMs", "(x)"],
    ["sleep", "sleep delay waitMs", "(x)"],
    ["String", "getErrorMessage errStack serializeError", "(x)"],
    ['() => redis.status === "ready"', "isReady isRedisConnected", "()"],
    ["() => redis", "getRedis getRedisClient getRawConnection", "()"],
    ["() => true", "isEnabled", "()"],
    ["() => false", "isDisabled", "()"],
    ['() => "redis://localhost:6379"', "getRedisUrl", "()"],
    [undefined, "login catalog getLogs newIdea myNanoid reconnect connectAll getDelayed forgetDelay", "(x)"],
    [undefined, "asleep waitAll getErrorMessages setKey deleteKey keyOf getTtl", "(x)"],
  ])("a function is %s if it is named %s", (value, names, args) => {
    for (const name of names.split(" ")) expect(draft(`@${name}${args}`).value, name).toBe(value);
  });

  it.each<[string, unknown]>([
    ["@db.del(k); db.get(k)", "redis"],
    ['@db.defineCommand("unlock", o); db.unlock(k)', "redis"],
    ["new Redlock([@db])", "redis"],
    ["@redisClient.get(k); redisClient.status; redisClient.isOpen", "redis"],
    ["@client.lockTtl", "{ lockTtl: 10000 }"],
    ["@redlock.using(k, f); redlock.on(e)", "new Redlock([redis])"],
    ["@redlockClient.acquire(k)", "new Redlock([redis])"],
    ["@getRedis().then((c) => c)", "async () => redis"],
    ["@getRedis().catch(f)", "async () => redis"],
    ["@getConfig().ttlSeconds", "() => ({ ttlSeconds: 10 })"],
    ["@redisDel(k)", forwarding("del")],
    ["@lockKey(id)", '(...parts) => ["lockKey", ...parts].join(":")'],
    ["@cache.delete(k); cache.del(k)", `{ delete: ${forwarding("del")}, del: ${forwarding("del")} }`],
    ["@cache.del(k); cache.rebuild(k)", `{ del: ${forwarding("del")}, rebuild: unknown('cache.rebuild from ./app') }`],
    ["@cache.kvSet(k, v); cache.status", expect.stringContaining("get status() { return redis.status; }")],
    ["@cache.del(k); cache.buildKey(k)", expect.stringContaining('buildKey: (...parts) => ["buildKey"')],
    ["@cache.kvSet(k, v); cache.getClient()", expect.stringContaining("getClient: () => redis")],
    ["@cache.set(k, v); cache.set(k, v, 30)", "{ set: unknown('cache.set from ./app') }"],
    ["(@app.lock ?? other).ttl", "{ lock: { ttl: 10000 } }"],
    ["new @LockError()", "class LockError extends Error {}"],
    ["@AppException.busy()", "class AppException extends Error {static busy = (message) => new this(message);}"],
    ["new Redis(@redisConfig)", "{}"],
    ["new Redis(@redisOptions)", "{}"],
    ["new Redis(@REDIS_URL)", '"redis://localhost:6379"'],
    ["new Redis(@redisConfig); redisConfig.port", "{ port: 6379 }"],
    ["@LOCK_PREFIX.trim()", '"LOCK_PREFIX"'],
    ["@workerId", "`workerId-${me}`"],
    ["@KEYS.order; KEYS.title; KEYS.ttl", '{ order: "order", title: "title", ttl: 10000 }'],
    ["@PREFIX.order(id)", '{ order: (...parts) => ["order", ...parts].join(":") }'],
    ["@KEYS.jobs.ttl", "{ jobs: { ttl: 10000 } }"],
    ["@TTL_SECONDS.order", "{ order: 10 }"],
    ["@app.logger.info(x); app.redis.del(k)", "{ logger, redis }"],
    ["@app.ttl ?? 5; app.password; app.username; app.db", expect.stringMatching(/^\{( \w+: undefined,?){4} \}$/)],
    ['@app.host ?? "h"; app.client ?? c', '{ host: "localhost", client: redis }'],
    ["@app.other", "{ other: unknown('other from ./app') }"],
    ["if (@app.other);", "{ get other() { unknown('other from ./app')(); } }"],
    ['@app.get("TTL")', "{ get: unknown('get from ./app') }"],
    ["@config.ttl; config.read(x)", "{ ttl: 10000, read: unknown('read from ./app') }"],
  ])("the value in `%s` is %s", (code, value) => expect(draft(code).value).toEqual(value));

  it.each(["@mongoLogger", "new @LockTtl()", "@owner", "@jobId", "@redisConfig", "if (@connect());", "@getEnv()"])(
    "the value in `%s` is unknown",
    (code) => expect(draft(code).value).toBeUndefined(),
  );

  it.each([
    [NODE_REDIS, "@isConnected()", "() => redis.isReady"],
    ['import R from "@upstash/redis";', "@isConnected()", "() => true"],
    [ADVISORY, "@isRedisConnected()", "() => true"],
    [ADVISORY, "@db.connect(); db.query(q)", "pool"],
    [ADVISORY, "@getLockId(x)", "() => 42"],
    [ADVISORY, "@db.query(q); db.queryOne(q)", expect.stringContaining("queryOne: unknown(")],
    [ADVISORY, "@db", undefined],
    [ADVISORY, "@db.query(q); db.totalCount", "connection"],
    [NODE_REDIS, "@cache.kvSet(k, v); cache.status", expect.stringContaining("status: unknown(")],
    [ETCD, "@db.lease(5); db.get(k)", "etcd"],
    [ETCD, "@db.unlock(k)", "{ unlock: unknown('unlock from ./app') }"],
    [ETCD, "new Etcd3(@options)", '{ hosts: "localhost:2379" }'],
    [IOREDIS, "@db.lock(k); db.query(q)", expect.stringContaining("lock: unknown(")],
    ["", "@db.del(k)", undefined],
  ])("after `%s`, the value in `%s` is %s", (header, code, value) => expect(draft(code, header).value).toEqual(value));

  it.each([
    ['@env("TTL"); env("TTL")', '{ "TTL": 10000 }'],
    ['@requireEnvVar("TTL", 5)', "{}"],
    ['@getEnv("TTL") ?? 5', "{}"],
    ['@config.get("TTL", { infer: true })', '{ "TTL": 10000 }'],
    ['@settings.getOrThrow("REDIS_PORT", 1)', '{ "REDIS_PORT": 6379 }'],
    ['@env("NODE_ENV", "test")', '{ "NODE_ENV": "production" }'],
    ['@env("POD_NAME", "a"); env("OWNER"); env("JOB_ID")', '{ "POD_NAME": `POD_NAME-${me}` }'],
  ])("the settings in `%s` are %s", (code, settings) => {
    expect(draft(code).value).toContain(`(name, fallback) => (${settings})[name] ?? fallback`);
  });

  it.each([
    ['@env("OTHER")', "OTHER is unset."],
    ['@env("NODE_ENV")', 'NODE_ENV is "production".'],
    ["@connect()", "connect() only connects the client."],
    ["@uuid()", "uuid() returns a unique ID."],
    ["@getDelay()", "getDelay() returns 100 ms."],
    ["@isReady()", "isReady() tells whether the client is connected."],
    ["@wait(5)", "wait() takes milliseconds."],
    ["@lockKey(id)", "lockKey() builds a key from its arguments."],
    ["@redlock.lock(k)", "redlock is a Redlock with default options on one server."],
    ["new Redis(@opts)", "opts leaves the client's options at their defaults."],
  ])("the guess about `%s` is stated", (code, guess) => expect(draft(code).guesses).toEqual([guess]));
});

describe("with its file", () => {
  it.each([
    ["@TTL", "30 * 1000", "30000"],
    ["@getTtl()", "() => 7", "() => 7"],
    ["@KEYS.order", '{ order: "o", other }', '{ order: "o" }'],
    ["@app.ttl ?? 5", "{ ttl: 7 }", "{ ttl: 7 }"],
    ["@db", 'require("ioredis")()', "redis"],
    ["@db", 'require("etcd3").Etcd3()', "etcd"],
    ["@db", 'require("pg").Pool()', "pool"],
    ["@db", 'require("pg").Client()', "connection"],
    ["@db", 'require("redlock")([one])', "new Redlock([redis])"],
    ["@db.del(k)", '{ del: (k) => require("ioredis")().del(k) }', `{ del: ${forwarding("del")} }`],
  ])("the value in `%s`, defined as %s, is %s", (code, definition, value) => {
    expect(draft(code, IOREDIS, definition)).toMatchObject({ value, open: [] });
  });

  it.each([
    ["@uuid()", "() => other", "Does uuid return a unique ID?"],
    ["@sleep(5)", "(s) => setTimeout(s * 1000)", "Does sleep wait for a number of milliseconds?"],
    ["@lockKey(id)", "() => Date.now()", "Does lockKey give every client the same key?"],
    ["@KEYS.order", "{ order: Date.now() }", "Does order have the same value in every process?"],
    ['@env("TTL")', "(name) => other[name]", "Does env return the driver's settings?"],
    ["@TTL", "compute()", "Does TTL have the value 10000?"],
    ["@app.ttl ?? 5", "{ ttl: compute() }", "Does ttl have the value undefined?"],
    ["new Redis(@opts)", "{ keyPrefix }", "Your project gives opts the option keyPrefix"],
    ["@redisDel(k)", "(k) => other(k)", "Does redisDel() behave like its stand-in"],
    ["@db.del(k)", "new (class { del(k) {} })()", "Does db.del() behave like its stand-in"],
    ["@db.del(k)", "new (class extends Redis {})()", "Does db come straight from ioredis?"],
    ["@db.del(k)", "make()", "Does db come straight from ioredis?"],
  ])("the value in `%s`, defined as %s, gets a question", (code, definition, question) => {
    expect(draft(code, IOREDIS, definition).open).toEqual([expect.stringContaining(question)]);
  });

  it("only an argument is held against the class of its type", () => {
    const source = `${IOREDIS} import type { Cache } from "./app"; (cache: Cache) => cache.del(k);`;
    const subject = subjectOf(source, { imported: { "./app": "export class Cache { del(k) {} }" } });
    const use = subject.uses.of(subject.uses.references("cache")[0]);
    expect(fieldFor(subject, "a", { name: "cache", use, where: "./other", origin: undefined })).toBe("a: redis");
    expect(valueFor(subject, "cache", use, ARGUMENTS)).toBe(`{ del: ${forwarding("del")} }`);
  });
});
