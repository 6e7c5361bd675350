import { describe, expect, it } from "vitest";
import { injectedClass, memberOf, moduleAt, type Origin } from "./origins.ts";

const IMPORTED = {
  "./a > ./es": "export const n = 1; export default 2;",
  "./a > ./common": "module.exports = { n: 3 };",
  "./a > ./named": "exports.n = 4;",
  "./a > ./value": "export const value = 5;",
  "./a > ./client": 'export const value = require("pg").Pool();',
  "./a > ./broken": "export const = ;",
};

function textOf(origin: Origin | undefined): string {
  if (origin === undefined) return "absent";
  if (origin.kind === "written") return origin.file.textOf(origin.node);
  if (origin.kind === "package") return `package ${origin.name}${origin.path}`;
  return origin.kind === "module" ? `module ${origin.file.key}` : origin.kind;
}

const exportOf = (source: string, name = "value"): Origin | undefined =>
  memberOf(moduleAt({ ...IMPORTED, "./a": source }, "", "./a"), name);

describe("an export", () => {
  it.each([
    ["export const other = 0, value = 1;", "1"],
    ["export function value() {}", "function value() {}"],
    ["const n = 1; export { n as value };", "1"],
    ["const value = 1; export const other = 2;", "unclear"],
    ["exports.value = 1;", "1"],
    ["module.exports.value = 1;", "1"],
    ["exports.value = 1; exports.value = 2;", "unclear"],
    ["module.exports = { value: 1 };", "1"],
    ["module.exports = { value: 1 }; module.exports.value = 2;", "2"],
    ["module.exports = { value: 1 }; module.exports.other = 2;", "1"],
    ['export { n as value } from "./es";', "1"],
    ['export { default as value } from "./es";', "2"],
    ['export * as value from "./es";', "module ./a > ./es"],
    ['export * as other from "./value";', "unclear"],
    ['import "./value";', "unclear"],
    ['export * from "pg"; export * from "./es"; export * from "./value";', "5"],
    ['export * from "redis"; export * from "./client";', "package pg.Pool()"],
    ['export * from "./absent"; export * from "./value";', "5"],
    ['export * from "./absent"; export * from "./es";', "absent"],
    ['export * from "pg";', "unclear"],
  ])("of `%s` is %s", (source, origin) => expect(textOf(exportOf(source))).toBe(origin));

  it("is the whole of module.exports if it is the default", () => {
    expect(textOf(exportOf("module.exports = f; module.exports.n = 1;", "default"))).toBe("f");
  });

  it("is not looked up for a package that the pasted module imports itself", () => {
    expect(moduleAt({}, "", "pg")).toBeUndefined();
  });
});

