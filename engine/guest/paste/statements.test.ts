import { expect, it } from "vitest";
import { type Statements, statementsOf } from "./statements.ts";
import { subjectOf } from "./subject.ts";

const LOAD = "const subject = await load();";
const START = "await subject.init();";
const SHARED = "All calls of a process share one instance.";
const SEPARATE = "Each call makes its own instance.";

function divide(
  call: string[],
  instances: string[],
  given: Record<string, string>,
  source = "",
): Statements & { guesses: string[] } {
  const subject = { ...subjectOf(source, {}), instances, given: new Map(Object.entries(given)) };
  const statements = statementsOf(subject, { starts: [START], call, candidates: [], independent: [], unreleased: [] });
  return { ...statements, guesses: [...subject.guesses] };
}

it("starts a module of functions once, and declares only the arguments that a call uses", () => {
  const call = ["take(given.key)", "free(given.$id)"];
  expect(divide(call, [], { key: '"key"', unused: "1", $id: "me" })).toEqual({
    setup: [LOAD, START],
    call: ['const given = { key: "key", $id: me };', ...call],
    isConcurrent: true,
    guesses: [],
  });
});

it.each(['"job"', '["job"]', "42", "[42]"])("shares an instance whose calls name the resource %s", (value) => {
  expect(divide(["lock.take(given.$key)"], ["new Lock(given.ttl)"], { ttl: "5", $key: value })).toEqual({
    setup: [LOAD, "const given = { ttl: 5 };", "const lock = new Lock(given.ttl);", START],
    call: [`const given = { $key: ${value} };`, "lock.take(given.$key)"],
    isConcurrent: true,
    guesses: [SHARED],
  });
});

it.each([
  ["only the constructor gets the resource", "new Lock(given.key)", "lock.take()", '"job"'],
  ["the instance has its own connection", "new Lock(connection)", "lock.take(given.key)", "42"],
  ["the argument differs between clients", "new Lock()", "lock.take(given.key)", "`key42`"],
  ["the argument is a duration", "new Lock()", "lock.take(given.key)", "4200"],
])("makes an instance for each call if %s", (_, instance, call, key) => {
  expect(divide([call], [instance], { key })).toMatchObject({
    setup: [LOAD],
    call: [`const given = { key: ${key} };`, `const lock = ${instance};`, START, call],
    guesses: [SEPARATE],
  });
});

it("makes one call at a time if a helper lends the only connection", () => {
  const source = 'import { withClient } from "./db"; withClient((c) => c.query("SELECT pg_advisory_lock(1)"));';
  const { isConcurrent, guesses } = divide([], [], {}, source);
  expect(isConcurrent).toBe(false);
  expect(guesses).toContain("A process makes one call at a time.");
});
