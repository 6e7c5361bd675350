import { expect, it } from "vitest";
import {
  clientKindOf,
  libraryOfFiles,
  libraryOfImportedClient,
  optionsIn,
  peculiaritiesOf,
} from "./imported-clients.ts";
import { readModule } from "./module.ts";
import { memberOf, moduleAt, type Origin } from "./origins.ts";
import { Uses } from "./uses.ts";

const IOREDIS = 'import Redis from "ioredis";';
const NODE_REDIS = 'import { createClient } from "redis";';

const originOf = (expression: string, rest = ""): Origin | undefined =>
  memberOf(moduleAt({ "./db": `const value = ${expression}; exports.value = value; ${rest}` }, "", "./db"), "value");

it.each([
  ["ioredis", "ioredis", ["()", ".default()", ".Redis()", '().on("error", log).once("ready", log)']],
  ["redis", "redis", [".createClient()", ".createClient().connect()"]],
  ["redis", "@redis/client", [".createClient()"]],
  ["@upstash/redis", "@upstash/redis", [".Redis()", ".Redis.fromEnv()"]],
  ["@upstash/redis", "@upstash/redis/cloudflare", [".Redis()"]],
  ["@upstash/redis", "@vercel/kv", [".kv", ".createClient()"]],
  ["etcd3", "etcd3", [".Etcd3()"]],
  ["Redlock", "redlock", ["()", ".default()"]],
  ["pg.Pool", "pg", [".Pool()"]],
  ["pg.Client", "pg", [".Client()"]],
])("recognizes a client of %s from %s, but not its member or another package's client", (kind, name, paths) => {
  for (const path of paths) {
    expect(clientKindOf(originOf(`require("${name}")${path}`)), path).toBe(kind);
    expect(clientKindOf(originOf(`require("${name}")${path}.other`)), path).toBeUndefined();
    expect(clientKindOf(originOf(`require("mock-${name}")${path}`)), path).toBeUndefined();
  }
});

it.each(['require("ioredis").Cluster()', 'require("redis").createCluster()', "{}", 'require("./absent")'])(
  "does not take %s for a client",
  (expression) => expect(clientKindOf(originOf(expression))).toBeUndefined(),
);

it.each([
  ["{ url, host, hosts, port, user, username, password, tls, db, connectionString, connectionName, lazyConnect }", []],
  ["{ host, keyPrefix, hostTimeout, transport }", ["keyPrefix", "hostTimeout", "transport"]],
  ["{ socket: { host, reconnectStrategy } }", ["reconnectStrategy"]],
  ["{ ...{ port, keyPrefix }, commandTimeout }", ["keyPrefix", "commandTimeout"]],
  ['require("config")', []],
  ['require("./absent")', []],
])("finds the options beyond an address and a login in %s", (expression, options) => {
  expect(optionsIn(originOf(expression)).map(({ name }) => name)).toEqual(options);
});

it.each([
  ["new Redis()", "log();", []],
  ["new Redis(url, { port, keyPrefix })", "", ["decisive keyPrefix"]],
  ["new Redis()", 'value.defineCommand("take", {});', ["commands of its own"]],
  ["new Redlock([a])", "", []],
  ["new Redlock([a], { retryCount })", "", ["guessed retryCount"]],
  [
    "new Redis({ maxRetriesPerRequest: 2 + 1, retryStrategy() {} })",
    "",
    ["given maxRetriesPerRequest", "guessed retryStrategy"],
  ],
  ["new Redlock([a, b, c])", "", ["a list of servers"]],
  ["new Redlock([...clients])", "", ["a list of servers"]],
  ['new Redlock(require("./absent"))', "", ["a list of servers"]],
  ['require("@vercel/kv").kv', "", []],
  ['require("./absent")', "", []],
])("lists how %s %s differs from a default client", (expression, rest, differences) => {
  const imports = 'const Redis = require("ioredis"); const Redlock = require("redlock");';
  const { options, others } = peculiaritiesOf(originOf(expression, imports + rest));
  expect([...options.map(({ is, name }) => `${is} ${name}`), ...others]).toEqual(differences);
});

const FILES = {
  "./io": `${IOREDIS} export const io = new Redis(); export const get = () => io; export class Db { client = io; }`,
  "./node": `${NODE_REDIS} export default createClient();`,
  "./pg": 'import pg from "pg"; export const pool = new pg.Pool();',
  "./broken": "export const redis",
};

it.each([
  ['import { io } from "./io"; io.set(key);', "ioredis"],
  ['import node from "./node"; node.set(key);', "redis"],
  ['const { io } = require("./io");', "ioredis"],
  ['import * as db from "./io"; db.io.set(key);', "ioredis"],
  ['import { get } from "./io"; get().set(key);', "ioredis"],
  ['import { Db } from "./io"; new Db().client.set(key);', "ioredis"],
  ['import { io } from "./io"; import { pool } from "./pg"; log(io, pool);', "ioredis"],
  ['import { io } from "./io"; import node from "./node"; log(io, node);', undefined],
  ['import { get } from "./io"; log(get);', undefined],
  ['import { redis } from "./broken"; redis.set(key);', undefined],
  ['import { redis } from "./absent"; redis.set(key);', undefined],
])("the client that %s takes is of the library %s", (source, library) => {
  const uses = new Uses(readModule(source).tree);
  expect(libraryOfImportedClient(uses, FILES)).toBe(library);
});

it.each([
  [["ioredis", "pg"], "ioredis"],
  [["redis"], "redis"],
  [["@redis/client"], "redis"],
  [["redis", "@redis/client"], "redis"],
  [["@upstash/redis"], "@upstash/redis"],
  [["@vercel/kv"], "@upstash/redis"],
  [["ioredis", "redis"], undefined],
  [["redis-mock"], undefined],
])("files that import %j use the library %s", (names, library) => {
  const files = Object.fromEntries(names.map((name, i) => [`./${i}`, `require("${name}");`]));
  expect(libraryOfFiles({ ...files, "./broken": FILES["./broken"] })).toBe(library);
});

it("gives a client that is made in two places only their common options, and keeps a decisive one of either", () => {
  const places = `url ? new Redis(url, { commandTimeout: 5, connectTimeout: 1 })
    : new Redis({ commandTimeout: 5, connectTimeout: 2, keyPrefix: "a" })`;
  const { options } = peculiaritiesOf(originOf(places, IOREDIS));
  expect(options.map(({ name, is }) => `${name} ${is}`)).toEqual([
    "commandTimeout given",
    "connectTimeout guessed",
    "keyPrefix decisive",
  ]);
});