it.each([
  ['import { n as x } from "./es";', "x", "1"],
  ['import x from "./es";', "x", "2"],
  ['import * as x from "./es";', "x.n", "1"],
  ['import x from "./common";', "x", "{ n: 3 }"],
  ['import { n } from "./common";', "n", "3"],
  ['import x from "./named";', "x.n", "4"],
  ['import { n } from "./broken";', "n", "unclear"],
  ['import { n } from "./absent";', "n().m", "absent"],
  ['import x from "pg";', "new x.Pool().connect()", "package pg.Pool().connect()"],
  ['const { other, n: x } = require("./es");', "x", "1"],
  ['import x from "./absent";', "x", "absent"],
  ["const { ...x } = { n: 1 };", "x", "unclear"],
  ["", 'y ? require("./absent") : require("pg")', "package pg"],
  ["", 'y ? require("pg") : require("pg")', "package pg"],
  ['const x = require("./es");', "x()", "x()"],
  ['const x = require("./common");', "x", "{ n: 3 }"],
  ["const [x] = [1];", "x", "unclear"],
  ["const { x = 2 } = { x: 1 };", "x", "unclear"],
  ["let x;", "x", "unclear"],
  ["let x = 1; x = 2;", "x", "unclear"],
  ["let x = 1; x++;", "x", "unclear"],
  ["let x = 1, y; y++; y = x + 1; x === 2;", "x", "1"],
  ["const x = {}; x.n = 2;", "x", "unclear"],
  ["const x = {}; Object.assign(x, y);", "x", "unclear"],
  ["const x = {}; Object.assign(y, x); log(x); xy.n = 2;", "x", "{}"],
  ["", "global", "global"],
  ["const x = { n: 1 };", "await (x?.n)", "1"],
  ["", "(global.n = 1)", "1"],
  ["const x = Object.freeze({ n: 1 }, 2);", "x.n", "1"],
  ["const x = { ...y, n: 1, n: 2, m: 3 };", "x.n", "2"],
  ["const x = { n: 1, ...y };", "x.n", "x.n"],
  ["const x = { n: 1, [y]: 2 };", "x.n", "x.n"],
  ["const x = { n: 1 };", "x[n]", "x[n]"],
  ["const x = { m: 1, get n() { return this.m; } };", "x.n", "1"],
  ["const x = { n: 1, f() { this.n; } }; function g() { this.n = 2; }", "x.n", "1"],
  ["class X { n = 1; }", "new X().n", "1"],
  ["const X = class { constructor() { this.n = 1; } f() { return this.n; } };", "new X().f()", "1"],
  ["class X { n = 1; f() { this.n = 2; } }", "X.n", "X.n"],
  ["", "this", "unclear"],
  ["const f = () => 1;", "f()", "1"],
  ["const x = 1; function f() { const x = 2; return x; }", "f()", "2"],
  ["const x = 1; function f(y) { { const x = 2; } return x; }", "f()", "1"],
  ["const x = 1; const f = (x) => x;", "f(2)", "f(2)"],
  ["const x = 1; const f = ({ x }) => x;", "f(y)", "f(y)"],
  ["function f() { const g = () => { return 2; }; return 1; }", "f()", "1"],
  ["function f() { if (y) return 1; }", "f()", "f()"],
  ["function f() { return 1; return; }", "f()", "f()"],
  ["const f = 1;", "f()", "f()"],
  ["const x = y, y = x;", "x", "unclear"],
  ["", "y ? 1 : 2", "y ? 1 : 2"],
])("after `%s`, follows %s to %s", (declarations, expression, origin) => {
  expect(textOf(exportOf(`${declarations} export const value = ${expression};`))).toBe(origin);
});

describe("a client with several sources", () => {
  const clientAfter = (source: string): Origin | undefined =>
    exportOf(`import Redis from "ioredis"; ${source} export const value = get();`);

  it.each([
    "let c = null; function get() { if (!c) c = new Redis(); return c; }",
    "let c; function get() { if (c) return c; c = new Redis(); return c; }",
    "const get = () => globalThis.redis ?? new Redis();",
    "const get = () => (Redis.isReady ? new Redis() : null);",
    "let c; if (url) c = new Redis(url); else c = new Redis(); const get = () => c;",
    'const get = () => (url ? new Redis(url) : new Redis().on("error", log));',
  ])("is followed in `%s`", (source) => expect(textOf(clientAfter(source))).toBe("package ioredis()"));

  it.each(["{}", "new Fake()", "class {}", "new Redis.Cluster()", "c.duplicate()", "Redis"])(
    "is not followed if the other source is %s",
    (other) =>
      expect(clientAfter(`const c = new Redis(); const get = () => (y ? c : ${other});`)?.kind).toBe("written"),
  );

  it("keeps the call that has its options", () => {
    const client = clientAfter('const get = () => new Redis(6380).on("error", log);');
    expect(client?.kind === "package" && textOf(client.calls[0])).toBe("new Redis(6380)");
  });
});

it.each([
  ['import { Cache } from "./a"; (cache: Cache)', "class Cache {}"],
  ["import type { One, Cache, Other } from './a'; (cache?: Cache)", "class Cache {}"],
  ['import Store from "./a"; (cache: Store)', "class Main {}"],
  ['import { Cache } from "./a"; (mycache: Cache)', "absent"],
  ['import { CacheKey } from "./a"; (cache: Cache)', "absent"],
  ['import { Plain } from "./a"; (cache: Plain)', "absent"],
  ['import { Cache } from "./absent"; (cache: Cache)', "absent"],
])("finds the class of the injected cache in `%s`: %s", (source, origin) => {
  const files = { "./a": "export class Cache {} export default class Main {} export const Plain = {};" };
  expect(textOf(injectedClass(files, source, "cache"))).toBe(origin);
});
