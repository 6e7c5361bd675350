import { describe, expect, it } from "vitest";
import { FUNCTION_TAG, type Hints, OBJECT_TAG, type Shape } from "../../labs/own/draft.ts";
import { argumentsOf } from "./arguments.ts";
import { entriesOf, type Entry } from "./entries.ts";
import { releaseOf, untestedReleasesOf } from "./release.ts";
import { subjectOf } from "./subject.ts";

const acquire = (name = "acquire", parameters = "job"): string =>
  `export async function ${name}(${parameters}) { setnx(); return got; }`;
const deleting = (name: string): string => `export function ${name}() { del(); }`;
const TOKEN: Shape = { "": "a1b2" };
const object = (members: Shape): Shape => ({ "": OBJECT_TAG, ...members });
const handle = (...methods: string[]): Shape => object(Object.fromEntries(methods.map((one) => [one, FUNCTION_TAG])));

function draft(source: string, hints: Hints = {}, mayGuess = true): { call: string | undefined; open: string[] } {
  const subject = subjectOf(source, hints);
  const entry = entriesOf(subject)[0] as Entry;
  argumentsOf(subject, entry.node);
  return { call: releaseOf(subject, entry, mayGuess)?.call, open: [...subject.open] };
}

describe("the arguments of a release", () => {
  it.each<[string, Shape | undefined, string]>([
    ["job, token", TOKEN, "given.job, held"],
    ["job", object({ job: "j" }), "given.job"],
    ["stamp", object({ stamp: 1 }), "held.stamp"],
    ["got", { "": true }, "held"],
    ["redis", TOKEN, "redis"],
    ["stamp", TOKEN, "held"],
    ["stamp", { "": true }, "given.stamp"],
    ["stamp", { "": "OK" }, "given.stamp"],
    ["stamp", undefined, "given.stamp"],
    ["token = null, retries = 3", TOKEN, "held"],
    ["lease", { "": true }, "given.lease"],
    ["keyLock", object({ key: "k" }), "held"],
    ["lockKey", object({ id: "i", key: "k" }), "held.key"],
    ["lockKey", TOKEN, "given.job"],
    ['token, prefix = "p"', TOKEN, "held"],
    ["token", object({ job: "j", lockId: "i" }), "held.lockId"],
    ["token", object({ jobId: "j", lockVal: "v" }), "held.lockVal"],
    ["validity", object({ id: "i" }), "held"],
    ["token, idle = 1, valid_ = 2", TOKEN, "held"],
    ["token", { "": true }, "given.owner"],
    ["{ key, token }", object({ key: "k", token: "t" }), "held"],
    ["{ job, token }", object({ token: "t" }), "{ job: given.job, token: held.token }"],
    ["token, { key } = {}", { "": "a1b2" }, "held, { key: given.key }"],
  ])("for release(%s) after the result %j are (%s)", (parameters, free, args) => {
    const source = `${acquire("acquire", "job, jobId, owner")} export function release(${parameters}) {}`;
    expect(draft(source, { free, shared: ["job", "jobId"] })).toEqual({ call: `subject.release(${args})`, open: [] });
  });

  it("include no callback only because acquiring takes one", () => {
    const source = "export function acquire(job, next) { next(null, 1); } export function release(job) {}";
    expect(draft(source).call).toBe("subject.release(given.job)");
  });

  it("take the result for the key if no argument names the key", () => {
    expect(draft(`${acquire()} export function release(key) {}`, { free: TOKEN }).call).toBe("subject.release(held)");
  });

  it.each([
    ["acquire(job, next) { next(null, 1); }", "release(next) {}"],
    ["acquire(job, next) { next(null, 1); }", "release(cb) { redis.del(job, cb); }"],
    ["acquire(job) {}", "release(next) { next(null, 1); }"],
  ])("include a callback for %s and %s", (first, second) => {
    expect(draft(`export function ${first} export function ${second}`).call).toBe(
      "withCallback((done) => subject.release(done))",
    );
  });

  it.each<[Shape, string[]]>([
    [TOKEN, ["Do callers pass the result of acquire() to release()?"]],
    [{ "": "OK" }, []],
    [{ "": true }, []],
  ])("leave out an optional one, and after the result %j ask %j", (free, open) => {
    const source = `${acquire()} export function release(job, expected = null) {}`;
    expect(draft(source, { free })).toEqual({ call: "subject.release(given.job)", open });
  });
});

describe("the choice of a release", () => {
  it.each<[Shape, string, string | undefined]>([
    [handle("extend", "unlock"), deleting("release"), "held.unlock()"],
    [handle("revoked", "revoke"), "", "held.revoke()"],
    [handle("extend", "dispose"), "", "held.dispose()"],
    [handle("1"), deleting("release"), 'held["1"]()'],
    [{ "": FUNCTION_TAG }, deleting("release"), "held()"],
    [handle("unlock"), "export function release(lease, retries = 1) {}", "subject.release(held)"],
    [handle("unlock"), "export function release(it) { it.unlock(); }", "subject.release(held)"],
    [handle("unlock"), "export function release(job) {}", "held.unlock()"],
    [handle("end"), deleting("release"), "subject.release()"],
    [handle("end"), "", "held.end()"],
    [handle("end", "stop"), "", undefined],
    [object({ release: true }), "", undefined],
    [TOKEN, deleting("releaseJob") + deleting("release"), "subject.release()"],
    [TOKEN, `export class Other { release() {} } ${deleting("releaseJob")}`, "subject.releaseJob()"],
    [TOKEN, deleting("forceUnlock") + deleting("releaseJob"), "subject.releaseJob()"],
    [TOKEN, `${deleting("finish")} ${deleting("init")} export function noop() {}`, "subject.finish()"],
    [TOKEN, `${deleting("finish")} export function tick() { acquire(); }`, "subject.finish()"],
    [TOKEN, deleting("finish") + deleting("abort"), undefined],
    [TOKEN, deleting("extend"), undefined],
    [TOKEN, "function release() { redis.del(job); }", undefined],
  ])("after the result %j, beside `%s`, is %s", (free, rest, call) => {
    expect(draft(acquire() + rest, { free })).toEqual({ call, open: [] });
  });

  it("needs a telling name where no guess is allowed", () => {
    expect(draft(acquire() + deleting("finish"), { free: handle("end") }, false).call).toBeUndefined();
  });

  it("asks between two functions that fit equally well", () => {
    expect(draft(acquire() + deleting("release") + deleting("unlock"))).toEqual({
      call: "subject.release()",
      open: ["Do callers release the lock with release(), and not with unlock()?"],
    });
  });
});

it.each<[string, string[], string[]]>([
  [acquire("acquireImport") + deleting("releaseImport"), ["release", "acquireImport"], ["releaseImport"]],
  [acquire("acquireImport") + deleting("releaseImport"), ["release", "unlockImport"], []],
  [`${acquire("acquireImport")} export function releaseImport() { log(); }`, ["release"], []],
  [acquire("acquireExport") + deleting("releaseImport"), ["release"], []],
  [acquire("job") + deleting("releaseJob"), ["release"], []],
  [`export function lockJob(fn) { fn(); } ${deleting("releaseJob")}`, ["release"], []],
])("in `%s`, after calls of %j, leaves %j untested", (rest, called, untested) => {
  const subject = subjectOf(acquire() + deleting("release") + rest, {});
  const entries = entriesOf(subject);
  const entry = entries.find(({ title }) => title === "acquire") as Entry;
  expect(untestedReleasesOf(subject, entries, entry, called).map(({ node }) => subject.uses.title(node))).toEqual(
    untested,
  );
});
