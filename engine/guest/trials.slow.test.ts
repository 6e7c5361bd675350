/** A drafted driver also makes a second call and lets the work throw, and only the lock's own key is measured. */
import { expect, it } from "vitest";
import { pastedModule } from "../../e2e/fixtures/own-locks/samples.ts";
import { confirmed, joinSource, splitSource } from "../labs/own/driver.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { probedResultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText, programOf } from "./testing.ts";

const mistakesOf = (text: string) =>
  diagnosisOf(probedResultsOf(searchOf(labOfText(text))))
    .mistakes.map(({ kind, line, cause }) => [kind, line, cause].filter(Boolean).join(" "))
    .join();

const REDIS = `import { randomUUID } from "node:crypto"; import { redis } from "./app";
const DROP = 'if redis.call("get", KEYS[1]) == ARGV[1] then redis.call("del", KEYS[1]) end'; const mine = new Set();`;
const TAKE = 'await redis.set(name, token, "PX", 5000, "NX")';
const RELEASE = "await redis.eval(DROP, 1, name, token)";
/** The body is on line 4. */
const wrapper = (body: string, parameters = "name, fn") =>
  `${REDIS}\nexport async function withLock(${parameters}) {\n${body}\n}`;
const GUARDED = `try { await fn(); } finally { ${RELEASE}; }`;
const SOUND = wrapper(`const token = randomUUID(); if (!(${TAKE})) return; ${GUARDED}`);

it.each([
  ["one connection for all calls", pastedModule("one-session"), "shared-in-process 9"],
  ["a release that an exception skips", pastedModule("no-finally"), "never-released 10 work-throws"],
  [
    "a set of the names that the process holds",
    wrapper(`if (mine.has(name)) return fn(); const token = randomUUID(); if (!(${TAKE})) return; mine.add(name);
      try { await fn(); } finally { mine.delete(name); ${RELEASE}; }`),
    "shared-in-process 4 never-asks",
  ],
  [
    "a service whose one ID is re-entrant",
    `${REDIS}\nexport class Locks { id = randomUUID(); async acquire(name) { const token = this.id;
      return (await redis.get(name)) === token || (${TAKE}) === "OK"; }
      async release(name) { const token = this.id; ${RELEASE}; } }`,
    "shared-in-process 4",
  ],
  [
    "a pooled session that is unlocked only after success",
    `import { pool } from "./db"; export async function withLock(id, fn) { const session = await pool.connect();
      await session.query("SELECT pg_advisory_lock($1)", [id]); await fn();
      await session.query("SELECT pg_advisory_unlock($1)", [id]); session.release(); }`,
    "never-released 2 work-throws",
  ],
])("finds %s", (_, module, expected) => expect(mistakesOf(module)).toBe(expected));

it.each(
  Object.entries({
    "a plain lock": SOUND,
    "a lock that throws when it is busy": wrapper(
      `const token = randomUUID(); if (!(${TAKE})) throw new Error("busy"); ${GUARDED}`,
    ),
    "a lock that is re-entrant for its caller's token": wrapper(
      `if ((await redis.get(name)) !== token && !(${TAKE})) return; ${GUARDED}`,
      "name, token, fn",
    ),
    "a release in a promise's finally": wrapper(
      `const token = randomUUID(); if (${TAKE}) return fn().finally(async () => ${RELEASE});`,
    ),
    "an object for each attempt, which remembers its grant": `${REDIS}
      export class Lock { constructor(name) { this.name = name; this.token = randomUUID(); }
        async acquire() { const { name, token } = this; return (this.isHeld ||= (${TAKE}) === "OK"); }
        async release() { const { name, token } = this; ${RELEASE}; } }`,
    "an advisory lock on its caller's connection": `export async function withLock(client: PoolClient, fn) {
      await client.query("SELECT pg_advisory_lock(7)");
      try { await fn(); } finally { await client.query("SELECT pg_advisory_unlock(7)"); } }`,
    "etcd's lock beside a shorter lease": pastedModule("second-lease"),
  }),
)("leaves %s alone", (_, module) => expect(mistakesOf(module)).toBe(""));

it("runs no trial for a driver that does not offer it", () => {
  const { module, driver = "" } = splitSource(labOfText(pastedModule("no-finally")).source!.text);
  const plain = confirmed(driver)
    .replace("trial.calls(", "((call) => call(me))(")
    .replace("counter, ", "counter, me, ");
  expect(mistakesOf(joinSource({ module, driver: plain }))).toBe("");
});

it("takes the TTL from the lock's own lease, and its renewal too", () => {
  expect(labOfText(pastedModule("second-lease")).params.ttl).toBe(20_000_000);
  const beside = `const etcd = new Etcd3(); await etcd.lease(3).put("alive/" + me).value("1");
    const lease = await etcd.lease(10, { autoKeepAlive: false }).grant();
    const { succeeded } = await etcd.if("lock", "Create", "==", 0).then(etcd.put("lock").value(me).lease(lease)).commit();
    if (succeeded) await critical(work); await etcd.leaseClient.leaseRevoke({ ID: lease });`;
  const { params } = labOfText(programOf(beside, 'import { Etcd3 } from "etcd3";'));
  expect(params).toMatchObject({ ttl: 10_000_000, beatFirst: null });
});

