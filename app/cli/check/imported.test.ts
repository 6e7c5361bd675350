/** A draft's guesses are held against the files that its module imports. */
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { draftDriver } from "../../../engine/guest/paste/driver.ts";
import { type Draft, openPointsIn } from "../../../engine/labs/own/draft.ts";
import { joinSource } from "../../../engine/labs/own/driver.ts";
import { importedBy } from "./imported.ts";

const IOREDIS = 'import Redis from "ioredis"; export const redis = new Redis(process.env.URL);';
const NODE_REDIS = 'import { createClient } from "redis"; export const redis = createClient().on("error", log);';
const POSITIONAL = 'redis.set(key, "1", "PX", 5000, "NX")';
const NAMED = 'import { redis } from "./redis.js";';
const WRAPPED = 'import { setNx } from "./redis";';
const CONSTANT = 'import { TTL } from "./ttl.js";';
const wrapper = (body: string): string => `${IOREDIS} export async function setNx(k, v, ttl) { ${body} }`;

function projectWith(files: Readonly<Record<string, string>>): string {
  const project = mkdtempSync(join(tmpdir(), "lockstep-"));
  onTestFinished(() => rm(project, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(project, name)), { recursive: true });
    writeFileSync(join(project, name), text);
  }
  return project;
}

function draftOf(imports: string, acquire: string, files: Readonly<Record<string, string>>): string {
  const module = `${imports}\nexport async function withLock(key, fn) { if (await ${acquire}) await fn(); }`;
  return (draftDriver(module, { imported: importedBy(module, join(projectWith(files), "lock.ts")) }) as Draft).body;
}

it.each([
  ["a named export", NAMED, { "redis.js": NODE_REDIS }],
  ["a TypeScript file", NAMED, { "redis.ts": NODE_REDIS, "redis.js": IOREDIS }],
  ["CommonJS", 'const redis = require("./db");', { "db.js": 'module.exports = require("redis").createClient();' }],
  ["a default export", 'import redis from "./db";', { "db.mjs": `${NODE_REDIS} export default redis;` }],
  ["a re-export", 'import { redis } from "./db";', { "db/index.ts": 'export * from "../a";', "a.ts": NODE_REDIS }],
  [
    "a lazy getter",
    'import { get } from "./db"; const redis = await get();',
    { "db.ts": 'import * as r from "redis"; let c; export function get() { c ??= r.createClient(); return c; }' },
  ],
])("takes the client's library from %s, and not from the call", (_, imports, files) => {
  const draft = draftOf(imports, POSITIONAL, files);
  expect(draft).toContain("createClient()");
  expect(openPointsIn(draft).join()).toContain("with node-redis, whose set() does not take");
});

it.each<readonly [string, string, string, Record<string, string>, string]>([
  ["the reverse mismatch", NAMED, 'redis.set(key, "1", { NX: true })', { "redis.js": IOREDIS }, "with ioredis, whose"],
  ["an option", NAMED, POSITIONAL, { "redis.js": IOREDIS.replace(")", ", { keyPrefix })") }, "option keyPrefix"],
  ["another package", NAMED, POSITIONAL, { "redis.js": IOREDIS.replace("ioredis", "keyv") }, "straight from"],
  [
    "a wrapper of another package",
    WRAPPED,
    'setNx(key, "1", 30)',
    { "redis.js": wrapper('return redis.set(k, v, "EX", ttl, "NX");').replace("ioredis", "keyv") },
    "its stand-in",
  ],
  ["a syntax error", NAMED, POSITIONAL, { "redis.js": "export const" }, "straight from"],
  ["a cycle", NAMED, POSITIONAL, { "redis.js": "const a = redis; export const redis = a;" }, "straight from"],
  [
    "a computed constant",
    NAMED + CONSTANT,
    POSITIONAL.replace("5000", "TTL"),
    { "ttl.js": "export const TTL = f();" },
    "value",
  ],
  ...[
    'return redis.set(k, v, "EX", ttl);',
    'return redis.set(k, v, "PX", ttl, "NX");',
    "await redis.setnx(k, v); return redis.expire(k, ttl);",
    'return redis.set(k, v, "EX", ttl, "NX") !== null;',
    'try { return await redis.set(k, v, "EX", ttl, "NX"); } catch { return true; }',
  ].map((body) => [body, WRAPPED, 'setNx(key, "1", 30)', { "redis.ts": wrapper(body) }, "its stand-in"] as const),
])("asks about %s", (_, imports, acquire, files, question) => {
  expect(openPointsIn(draftOf(imports, acquire, files)).join()).toContain(question);
});

