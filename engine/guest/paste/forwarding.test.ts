import { expect, it } from "vitest";
import { forwardsLike } from "./forwarding.ts";
import { memberOf, moduleAt, type Origin } from "./origins.ts";
import { subjectOf } from "./subject.ts";

const CLIENT = 'import Redis from "ioredis"; const db = new Redis();';
const SET = 'db.set(k, v, "EX", t, "NX")';
const SET_STAND_IN = 'standIn((key, value, ttl) => redis.set(key, value, "EX", ttl, "NX").then(Boolean))';
const passing = (command: string, suffix = ""): string => `standIn((...args) => redis.${command}(...args)${suffix})`;

/** @param calls the module's calls of the wrapper `f` */
function isConfirmed(wrapper: string, standIn: string, calls: string): boolean {
  const { uses } = subjectOf(calls, {});
  const origin = memberOf(moduleAt({ "./a": `${CLIENT} export const f = ${wrapper};` }, "", "./a"), "f");
  return forwardsLike(origin as Origin, standIn, uses.of(uses.references("f")[0]), "ioredis");
}

it.each<readonly [boolean, string]>([
  [true, SET],
  [true, 'db.set(k, String(v), "nx", "ex", t.toString())'],
  [true, `${SET}.then(Boolean)`],
  [true, `{ return await ${SET}; }`],
  [true, `{ const reply = await ${SET}; return reply; }`],
  [true, `{ const reply = await ${SET}; return reply === "OK"; }`],
  ...['=== "OK"', '== "OK"', "!== null", "!= null"].map((test) => [true, `(await ${SET}) ${test}`] as const),
  ...['!== "OK"', "=== null", "=== 1", '=== "OKAY"'].map((test) => [false, `(await ${SET}) ${test}`] as const),
  [false, `${SET} === "OK"`],
  [false, 'db.set(k, v, "PX", t, "NX")'],
  [false, 'db.set(k, v, "EX", t)'],
  [false, 'db.set(v, k, "EX", t, "NX")'],
  [false, 'db.set(k, v, "EX", t * 2, "NX")'],
  [false, 'db.set(k, v, "EX", TTL, "NX")'],
  [false, SET.replace("db", 'new Redis({ keyPrefix: "app:" })')],
  [false, SET.replace("db", 'require("redis").createClient()')],
  [false, `${SET}.catch(() => true)`],
  [false, `${SET}.then(Boolean).catch(log)`],
  [false, `{ const reply = await ${SET}; return true; }`],
  [false, `{ const reply = await ${SET}; return; }`],
  [false, `{ const reply = await ${SET}; }`],
  [false, "{}"],
  [false, `{ await ${SET}; }`],
  [false, `{ await db.del(k); return ${SET}; }`],
  [false, `{ const old = await db.del(k); return ${SET}; }`],
  [false, `{ const reply = await ${SET}, old = await db.del(k); return reply; }`],
  [false, `{ const reply = await ${SET}; await db.del(k); return reply; }`],
  [false, `{ const reply = await ${SET}; throw reply; }`],
])("gives %s for a SET NX wrapper with the body %s", (expected, body) => {
  expect(isConfirmed(`async (k, v, t) => ${body}`, SET_STAND_IN, "if (await f(a, b, c));")).toBe(expected);
});

it.each([
  [true, "(...all) => db.del(...all)", "f(a)"],
  [true, "(k, l) => db.del(k, l)", "f(a); f(a, b)"],
  [false, "(k) => db.del(k)", "f(a); f(a, b)"],
  [true, '(k = "lock") => db.del(k)', "f(a)"],
  [false, '(k, l = "lock") => db.del(k, l)', "f(a); f(a, b)"],
  [false, "(k) => db.unlink(k)", "f(a)"],
  [true, "async (k) => { await db.del(k); }", "await f(a)"],
  [false, "async (k) => { await db.del(k); }", "if (await f(a));"],
  [false, "async (k) => { db.del(k); }", "await f(a)"],
  [false, "async (k) => { void db.del(k); }", "await f(a)"],
  [false, "async (k) => { await db.del(k); await db.del(k); }", "await f(a)"],
  [true, "async (k) => (await db.del(k)) === 1", "if (await f(a));"],
  [true, "async (k) => (await db.del(k)) == 1", "if (await f(a));"],
  [true, "async (k) => (await db.del(k)) > 0", "if (await f(a));"],
  [false, "async (k) => (await db.del(k)) !== 1", "if (await f(a));"],
  [false, "async (k) => (await db.del(k)) === 10", "if (await f(a));"],
  [false, "async (k) => (await db.del(k)) > 0", "(await f(a)) === 1"],
  [true, "(k) => db.del(k)", "(await f(a)) === 1"],
  [false, "db.del", "f(a)"],
  [false, "{}", "f(a)"],
])("gives %s for the DEL wrapper %s, called as in `%s`", (expected, wrapper, calls) => {
  expect(isConfirmed(wrapper, passing("del"), calls)).toBe(expected);
});

it.each([
  [true, "setnx", ".then(Boolean)", "", "f(a)"],
  [true, "expire", ".then(Boolean)", "", "f(a)"],
  [true, "pexpire", ".then(Boolean)", "", "f(a)"],
  [false, "get", ".then(Boolean)", "", "f(a)"],
  [true, "del", ".then(Number)", ".then(Boolean).then(Number)", "f(a) === 1"],
  [false, "del", ".then(Boolean)", ".then(Boolean).then(Number)", "f(a) === 1"],
  [false, "del", "", ".then(Boolean)", "f(a) === true"],
])("gives %s for %s()%s against the stand-in's reply%s in `%s`", (expected, command, real, standIn, calls) => {
  expect(isConfirmed(`(k) => db.${command}(k)${real}`, passing(command, standIn), calls)).toBe(expected);
});

it("takes a comparison for a Boolean", () => {
  const wrapper = "async (k) => (await db.del(k)) > 0";
  expect(isConfirmed(wrapper, passing("del", ".then(Boolean)"), "f(a) === true")).toBe(true);
});

it.each([
  [true, "{ NX: true, EX: b }", "{ EX: b, NX: true }"],
  [false, "{ NX: true, PX: b }", "{ EX: b, NX: true }"],
  [false, "{ NX: false, EX: b }", "{ EX: b, NX: true }"],
  [true, "...b", "...[b].flat().map(String)"],
  [false, "...b", "b"],
  [false, "...a", "...b"],
  [false, "[a]", "[b]"],
  [false, "a + 1", "a + 2"],
  [false, "one", "another"],
])("gives %s for the arguments %s against %s", (expected, real, standIn) => {
  expect(isConfirmed(`(a, b) => db.eval(${real})`, `(a, b) => redis.eval(${standIn})`, "f(a, b)")).toBe(expected);
});
