import { describe, expect, it } from "vitest";
import type { Hints } from "../../labs/own/draft.ts";
import { type Calls, callsOf } from "./calls.ts";
import { OBSERVATION } from "./grant.ts";
import { subjectOf } from "./subject.ts";

const ACQUIRE = "export async function acquire() { return setnx() === 1; }";
const WITH_LOCK = "export async function withLock(fn) { setnx(); fn(); }";
const OBSERVED: Hints = { free: { "": true }, taken: { "": false } };
const TAKE = ["const held = await subject.acquire();", "if (!held) return;"];
const SECTION = "await section();";
const guarded = (release: string): string[] => ["try {", `  ${SECTION}`, "} finally {", `  await ${release};`, "}"];

function draft(source: string, hints = OBSERVED, isRedlock4 = false): Calls & { open: string[]; guesses: string[] } {
  const subject = subjectOf(source, hints);
  return { ...callsOf(subject, isRedlock4), open: [...subject.open], guesses: [...subject.guesses] };
}

const CONNECTING = expect.stringContaining("await sleep(200);");

describe("the call", () => {
  it("gives a wrapper the section", () => {
    expect(draft(WITH_LOCK)).toMatchObject({
      starts: [CONNECTING],
      call: ["await subject.withLock(section);"],
      candidates: [{ isWrapper: true, isNamed: true, hasLockCommand: true }],
      open: [],
    });
  });

  it("names a method of the default export without that export", () => {
    const { guesses } = draft("export default { async acquire() { return setnx() === 1; }, release() {} };");
    expect(guesses).toContain("The caller releases the lock with release() in a finally block.");
  });

  it.each([
    ["release(owner) {}", "subject.release(given.owner)", "release(owner)"],
    ["release(cb) { cb(null, 1); }", "withCallback((done) => subject.release(done))", "release(done)"],
  ])("releases in a finally block with %s", (definition, release, shown) => {
    const { call, guesses, coverage } = draft(`${ACQUIRE} export function ${definition}`);
    expect(call).toEqual([...TAKE, ...guarded(release)]);
    expect(guesses).toContain(`The caller releases the lock with ${shown} in a finally block.`);
    expect(coverage).toMatch(/acquire\(\).*release\(\)/);
  });

  it("asks for a missing release, and calls a placeholder until a run has shown the result", () => {
    expect(draft(ACQUIRE)).toMatchObject({
      call: [...TAKE, SECTION],
      open: ["Which call releases the lock that acquire() takes?"],
    });
    expect(draft(ACQUIRE, {}).call).toEqual([...TAKE, ...guarded("unknown('the release')(held)")]);
  });

  it("only logs the result in an observing run", () => {
    expect(draft(ACQUIRE, { isObserving: true }).call).toEqual([TAKE[0], ...OBSERVATION]);
  });

  it("goes to the hinted entry, and lists the other lock as independent", () => {
    const source = `${ACQUIRE} ${WITH_LOCK} export function release() {}`;
    expect(draft(source).independent).toEqual([1]);
    expect(draft(source, { ...OBSERVED, entry: 1 })).toMatchObject({
      call: [...TAKE, ...guarded("subject.release()")],
      independent: [0],
    });
  });

  it("is a placeholder without an entry", () => {
    expect(draft(ACQUIRE, { entry: null })).toMatchObject({
      starts: [CONNECTING],
      call: [expect.stringMatching(/^\/\/ Take the lock/)],
      independent: [],
      open: [expect.stringContaining("No function seems to take a lock.")],
    });
  });

  it.each([
    [false, "held.release()"],
    [true, "held.unlock()"],
  ])("uses a lone Redlock instance (version 4: %s)", (isRedlock4, release) => {
    const source = "export const a = new Redis(), b = Redlock(); new Redlock([]); const locks = new Redlock([a]);";
    expect(draft(source, {}, isRedlock4)).toMatchObject({
      call: ['const held = await local("locks").acquire(["resource"], 10000);', ...guarded(release)],
      guesses: [expect.stringContaining("covers only the Redlock instance")],
    });
  });
});

describe("an advisory lock", () => {
  const locking = (name: string, parameter: string): string =>
    `export const acquire = (${parameter}) => client.query("SELECT ${name}(1)");`;

  it("gets a transaction on the caller's connection if it lasts for one", () => {
    const source = `${locking("pg_try_advisory_xact_lock", "client")} export const count = () => db.query("SELECT 1");`;
    const { call, guesses, open } = draft(source);
    expect(call).toEqual([
      'await connection.query("BEGIN");',
      "try {",
      "  const held = await subject.acquire(connection);",
      "  if (!held) return;",
      `  ${SECTION}`,
      "} finally {",
      '  await connection.query("COMMIT");',
      "}",
    ]);
    expect(guesses).toContainEqual(expect.stringContaining("its COMMIT releases the lock"));
    expect(open).toEqual([]);
  });

  it.each([
    ["pg_try_advisory_lock", "client"],
    ["pg_try_advisory_xact_lock", ""],
  ])("gets no transaction for %s in acquire(%s)", (name, parameter) => {
    expect(draft(locking(name, parameter)).call.join()).not.toContain("BEGIN");
  });
});

describe("the start of a process", () => {
  it("calls an exported start function", () => {
    expect(draft(`${WITH_LOCK} export function init() {} export default init; function setup() {}`)).toMatchObject({
      starts: ["await subject.init();", CONNECTING],
      guesses: ["A process first calls init()."],
    });
  });

  it.each(["export function init() {} init(); use = init;", "export const init = {};"])(
    "only waits for the connection with `%s`",
    (rest) => expect(draft(WITH_LOCK + rest).starts).toEqual([CONNECTING]),
  );
});

describe("a question", () => {
  it.each(["main();", "await withLock(work);", "void main();", "for (;;) main();"])("is asked about `%s`", (line) => {
    expect(draft(`${WITH_LOCK} function main() { withLock(work); }\n${line}`).open).toEqual([
      "Line 2 may take the lock as the module loads. Should every client run it?",
    ]);
  });

  it("is not asked about other top-level code", () => {
    const rest = "function loop() { loop(); } loop(); exports.run = () => withLock(work);";
    expect(draft(WITH_LOCK + rest).open).toEqual([]);
  });

  it.each([
    ["(first, second) { await first(); await second(); }", "Which of first and second is the work"],
    ["(fn) { fn(() => unlock()); }", "fn gets an error or a callback"],
  ])("is asked about the work of withLock%s", (definition, question) => {
    expect(draft(`export async function withLock${definition}`).open).toEqual([expect.stringContaining(question)]);
  });
});
