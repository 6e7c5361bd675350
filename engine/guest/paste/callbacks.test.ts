import { runInThisContext } from "node:vm";
import { expect, it } from "vitest";
import type { Node } from "../tree.ts";
import { isCallback, isErrorListener, isWorkWithCallback, promised, WITH_CALLBACK } from "./callbacks.ts";
import { subjectOf } from "./subject.ts";

const ROLES = { callback: isCallback, listener: isErrorListener, unclearWork: isWorkWithCallback };

function rolesIn(body: string): string[] {
  const subject = subjectOf(`async function lock(f) { ${body} } function release() {}`, {});
  const use = subject.uses.of(subject.uses.references("f")[0]);
  return Object.entries(ROLES).flatMap(([role, test]) => (test(subject, use) ? role : []));
}

it.each([
  "f(null, token)",
  "f(undefined, token); f();",
  'f(new Error("busy")); f(token);',
  "redis.get(key, (error, reply) => f(error))",
  "redis.del(key, (error) => f(error))",
])("finds a callback in `%s`", (body) => expect(rolesIn(body)).toEqual(["callback", "unclearWork"]));

it.each(["f(new LockError())", "try {} catch (error) { f(error); }", "take().catch((error) => f(error))"])(
  "finds an error listener in `%s`",
  (body) => expect(rolesIn(body)).toEqual(["listener", "unclearWork"]),
);

it.each([
  "await f(null, token); f(null, token); f();",
  "f(() => release())",
  "f(token, release); f();",
  "f(ok ? null : new Error(), token)",
])("finds work that gets an error or a callback in `%s`", (body) => expect(rolesIn(body)).toEqual(["unclearWork"]));

it.each([
  "f()",
  "f(null)",
  "f(token, key)",
  "f(release, token)",
  "f(token, new Error())",
  "await f(() => release())",
  "take().then((token) => f(token))",
  "take().catch(() => f())",
  "take().catch((error) => f(token))",
  "const run = (token, key) => f(token);",
  'redis.set(key, id, "NX", "PX", f)',
  'redis.set(key, id, "NX", "GET", "ex", f)',
  'redis.set(key, id, "PX", 5000, f)',
  'redis.eval(script, 1, key, id, "NX", f)',
])("finds no error-first function in `%s`", (body) => expect(rolesIn(body)).toEqual([]));

it.each(['"PX", 5000, "NX"', '"NX", "EX", expiry', '"NX", "PX", ttlPx'])(
  "finds a callback after SET's options %s",
  (options) => expect(rolesIn(`log(f); redis.set(key, id, ${options}, f)`)).toEqual(["callback"]),
);

it("turns only a call with a callback into a promise, and states that guess", () => {
  const subject = subjectOf("function lock() {}", {});
  const lock = subject.uses.functionNamed("lock") as Node;
  expect(promised(subject, lock, "lock(given.done)")).toBe("lock(given.done)");
  expect(subject.guesses.size).toBe(0);
  expect(promised(subject, lock, "lock(done)")).toBe("withCallback((done) => lock(done))");
  expect([...subject.guesses]).toEqual(["lock() reports its end to a callback that takes an error first."]);
});

it("settles the driver's promise with the callback's error, value or list of values", async () => {
  type Done = (...args: unknown[]) => void;
  const withCallback = runInThisContext(`{ ${WITH_CALLBACK} withCallback }`) as (call: (done: Done) => void) => unknown;
  await expect(withCallback((done) => done(new Error("busy"), 1))).rejects.toThrow("busy");
  await expect(withCallback((done) => done(null, 1))).resolves.toBe(1);
  await expect(withCallback((done) => done(null, 1, 2))).resolves.toEqual([1, 2]);
});
