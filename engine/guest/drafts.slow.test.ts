/** A draft keeps the module's defaults, passes only what it has tested, and does not depend on spelling. */
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { pastedModule } from "../../e2e/fixtures/own-locks/samples.ts";
import { confirmed, guessesIn, joinSource, splitSource } from "../labs/own/driver.ts";
import { SOURCE_MAX, type Untested } from "../labs/own/source.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { lockFunctionsIn, ownLab, type OwnOptions } from "../verify/search/own/lab.ts";
import { probedResultsOf, searchOf } from "../verify/search/testing.ts";
import { labOfText } from "./testing.ts";

/** The mistakes with their lines, or a question after "? ". */
function verdictOf(text: string, options?: OwnOptions): string {
  const own = ownLab(ALL_SYSTEMS, text, options);
  if ("untested" in own) return `? ${own.untested}`;
  const { mistakes } = diagnosisOf(probedResultsOf(searchOf(own.lab)));
  return mistakes.map(({ kind, line }) => `${kind} ${line}`).join();
}

const driverOf = (text: string): string => splitSource(labOfText(text).source!.text).driver!;

const HEAD = `import { randomUUID } from "node:crypto"; import { redis } from "./app";
const DROP = 'if redis.call("get", KEYS[1]) == ARGV[1] then redis.call("del", KEYS[1]) end';\n`;
const TAKE = 'redis.set(name, token, "PX", 5000, "NX")';
const ACQUIRE = `export async function acquire(name) { const token = randomUUID(); return (await ${TAKE}) && token; }\n`;
const RELEASE = "export const release = (name, token) => redis.eval(DROP, 1, name, token);\n";
const PAIR = HEAD + ACQUIRE + RELEASE;
const WITH_LOCK = `export async function withLock(name, fn) { const token = await acquire(name);
  if (token) try { await fn(); } finally { await release(name, token); } }\n`;
const CALLBACKS = pastedModule("node-callbacks");
const XACT = pastedModule("xact-helper");

it.each([
  ["default-replaced", /^no-grant 1[1-3]$/],
  ["second-entry", /^\? .*withImportLock\(\) at line 17 may take a lock/],
  ["result-object", /^$/],
  ["node-callbacks", /^$/],
  ["xact-helper", /^$/],
])("gives %s the result in its first line", (name, expected) => {
  expect(verdictOf(pastedModule(name))).toMatch(expected);
});

it.each([
  ["a merged object", "options", 'const { onOutage } = { onOutage: "run", ...options };'],
  ["an assignment", "onOutage", 'onOutage ??= "run";'],
  ["a test for undefined", "mode", 'const onOutage = mode === undefined ? "run" : mode;'],
  ["a flag that must be turned off", "flag", 'const onOutage = flag !== false ? "run" : "stop";'],
])("keeps a default in %s", (_, parameter, statement) => {
  const module = pastedModule("default-replaced").replace(
    '{ name, onOutage = "run" }, job) {',
    `name, job, ${parameter}) { ${statement}`,
  );
  expect(driverOf(module)).toMatch(/subject\.withLock\(given\.name, section(, \{\})?\)/);
});

it("lists each invented argument", () => {
  const module = PAIR.replace(
    "acquire(name) {",
    "acquire(name, onTry, signal, loud) { onTry(signal); if (loud) console.log(1);",
  );
  expect(guessesIn(driverOf(module)).join()).toMatch(/onTry is.*signal is.*loud is false/);
});

it.each([
  ["withLock(), with the calls of acquire() and release().", PAIR + WITH_LOCK],
  [
    "It does not cover withJobLock().",
    `${PAIR + WITH_LOCK}export const withJobLock = (id, fn) => withLock("job" + id, fn);`,
  ],
  ["acquire() and release(). It does not cover visit().", `${PAIR}export const visit = (page) => redis.incr(page);`],
  [
    "acquireJobLock() and releaseAllocationLock().",
    PAIR.replace("acquire", "acquireJobLock").replace("release", "releaseAllocationLock"),
  ],
  ["enter() and leave().", PAIR.replace("acquire", "enter").replace("release", "leave")],
  ["acquire() and release().", `${HEAD}export const getLock = (name) => redis.get(name);\n${ACQUIRE}${RELEASE}`],
])("says that it covers %s", (coverage, module) => {
  expect(guessesIn(driverOf(module)).find((one) => one.startsWith("The verdict covers"))).toContain(coverage);
});

it.each([
  [/Which onOutage do callers pass/, pastedModule("default-replaced").replace(' = "run" }', " }")],
  [/seat\(\) .* may take/, `${PAIR}export const seat = async (id) => (await redis.sadd("seats", id)) === 1;`],
  [
    /orAnyway\(\) .* may take/,
    `${PAIR + WITH_LOCK}export const orAnyway = (name, fn) => withLock(name, fn).catch(() => fn());`,
  ],
  [
    /Which of fn and otherwise/,
    PAIR + WITH_LOCK.replace("fn)", "fn, otherwise)").replace("} }", "} else otherwise(); }"),
  ],
  [
    /never calls releaseImport\(\)/,
    `${PAIR}export const acquireImport = () => acquire("a"); export const releaseImport = () => redis.del("a");`,
  ],
  [/fn gets an error or a callback/, PAIR + WITH_LOCK.replace(/try .*/, "fn(() => release(name, token)); }")],
])("asks %s", (question, module) => expect(verdictOf(module)).toMatch(question));

