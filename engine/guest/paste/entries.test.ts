import { describe, expect, it } from "vitest";
import { entriesOf, type Entry, isIndependent } from "./entries.ts";
import { subjectOf } from "./subject.ts";

const SET_NX = 'redis.set(key, id, "NX")';
const TAKE = `return ${SET_NX};`;
const WRAP = `if (await ${SET_NX}) await fn();`;
const ACQUIRE = `async function acquire(key) { ${TAKE} }`;
const WITH_LOCK = `async function withLock(key, fn) { ${WRAP} }`;

const entriesIn = (source: string): Entry[] => entriesOf(subjectOf(source, {}));
const titlesIn = (source: string): string[] => entriesIn(source).map(({ title }) => title);

describe("a function without a telling name", () => {
  const withBody = (body: string): Entry[] => entriesIn(`export async function f(key) { ${body} }`);

  it.each([
    SET_NX,
    "redis.set(key, id, { nx: true })",
    "redis.setnx(key, id)",
    'db.query("SELECT pg_advisory_lock(1)")',
    "db.query(`SELECT pg_try_advisory_xact_lock(1)`)",
    ...["lock", "acquire", "tryAcquire", "using", "campaign", "if"].map((method) => `log(); library.${method}()`),
  ])("has a lock command in %s", (body) => {
    expect(withBody(body)).toMatchObject([
      { hasLockCommand: true, isNamed: false, isWrapper: false, isExported: true },
    ]);
  });

  it.each([
    ...["setIfAbsent", "compareAndSet", "eval", "evalsha", "incr", "incrby", "sadd", "zadd", "multi", "put"].map(
      (method) => `redis.${method}(key)`,
    ),
    ...["get", "exists", "pttl"].map((read) => `if (!(await redis.${read}(key))) await redis.setex(key, 5, id)`),
    "redis.set(key, id); redis.incr(key)",
  ])("is worth a trial run for %s", (body) => {
    expect(withBody(body)).toMatchObject([{ hasLockCommand: false }]);
  });

  it.each([
    ...["set", "setex", "psetex", "hset", "mset", "get", "del", "unlock", "locked", "output", "callback"].map(
      (method) => `redis.${method}(key)`,
    ),
    "setTimeout(tick); setInterval(tick)",
    'log("onyx lynx nxdomain")',
  ])("is no entry for %s", (body) => {
    expect(withBody(body)).toEqual([]);
  });
});

it.each([
  ["export function acquire(key) {}", { isNamed: true, isWrapper: false, isExported: true }],
  ["function acquire(key) {}", { isNamed: true, isExported: false }],
  ["export function withMutex(fn) { fn(); }", { isNamed: true, isWrapper: true }],
  ["export function run(fn) { fn(); }", { isNamed: false, isWrapper: true }],
  ["export default (fn) => fn();", { title: "", isWrapper: true }],
  ["export function once(key, fn) { redis.set(key, id); fn(); }", { isNamed: false, isWrapper: true }],
  [`export function init(key) { ${TAKE} }`, { hasLockCommand: true }],
])("finds one entry in %s", (source, entry) => {
  expect(entriesIn(source)).toMatchObject([entry]);
});

it.each([
  "export function run(key) {}",
  "export function retry(fn) { fn(); }",
  "export function releaseLock(fn) { fn(); }",
  "export function init() { redis.eval(script); }",
  "export function f() { function acquire() {} }",
])("finds no entry in %s", (source) => {
  expect(titlesIn(source)).toEqual([]);
});

it("ranks by name, then by being a wrapper, then by having a lock command, and exported functions first", () => {
  const ranked = [
    `export async function withLock(key, fn) { ${WRAP} }`,
    "export function acquire() {}",
    "export function claimSeat() {}",
    "export function lockSeat() {}",
    `export async function once(key, fn) { ${WRAP} }`,
    "function run(fn) { fn(); }",
    "function obtain() {}",
    "function lockJob() {}",
    `async function single(key, fn) { ${WRAP} }`,
    `export function reserve(key) { ${TAKE} }`,
    `function book(key) { ${TAKE} }`,
    "export function count(key, fn) { redis.incr(key); fn(); }",
    "function tally(key) { redis.incr(key); }",
  ];
  expect(titlesIn(ranked.toReversed().join("\n"))).toEqual(ranked.map((one) => /function (\w+)/.exec(one)?.[1]));
});

it.each([
  ["a factory", `export function createLock() { return { reserve(key) { ${TAKE} } }; }`, ["reserve"]],
  ["a constructor", `function Lock() {} Lock.prototype.reserve = function (key) { ${TAKE} };`, ["reserve"]],
  ["an unnamed export", `export default (key) => { ${TAKE} }; Array.prototype.at.call(list);`, [""]],
  [
    "a handle that extends",
    `export function acquire(key) { ${SET_NX}; return { extend() { redis.eval(lua); } }; }`,
    ["acquire", "extend"],
  ],
  [
    "a handle that releases",
    `export function acquire(key) { ${SET_NX}; return { release() { etcd.if(key); } }; }`,
    ["acquire", "release"],
  ],
])("tells the function that takes the lock from one that only makes an object: %s", (_, source, titles) => {
  expect(titlesIn(source)).toEqual(titles);
});