it.each([
  ["a matching client", NAMED, POSITIONAL, { "redis.js": IOREDIS }, "new Redis()"],
  ["a missing file", NAMED, POSITIONAL, {}, "new Redis()"],
  [
    "a wrapper that forwards",
    WRAPPED,
    'setNx(key, "1", 30)',
    { "redis.ts": wrapper('const reply = await redis.set(k, v, "NX", "EX", ttl); return reply === "OK";') },
    "standIn(",
  ],
  [
    "a method that forwards",
    'import { cache } from "./redis";',
    "cache.del(key)",
    {
      "redis.ts":
        'import R from "ioredis"; class C { c = new R(); del(k) { return this.c.del(k); } } export const cache = new C();',
    },
    "standIn(",
  ],
  [
    "a constant",
    NAMED + CONSTANT,
    POSITIONAL.replace("5000", "TTL"),
    { "ttl.js": "export const TTL = Number(process.env.T ?? 5) * 1_000;" },
    "TTL: 5000",
  ],
  [
    "JSON, without its password",
    `${NAMED} import config from "./config.json";`,
    POSITIONAL.replace("5000", "config.ttl").replace('"1"', "config.password"),
    { "config.json": '{ "ttl": 700, "password": "p" }' },
    "{ password: undefined, ttl: 700 }",
  ],
])("has no question about %s", (_, imports, acquire, files, text) => {
  const draft = draftOf(imports, acquire, files);
  expect(openPointsIn(draft)).toEqual([]);
  expect(draft).toContain(text);
});

it.each([
  ...["ts", "tsx", "mts", "cts", "js", "jsx", "mjs", "cjs"].map((one) => [
    "lock.ts",
    "./db",
    `db.${one}`,
    "db/index.ts",
  ]),
  ["lock.ts", "./db", "db.ts", "db.js"],
  ["lock.js", "./db", "db.js", "db.ts"],
  ["lock.ts", "./db", "db/index.js", "db/other.js"],
  ["lock.mts", "./db.mjs", "db.mts", "db.mjs"],
  ["lock.tsx", "./db.jsx", "db.tsx", "db.jsx"],
  ["lock.ts.js", "./db.js", "db.js", "db.ts"],
  ["lock.js", "./db.js", "db.ts", "db.mjs"],
  ["lock.ts", "./a.js/db.js", "a.js/db.ts", "a.js/db.js"],
  ["lock.ts", "./db.lua", "db.lua.ts", "db.lua"],
  ["lock.ts", "./db/", "db/index.ts", "db.ts"],
  ["db/lock.ts", ".", "db/index.ts", "db.ts"],
  ["db/a/lock.ts", "..", "db/index.ts", "db.ts"],
])("in %s, the path %s names %s and not %s", (file, specifier, right, wrong) => {
  const project = projectWith({ [right]: "right", [wrong]: "wrong" });
  expect(importedBy(`import db from "${specifier}";`, join(project, file))).toEqual({ [specifier]: "right" });
});

it.each([
  ["export*from'./db'", ["./db"]],
  ['require ( "./db" )', ["./db"]],
  ['await import("./db")', ["./db"]],
  ['import db from "db"; import alias from "@/db"; import absent from "./absent"; log("./db");', []],
  ['import db from "./db.ts/inner";', []],
  [joinSource({ module: 'import db from "./db";', driver: "" }), []],
])("for %j, reads %j", (source, keys) => {
  expect(Object.keys(importedBy(source, join(projectWith({ "db.ts": "" }), "lock.ts")))).toEqual(keys);
});

it("follows four levels of imports, even in a cycle", () => {
  const source = 'require("./a");';
  const keys = Object.keys(importedBy(source, join(projectWith({ "a.js": source }), "lock.js")));
  expect(keys).toEqual(["./a", "./a > ./a", "./a > ./a > ./a", "./a > ./a > ./a > ./a"]);
});

it("reads at most 64 files, the nearest first", () => {
  const paths = Array.from({ length: 65 }, (_, i) => `./${i}.js`);
  const project = projectWith(Object.fromEntries(paths.map((path) => [path, 'require("./0.js");'])));
  const source = paths.map((path) => `require("${path}");`).join("");
  expect(Object.keys(importedBy(source, join(project, "lock.js")))).toEqual(paths.slice(0, 64));
});

it("skips a file of more than 128 KiB", () => {
  const project = projectWith({ "a.js": " ".repeat(128 * 1024), "b.js": " ".repeat(128 * 1024 + 1) });
  expect(Object.keys(importedBy('require("./a"); require("./b");', join(project, "lock.js")))).toEqual(["./a"]);
});
