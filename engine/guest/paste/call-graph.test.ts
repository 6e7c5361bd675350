import { expect, it } from "vitest";
import type { Node } from "../tree.ts";
import { CallGraph, contains, literalsIn } from "./call-graph.ts";
import { readModule } from "./module.ts";
import { Uses } from "./uses.ts";

/** The code that the module's function `main` reaches. */
function reachedIn(source: string): { graph: CallGraph; code: Node[] } {
  const uses = new Uses(readModule(source).tree);
  const graph = new CallGraph(uses);
  return { graph, code: graph.reachedFrom(uses.functionNamed("main") as Node) };
}

const A = "class A { take() { a(); } }";
const B = "class B { take() { b(); } }";

it.each([
  [
    "a chain of functions",
    "function main() { f(); } const f = () => g(); function g() { a(); } function h() { b(); }",
    "a",
  ],
  ["a cycle", "function main() { f(); } function f() { main(); a(); }", "a"],
  ["a function that is passed on", "function main() { retry(f); } function f() { a(); }", "a retry"],
  ["a constant", "const id = a(); const other = b(); function main() { return id; }", "a"],
  ["an object without methods", "const options = { id: a() }; function main() { return options; }", "a"],
  ["a variable without a value", "let f; function main() { f(); }", "f"],
  ["a parameter that hides a function", "function f() { a(); } function main(f) { f(); }", "f"],
  ["a local that hides a function", "function f() { a(); } function main() { const f = () => b(); f(); }", "b"],
  ["a local before the hidden function", "function main() { const f = () => b(); f(); } function f() { a(); }", "b"],
  ["another function's local", "function g() { const f = () => a(); } function main() { f(); }", "f"],
  ["a field with a function's name", "function f() { a(); } function main() { return { f: 1 }; }", ""],
  ["a client's method with a function's name", "function set() { a(); } function main() { redis.set(); }", "set"],
  ["one method of an object", "const o = { f() { a(); }, g() { b(); } }; function main() { o.f(); }", "a"],
  [
    "one method of a class",
    "const C = class { static f() { a(); } static g() { b(); } }; const main = () => C.f();",
    "a",
  ],
  ["a property that is no function", "const o = { id: a(), g() {} }; function main() { return job.id; }", ""],
  ["a default value with a method's name", "function g(take = () => a()) {} function main() { redis.take(); }", "take"],
  ["a class field", "class C { id = a(); other; main() { return [this.id, this.other]; } }", "a"],
  ["a method of the same class", `${A} class C { take() { c(); } main() { this.take(); } }`, "c"],
  ["a method of the same object", `${A} const o = { take() { c(); }, main() { self.take(); } };`, "c"],
  ["an object inside a class", `${A} class C { take() { c(); } main() { return { f: () => this.take() }; } }`, "c"],
  ["an inherited method", `${A} class C extends A { main() { this.take(); } }`, "a"],
  [
    "a prototype's method",
    "C.prototype.take = function () { a(); }; C.prototype.main = function () { this.take(); };",
    "a",
  ],
  ["an instance of one of two classes", `${A} ${B} const lock = new B(); function main() { lock.take(); }`, "B b"],
  ["one of two objects", `${A} const o = { take() { c(); } }; function main() { o.take(); }`, "c"],
  ["a CommonJS export", `${A} exports.take = () => c(); function main() { exports.take(); }`, "c"],
  ["an argument that only one class fits", `${A} function main(lock) { lock.take(); }`, "a"],
  [
    "a factory's result that only one class fits",
    `${A} const lock = makeLock(); const main = () => lock.take();`,
    "a makeLock",
  ],
  ["an argument that two classes fit", `${A} ${B} function main(lock) { lock.take(); }`, "take"],
  ["an instance of a library's class", `${A} const lock = new Mutex(); function main() { lock.take(); }`, "Mutex take"],
  ["a client's method with a sibling's name", "class C { take() { c(); } main() { this.client.take(); } }", "take"],
  [
    "a script that is defined on the client",
    'redis.defineCommand("take", {}); redis.on("take", f); class C { take() { c(); } main() { redis.take(); } }',
    "defineCommand take",
  ],
])("finds the outside calls for %s", (_, source, calls) => {
  const { graph, code } = reachedIn(source);
  expect([...new Set(graph.outsideCallsIn(code))].sort().join(" ")).toBe(calls);
});

it("lists the strings, templates and option names that a function reaches", () => {
  const { code } = reachedIn(
    'const LUA = `del`; const OTHER = "get"; const main = () => f("PX", 5, { NX: yes }, LUA);',
  );
  expect(literalsIn(code).split("\n").sort()).toEqual(["NX", "PX", "del"]);
});

it.each([
  [2, 5, true],
  [3, 4, true],
  [1, 5, false],
  [2, 6, false],
])("the range from 2 to 5 contains that from %i to %i: %s", (start, end, expected) => {
  expect(contains({ start: 2, end: 5 } as Node, { start, end } as Node)).toBe(expected);
});