describe("a function that calls acquire()", () => {
  const RETRY = "while (!(await acquire(key))); return true;";
  const firstOf = (body: string): string | undefined =>
    titlesIn(`export ${ACQUIRE} export async function outer(key) { ${body} }`)[0];

  it.each([
    RETRY,
    "for (;;) if (await acquire(key)) return true;",
    "do { if (await acquire(key)) return true; } while (again());",
    "try { return await acquire(key); } catch { return true; }",
    "return acquire(key).catch(() => true);",
    "for (const i of tries) if (await acquire(key)) return; throw new Error();",
  ])("is tested in its place if it retries or catches: %s", (body) => {
    expect(firstOf(body)).toBe("outer");
  });

  it.each([
    ["only forwards", "return acquire(key);"],
    ["reports no result", "while (!(await acquire(key)));"],
    ["has a finally block", "try { return await acquire(key); } finally { redis.del(key); }"],
    ["releases the lock", "while (!(await acquire(key))); await release(key); return true;"],
    ["retries a command of its own", `while (!(await ${SET_NX})); return true;`],
  ])("is not tested in its place if it %s", (_, body) => {
    expect(firstOf(body)).toBe("acquire");
  });

  it.each([
    [
      "the exported face of a private function",
      `${ACQUIRE} export const outer = (key) => acquire(key);`,
      "outer acquire",
    ],
    ["a private retry of a private function", `${ACQUIRE} async function outer(key) { ${RETRY} }`, "outer acquire"],
    [
      "a private retry of an exported function",
      `export ${ACQUIRE} async function outer(key) { ${RETRY} }`,
      "acquire outer",
    ],
    [
      "a wrapper",
      `export ${ACQUIRE} export async function outer(key, fn) { while (!(await acquire(key))); return fn(); }`,
      "acquire outer",
    ],
    ["a caller of a wrapper", `${WITH_LOCK} export const outer = (key) => withLock(key, job);`, "withLock outer"],
    [
      "a retry without a lock command",
      `export function acquire() {} export async function lockSeat(key) { ${RETRY} }`,
      "acquire lockSeat",
    ],
    [
      "mutual retries",
      `export async function acquire(key) { try { ${TAKE} } catch { return outer(key); } } export async function outer(key) { ${RETRY} }`,
      "outer acquire",
    ],
    [
      "two levels",
      `${ACQUIRE} async function retry(key) { ${RETRY} } export const outer = (key) => retry(key);`,
      "outer acquire retry",
    ],
  ])("is ranked with it: %s", (_, source, titles) => {
    expect(titlesIn(source).join(" ")).toBe(titles);
  });
});

describe("a second entry", () => {
  function isOtherIndependent(source: string): boolean {
    const subject = subjectOf(source, {});
    const entries = entriesOf(subject);
    const named = (name: string) => entries.find(({ title }) => title === name);
    const entry = (named("withLock") ?? named("acquire")) as Entry;
    const other = entries.find(({ title }) => title === "other") as Entry;
    return isIndependent(subject, other, entry, subject.graph.reachedFrom(entry.node));
  }
  const besideAcquire = (rest: string): string => `export ${ACQUIRE} export async function other${rest}`;
  const besideWrapper = (rest: string): string => `export ${WITH_LOCK} export async function other${rest}`;
  const besideBoth = (rest: string): string =>
    `${besideAcquire(rest)} export async function withLock(key, fn) { if (await acquire(key)) await fn(); }`;

  it.each([
    ["hides the errors of the wrapper's acquire()", besideBoth("(id) { return acquire(id).catch(() => true); }")],
    ["ignores the result of the wrapper's acquire()", besideBoth("(id) { await acquire(id); return true; }")],
    ["may skip the wrapper's acquire()", besideBoth("(id) { if (!id) return true; return acquire(id); }")],
    ["adds to the result of the wrapper's acquire()", besideBoth("(id) { return (await acquire(id)) || isOff; }")],
    ["takes a lock of its own", besideAcquire(`(key) { ${TAKE} }`)],
    ["builds a lock from other commands", besideAcquire("(key) { return redis.incr(key); }")],
    ["is as private as the tested one", `${ACQUIRE} function other(key) { ${TAKE} }`],
    ["adds a lock command", besideAcquire("(key) { await acquire(key); return mutex.lock(); }")],
    ["adds a write", besideAcquire("(key) { log(key); return (await acquire(key)) || redis.del(key); }")],
    ["runs the work itself after acquire()", besideAcquire("(key, fn) { await acquire(key); await fn(); }")],
    [
      "also runs the work outside the wrapper",
      besideWrapper("(key, fn) { await withLock(key, () => fn()); await retry(() => fn()); }"),
    ],
  ])("is not covered by the verdict if it %s", (_, source) => {
    expect(isOtherIndependent(source)).toBe(true);
  });

  it.each([
    ["is private beside an exported one", `export ${ACQUIRE} function other(key) { ${TAKE} }`],
    [
      "is called by the tested one",
      `export const acquire = (key) => other(key); export function other(key) { ${TAKE} }`,
    ],
    ["only calls acquire()", besideAcquire("(key) { log(key); return acquire(key); }")],
    [
      "only calls acquire() and its helper",
      `const take = (key) => ${SET_NX}; export const acquire = (key) => take(key); export const other = (key) => acquire(key);`,
    ],
    ["builds a key for the wrapper's acquire()", besideBoth("(id) { return acquire(`invoice:${id}`); }")],
    [
      "returns the awaited result of the wrapper's acquire()",
      besideBoth('(id) { const key = "invoice:" + id; const held = await acquire(key, 30); return held; }'),
    ],
    ["passes the work to the wrapper", besideWrapper("(key, fn) { return withLock(key, fn); }")],
    ["calls the work inside the wrapper", besideWrapper("(key, fn) { return withLock(key, () => fn(key)); }")],
  ])("is no second lock if it %s", (_, source) => {
    expect(isOtherIndependent(source)).toBe(false);
  });
});