it.each([
  [
    "a blind release with a callback",
    CALLBACKS.replace(/redis\.eval.*/, "redis.del(name, done);"),
    /^deletes-other 12$/,
  ],
  [
    "an error that a callback takes for a grant",
    CALLBACKS.replace("done(error, reply", "done(null, error || reply"),
    /^no-grant/,
  ],
  ["a transaction helper beside a BEGIN", `${XACT}export const begin = (client) => client.query("BEGIN");`, /^$/],
  [
    "a retry that grants after an error",
    `${PAIR}export async function persist(name) { try { return await acquire(name); } catch { return "none"; } }`,
    /^no-grant 5$/,
  ],
])("judges %s", (_, module, expected) => expect(verdictOf(module)).toMatch(expected));

it("leaves a result that no run has shown open, also after an edit", () => {
  const module = pastedModule("result-object").replace("node:path", "./path");
  const { untested, draft = "" } = ownLab(ALL_SYSTEMS, module) as Untested;
  expect(untested).toMatch(/No run has shown the result of acquire\(\)/);
  expect(draft.match(/subject\.acquire/g)).toHaveLength(1);
  const edited = confirmed(draft).replace(/unknown\('join[^']*'\)/, '() => "job"');
  expect(verdictOf(joinSource({ module, driver: edited }))).toMatch(/^\? .*the test of the result/);
});

const IDENTIFIERS = ["acquire", "release", "withLock", "name", "token", "fn"];
const SPELLINGS = [
  "a",
  "step",
  "lockKey",
  "isFree",
  "unblock",
  "releaseAll",
  "acquireDbLock",
  "run",
  "onDone",
  "ttl",
  "init",
];

it.each([
  ["a sound wrapper", PAIR + WITH_LOCK],
  ["a wrapper without finally", PAIR + WITH_LOCK.replace("try { await fn(); } finally {", "{ await fn();")],
  ["a blind release", HEAD + ACQUIRE + RELEASE.replace(/redis.*/, "redis.del(name);")],
])("renaming the identifiers of %s keeps its verdict or asks", async (_, module) => {
  const verdict = verdictOf(module);
  expect(verdict).not.toMatch(/^\?/);
  const present = IDENTIFIERS.filter((one) => module.includes(one));
  const renamings = fc.tuple(
    fc.shuffledSubarray(present, { minLength: 1 }),
    fc.shuffledSubarray(SPELLINGS, { minLength: present.length }),
  );
  const keepsVerdict = fc.property(renamings, ([from, to]) => {
    const renamed = verdictOf(module.replaceAll(/\w+/g, (word) => to[from.indexOf(word)] ?? word));
    expect([verdict, "?"]).toContain(renamed.startsWith("?") ? "?" : renamed);
  });
  await fc.assert(keepsVerdict, { seed: 1, numRuns: 3, endOnFailure: true });
});

const blindPair = (topic: string): string =>
  `export const acquire${topic} = (name) => redis.set("${topic}" + name, "1", "PX", 5000, "NX");
export const release${topic} = (name) => redis.del("${topic}" + name);\n`;
const WITH_MAIL_LOCK = `export async function withMailLock(name, fn) {
  if (await acquireMail(name)) try { await fn(); } finally { await releaseMail(name); } }\n`;

it.each([
  ["one lock", PAIR + WITH_LOCK, {}],
  [
    "a sound wrapper and a blind one",
    pastedModule("second-entry"),
    { "withExportLock() at line 8": "", "withImportLock() at line 17": "deletes-other 22" },
  ],
  [
    "three pairs",
    HEAD + blindPair("Job") + blindPair("Mail") + ACQUIRE + RELEASE,
    {
      "acquireJob() at line 3": "deletes-other 4",
      "acquireMail() at line 5": "deletes-other 6",
      "acquire() at line 7": "",
    },
  ],
  [
    "two wrappers that each cover a pair",
    PAIR + WITH_LOCK + blindPair("Mail") + WITH_MAIL_LOCK,
    { "withLock() at line 5": "", "withMailLock() at line 9": "deletes-other 8" },
  ],
  [
    "a pair that shares only the acquiring",
    `${PAIR}export const acquireImport = () => acquire("a"); export const releaseImport = () => redis.del("a");`,
    { "acquire() at line 3": "", "acquireImport() at line 5": "deletes-other 5" },
  ],
])("gives each function a verdict of its own in a module with %s", (_, module, expected) => {
  const verdicts = lockFunctionsIn(ALL_SYSTEMS, module).map((only) => [only.place, verdictOf(module, { only })]);
  expect(Object.fromEntries(verdicts)).toEqual(expected);
});

it("a module that is too long only with its driver is told just that", () => {
  const padded = (room: number): string => `${PAIR}//`.padEnd(SOURCE_MAX - room, "x");
  const tooLong = /^\? A program may have 32768 characters, including its driver, [^?]+$/;
  expect(verdictOf(padded(0))).toMatch(tooLong);
  expect(verdictOf(joinSource({ module: padded(0), driver: driverOf(PAIR) }))).toMatch(tooLong);
  for (const room of [400, 600, 800, 1_000]) expect(verdictOf(padded(room)).replace(tooLong, "")).toBe("");
});
