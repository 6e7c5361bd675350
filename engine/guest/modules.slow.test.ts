/** A pasted module runs unchanged, and a guess in its driver never decides the verdict. */
import { expect, it } from "vitest";
import { pastedModule, sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { confirmed, joinSource } from "../labs/own/driver.ts";
import type { Untested } from "../labs/own/source.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { librariesIn } from "../systems/all/libraries.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { probedResultsOf, resultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

const SET = 'await redis.set(key, "1", "EX", 10, "NX")';
const refusalOf = (text: string) => ownLab(ALL_SYSTEMS, text) as Untested;
const moduleOf = (body: string, parameters = "key"): string => `import { redis, audit, isOn, TTL } from "./app";
export async function acquire(${parameters}) {\n${body}\n}
export const release = (key) => redis.del(key);`;
const serviceOf = (acquire: string, release = "this.store.delete(key)"): string => `export class Locks {
  constructor(private store: RedisService) {}
  async acquire(key, owner, ttl) { ${acquire} }
  release(key, owner) { return ${release}; } }`;
const EXCLUSIVE = "return this.store.setNX(key, owner, ttl);";
const PLAIN = moduleOf(`return ${SET};`);

it.each([
  ["class", "never-expires 9"],
  ["commonjs", "deletes-other 12"],
  ["handle", "no-grant 14"],
  ["nest", "deletes-other 20"],
  ["node-redis", /^$/],
  ["upstash", "deletes-other 11"],
])("diagnoses the module %s at its own lines", (name, expected) => {
  const { mistakes } = diagnosisOf(probedResultsOf(searchOf(labOfText(pastedModule(name)))));
  expect(mistakes.map(({ kind, line }) => `${kind} ${line}`).join()).toMatch(expected);
});

it.each(
  Object.entries({
    "a flag in an object": moduleOf(`return { mine: (${SET}) === "OK" };`),
    "a status": moduleOf(`return { status: (${SET}) ? "held" : "busy" };`),
    "a tuple": moduleOf(`return [${SET}, key];`),
    "a re-entrant lock": moduleOf(
      'return (await redis.get(key)) === callerName || redis.set(key, callerName, "EX", 10, "NX");',
      "key, callerName",
    ),
    "a hashed key": `import { createHash } from "crypto"; import { redis } from "./app";
      export async function withLock(seat, requestId, fn) {
        const key = createHash("md5").update(seat).digest("hex");
        await redis.set(key, requestId, "EX", 10, "NX");
        if ((await redis.get(key)) === requestId) await fn().finally(() => redis.del(key)); }`,
    "a TTL in milliseconds": moduleOf('return redis.set(key, "EX", "PX", TTL, "NX");'),
    "a TTL in seconds": moduleOf('return redis.set(key, "PX", "EX", TTL, "NX");'),
    "an excerpt without imports or exports": PLAIN.replaceAll(/export |import.*/g, ""),
    "a fence and zero-width spaces": `\`\`\`js\n${PLAIN.replace("async ", "async \u200b")}\n\`\`\`\n`,
    "a Redlock instance":
      'import Redlock from "redlock"; import redis from "./redis"; export default new Redlock([redis]);',
    "redlock 4 in CommonJS": `const Redis = require("ioredis"); const Redlock = require("redlock");
    const redlock = new Redlock([new Redis()]); exports.lock = (name, ttl) => redlock.lock(name, ttl);`,
    "a wrapper that replies with a number": serviceOf("return (await this.store.setNx(key, owner, 10000)) === 1;"),
    "a wrapper that replies OK": serviceOf('return (await this.store.setIfAbsent(key, owner, 10)) === "OK";'),
    "a wrapper's functions": `import { redisSetNx, withRedis } from "./app";
      export const lock = (key, { ttlMs } = {}) => redisSetNx(key, "1", ttlMs);
      export const unlock = (key) => withRedis((one) => one.del(key), null);`,
    "a wrapper with options": serviceOf("return this.store.set(key, owner, { ttl, nx: true });"),
    "imported options and a routine that is passed on": `import { Etcd3 } from "etcd3"; import { options } from "./app";
      export const withLock = (name, job) => new Etcd3({ ...options }).lock(name).ttl(10).do(job);`,
    "a test of the connection": moduleOf(`return redis.status === "ready" && ${SET};`),
    "a lazy Redlock instance": `import Redlock from "redlock"; import { stores } from "./app";
      let made; export function shared() { made ??= new Redlock([stores.main]); return made; }`,
    etcd: 'import { etcd } from "./etcd"; export const withLock = (name, fn) => etcd.lock(name).ttl(10).do(fn);',
    "injected settings": `import { nanoid } from "nanoid"; export class Locks {
    constructor(private store: RedisService, private config: ConfigService) {}
    async lock({ room, day }) {
      const handle = { key: room + day, id: nanoid() };
      return (await this.store.getClient().set(handle.key, handle.id, { NX: true, EX: this.config.get("lock.ttl") })) && handle;
    }
    unlock(handle) { return this.store.getClient().del(handle.key); } }`,
  }),
)("drives %s", (_, module) => {
  expect(labOfText(module)).toMatchObject({ source: { holder: "key" }, params: { ttl: 10_000_000 } });
});

it.each([
  ["deletes-other 4", "this.store.delete(key)"],
  [
    "",
    `this.store.eval("return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])", [key], [owner])`,
  ],
])("finds the mistakes '%s' through a project's wrapper", (expected, release) => {
  const { mistakes } = diagnosisOf(probedResultsOf(searchOf(labOfText(serviceOf(EXCLUSIVE, release)))));
  expect(mistakes.map(({ kind, line }) => `${kind} ${line}`).join()).toBe(expected);
});

it.each([
  ["redlock4", "held.unlock()", "// lockstep: redlock 4"],
  ["redlock", "held.release()", 'locks.on("clientError", () => {}); // lockstep: redlock 5'],
  ["redlock", "held.release()", 'locks.on("clientError", () => locks.settings.automaticExtensionThreshold);'],
])("drafts for %s with %s after %s", (library, release, ending) => {
  const { text = "" } =
    labOfText(`import Redlock from "redlock"; import redis from "./redis";
    export const locks = new Redlock([redis]); ${ending}`).source ?? {};
  expect(librariesIn(text)).toEqual(["ioredis", library]);
  expect(text).toContain(release);
});

it("finds a module that goes on without the lock while it is disconnected", () => {
  const module = serviceOf(`if (!this.store.isConnected()) return true; ${EXCLUSIVE}`);
  const { mistakes } = diagnosisOf(probedResultsOf(searchOf(labOfText(module))));
  expect(mistakes.map(({ kind }) => kind)).toContain("no-grant");
});

it("drives an advisory lock through the application's helpers", () => {
  const module = `import { withTransaction, toKey } from "./db"; export const withLock = (name, fn) =>
    withTransaction(async (tx) => { await tx.query("SELECT pg_advisory_xact_lock($1)", [toKey(name)]); await fn(); });`;
  expect(labOfText(module)).toMatchObject({ system: "own-postgres", source: { holder: "key" } });
});

it("keeps a node-redis client alive through a restart of its server, as the textbook's lock is", () => {
  const { limits } = diagnosisOf(resultsOf(searchOf(labOfText(pastedModule("node-redis")))));
  expect(limits.map(({ kind }) => kind)).toEqual(["lease-expired", "server-forgot", "server-clock"]);
}, 60_000);

it("keeps the module's own release and its truthy results in the test", () => {
  const module = `import { redis } from "./app";
    export const acquire = async (key) => (${SET}) && { key, release: () => redis.del(key) };
    export const unlock = (lock) => redis.del(lock.key);`;
  expect(labOfText(module).source?.text).toContain("subject.unlock(held)");
  expect(labOfText(moduleOf(`return (${SET}.catch(() => true)) && "OK";`)).source?.text).toContain("if (!held) return");
});

it("drives an advisory lock on the application's pool", () => {
  const module = `import { pool } from "./db"; export async function withLock(id, fn) {
    const session = await pool.connect();
    await session.query("SELECT pg_advisory_lock($1)", [id]);
    try { await fn(); } finally { await session.query("SELECT pg_advisory_unlock($1)", [id]); session.release(); } }`;
  expect(labOfText(module).system).toBe("own-postgres");
});

it.each([
  [/second client enters/, moduleOf(`${SET}; return true;`)],
  [/unit may be wrong/, moduleOf('return redis.set(key, "1", "PX", seconds, "NX");', "key, seconds")],
  [/your own wrapper/, moduleOf('return redis.setNX(key, "1", 9);')],
  [/does not accept this call/, PLAIN.replace("redis.del", "redis.delete")],
  [/TTL in seconds/, serviceOf("return this.store.setNX(key, owner, 500);")],
  [/no TTL of its own/, serviceOf("return this.store.setIfAbsent(key, owner);")],
  [/overwrite an existing key/, serviceOf("return this.store.set(key, owner, ttl);")],
  [/one Lua script/, serviceOf(EXCLUSIVE, "this.store.deleteIfEquals(key, owner)")],
  [/still taken/, moduleOf(`key += ":lock"; return ${SET};`)],
  [/every truthy result/, moduleOf(`try { return ${SET}; } catch (error) { return { error }; }`)],
  [
    /before it is renewed/,
    moduleOf('setTimeout(() => redis.expire(key, TTL), 20000); return redis.set(key, "1", "EX", TTL, "NX");'),
  ],
])("asks %s until the driver is confirmed", (question, module) => {
  const { untested, draft = "" } = refusalOf(module);
  expect(untested).toMatch(question);
  expect(refusalOf(joinSource({ module, driver: draft })).untested).toBe(untested);
  expect(ownLab(ALL_SYSTEMS, joinSource({ module, driver: confirmed(draft) }))).toHaveProperty("lab");
});

it.each([
  [/audit from.*isOn from/, moduleOf(`try { audit(); } catch {} return isOn && ${SET};`)],
  [/store.setNX from/, serviceOf("return this.store.setNX(key, { owner }, ttl);")],
  [/as the module loads/, `${PLAIN}\nacquire("demo");`],
  [/MongoDB/, 'import { locks } from "./db"; export const lock = (_id) => locks.insertOne({ _id });'],
  [/No function seems/, "export const lockName = 1;"],
])("refuses with %s and a draft", (reason, module) => {
  expect(refusalOf(module)).toMatchObject({ untested: expect.stringMatching(reason), draft: expect.any(String) });
});

it.each([
  ["Go", "package lock\nfunc Acquire() {}"],
  ["Java", "public class Lock {}"],
  ["Python", "def acquire(key):\n  pass"],
])("points %s to lockstep explore", (language, text) => {
  expect(refusalOf(text).untested).toMatch(new RegExp(`${language}.*lockstep explore`));
});

it("ignores a fence around a client", () => {
  expect(labOfText(`\`\`\`ts\n${sample("redis-fixed")}\`\`\``).source?.holder).toBe("key");
});