it.each([
  ['redis.set("lock", me, "PX", 5000, "NX")', null],
  ['redis.set("lock", "other", "PX", 5000, "XX", "GET").then(() => {})', 0],
  [`redis.eval("return 0", 1, "lock")`, 0],
])("during the work, %s counts as a renewal or not", (request, beatFirst) => {
  const body = `const redis = new Redis(); if (!(await redis.set("lock", me, "PX", 5000, "NX"))) return;
    setTimeout(() => ${request}, 200); await critical(work); await redis.del("lock");`;
  expect(labOfText(programOf(body, 'import Redis from "ioredis";')).params.beatFirst).toBe(beatFirst);
});

it("knows a library's semaphore by its limit, whatever it is called", () => {
  const program = (limit: number, acquire: string) =>
    programOf(
      `const LIMIT = ${limit}; const slots = new Slots(new Redis(), "pool", LIMIT); ${acquire}; await critical(work); await slots.release();`,
      'import Redis from "ioredis"; import { Semaphore as Slots } from "redis-semaphore";',
    );
  expect(() => labOfText(program(10, "await slots.acquire()"))).toThrow(/is a semaphore/);
  expect(ownLab(ALL_SYSTEMS, program(1, "slots.tryAcquire()"))).toHaveProperty("lab");
});

it.each([
  [
    "one owner value for all calls",
    wrapper(`const token = (globalThis.id ??= randomUUID()); if (!(${TAKE})) return;\n${GUARDED}`),
    "deletes-other 5 same-owner",
  ],
  [
    "a branch that skips the lock during an outage",
    wrapper(
      `if (redis.status === "reconnecting") return fn();\nconst token = randomUUID(); if (!(${TAKE})) return; ${GUARDED}`,
    ),
    "no-grant 4 skips-lock",
  ],
  [
    "a waiter that goes on after two minutes",
    `import { pool } from "./db"; export async function withLock(id, fn) { const session = await pool.connect(); let has;
      for (let i = 0; i < 24 && !(has = (await session.query("SELECT pg_try_advisory_lock($1) AS ok", [id])).rows[0].ok); i++)
        await new Promise((done) => setTimeout(done, 5000));
      try { await fn(); } finally { if (has) await session.query("SELECT pg_advisory_unlock($1)", [id]); session.release(); } }`,
    "no-grant 2",
  ],
])("finds %s", (_, module, expected) => expect(mistakesOf(module)).toBe(expected));

const withState = (state: string, keep: string, token: string) => `${REDIS} ${state}
export async function acquire(name) { const token = randomUUID(); if (!(${TAKE})) return false; ${keep}; return true; }
export async function release(name) { const token = ${token}; ${RELEASE}; }`;

it.each([
  ["a variable", withState("let latest;", "latest = token", "latest"), 4],
  ["a map by name", withState("const tokens = new Map();", "tokens.set(name, token)", "tokens.get(name)"), 4],
  [
    "a service's field, although it renews",
    `${REDIS}\nexport class Locks { async withLock(name, fn) { let token = randomUUID(); if (!(${TAKE})) return; this.token = token;
      const timer = setInterval(() => redis.eval(DROP.replace('"del", KEYS[1]', '"pexpire", KEYS[1], 5000'), 1, name, token), 1000);
      try { await fn(); } finally { clearInterval(timer); await redis.eval(DROP, 1, name, this.token); } } }`,
    5,
  ],
  [
    "a variable for etcd's lock",
    `import { etcd } from "./app"; let latest;
      export async function acquire(name) { try { latest = await etcd.lock(name).ttl(10).acquire(); return true; } catch { return false; } }
      export async function release() { await latest.release(); }`,
    3,
  ],
])("finds a process's latest token in %s", (_, module, line) =>
  expect(mistakesOf(module)).toBe(`deletes-other ${line} shared-token`),
);

it.each(
  Object.entries({
    "refuses a second call while it has a token": `${REDIS} let latest;
      export async function acquire(name) { const token = randomUUID(); if (latest || !(${TAKE})) return false; latest = token; return true; }
      export async function release(name) { const token = latest; latest = undefined; ${RELEASE}; }`,
    "queues its calls": `${REDIS} let token, queue = Promise.resolve();
      export function withLock(name, fn) { const turn = queue.then(async () => { token = randomUUID(); if (!(${TAKE})) return; ${GUARDED} });
        queue = turn.catch(() => {}); return turn; }`,
    "returns each call's token": `${REDIS}
      export async function acquire(name) { const token = randomUUID(); return (${TAKE}) ? token : null; }
      export async function release(name, token) { ${RELEASE}; }`,
  }),
)("leaves a module alone that %s", (_, module) => expect(mistakesOf(module)).toBe(""));

it("blames a blind delete itself, and not the token that it does not have", () => {
  const blind = withState("", "", "0").replace(RELEASE, "await redis.del(name)");
  expect(mistakesOf(blind)).toBe("deletes-other 4");
});
