import { expect, it } from "vitest";
import {
  checkClient,
  checkOptions,
  checkSetting,
  checkWrapper,
  constantIn,
  type Imported,
  isSteady,
  isUnique,
  readsEnvironment,
  sleepsForMs,
} from "./evidence.ts";
import type { ClientKind } from "./imported-clients.ts";
import { memberOf, moduleAt, type Origin } from "./origins.ts";
import { type Subject, subjectOf } from "./subject.ts";

const IOREDIS = 'new (require("ioredis"))()';
const NODE_REDIS = 'require("redis").createClient()';
const ABSENT = 'require("./absent")';
const UNCONFIRMED = "Its definition in your project does not confirm that.";

/** A module imports `name` from a file that defines it, and uses it in `code`. */
function importOf(name: string, definition: string, code = `log(${name})`): [Subject, Imported] {
  const imported = { "./file": `export const ${name} = ${definition};` };
  const subject = subjectOf(`import { ${name} } from "./file"; ${code}`, { imported });
  const use = subject.uses.of(subject.uses.references(name)[0]);
  return [subject, { name, use, where: "./file", origin: memberOf(moduleAt(imported, "", "./file"), name) }];
}

it.each([
  [
    "a unique ID",
    isUnique,
    ["() => crypto.randomUUID()", 'require("uuid").v4', 'require("crypto").randomUUID'],
    ["() => 1", "f"],
  ],
  [
    "the same key everywhere",
    isSteady,
    ['(id) => "lock:" + id', "(rapid) => rapid"],
    [
      "() => Date.now()",
      "() => process.pid",
      "() => os.hostname()",
      "() => n++",
      "() => Math.random()",
      "() => makeUUID()",
      'require("keys").of',
    ],
  ],
  ["the environment", readsEnvironment, ["(name) => process.env[name]"], ["(name) => settings[name]"]],
  [
    "a wait in milliseconds",
    sleepsForMs,
    ["(ms) => new Promise((done) => setTimeout(done, ms))"],
    [
      "(s) => new Promise((done) => setTimeout(done, s * 1000))",
      "(s) => { s *= 1000; setTimeout(done, s); }",
      "() => {}",
    ],
  ],
])("tells whether a definition gives %s", (_, isConfirmed, confirming, others) => {
  const confirms = (definition: string): boolean => isConfirmed(importOf("f", definition)[1].origin as Origin);
  expect([...confirming, ...others].filter(confirms)).toEqual(confirming);
});

it.each([
  ["TTL", "5 * 1000", "log(TTL)", "5000"],
  ["KEY", '"jobs"', "KEY.trim()", '"jobs"'],
  ["LIMIT", "null", "LIMIT?.max", "null"],
  ["DELAYS", "[1, 2]", "DELAYS[0]", "[1, 2]"],
  ["config", "{ ttl: 1 }", "config;", '{ "ttl": 1 }'],
  ["config", "{ ttl: 1 }", "log(config, config.ttl)", '{ "ttl": 1 }'],
  ["config", "{ ttl: 1 }", "log(config.ttl, config.missing)", '{ "ttl": 1 }'],
  ["dbUserLimit", "3", "log(dbUserLimit)", "3"],
])("copies the constant %s = %s for %s", (name, definition, code, text) => {
  expect(constantIn(...importOf(name, definition, code))).toBe(text);
});

it.each<readonly [string, string, string, string | undefined]>([
  ["a computed value", "TTL", "compute()", undefined],
  ["a value that only the environment gives", "TTL", "Number(process.env.TTL)", undefined],
  ["an object whose members are read one by one", "config", "{ ttl: 1, other: 2 }", "log(config.ttl)"],
  ["a client's options", "options", "{ db: 1 }", "new Redis(options)"],
  ["a URL under any name", "target", '"redis://example.test"', undefined],
  ["an object with a secret", "config", '{ secret: "s" }', undefined],
  ...["REDIS_HOST", "password", "apiKey", "API_KEY", "dbUser", "PG_USERNAME", "REDIS_TLS"].map(
    (name) => [name, name, '"x"', undefined] as const,
  ),
])("does not copy %s into the driver", (_, name, definition, code) => {
  expect(constantIn(...importOf(name, definition, code))).toBeUndefined();
});

it("guesses that the variable of a setting with a default is unset", () => {
  const [subject, imported] = importOf("TTL", "process.env.LOCK_TTL ?? 5000");
  expect(constantIn(subject, imported)).toBe("5000");
  expect([...subject.guesses]).toEqual(["LOCK_TTL is unset."]);
});

const PER_CLIENT = "`owner-${me}`";

it.each([
  ["TTL", "compute()", "10000", [`Does TTL have the value 10000? ${UNCONFIRMED}`]],
  ["TTL", "Math.random()", "10000", [`Does TTL have the value 10000? ${UNCONFIRMED}`]],
  ["TTL", "process.env.TTL", "10000", []],
  ["TTL", ABSENT, "10000", []],
  ["REDIS_HOST", "compute()", '"localhost"', []],
  ["owner", '"worker"', PER_CLIENT, [`Does owner differ between processes? ${UNCONFIRMED}`]],
  ["owner", "randomUUID()", PER_CLIENT, []],
  ["owner", "process.env.POD", PER_CLIENT, []],
])("compares %s = %s with the invented value %s", (name, definition, value, questions) => {
  const [subject, imported] = importOf(name, definition);
  checkSetting(subject, imported, value);
  expect([...subject.open]).toEqual(questions);
});

const lacks = (what: string): string =>
  `Your project gives db ${what}, and the driver does not. Does the lock behave the same without that?`;
const misfit = (library: string): string =>
  `Your project makes db with ${library}, whose set() does not take its options in the module's form. Is that the client that the lock uses?`;

it.each([
  ["{ host, port }", []],
  ["{ host, keyPrefix, commandTimeout }", [lacks("the option keyPrefix")]],
])("compares the options %s with the defaults", (definition, questions) => {
  const [subject, imported] = importOf("db", definition);
  checkOptions(subject, imported);
  expect([...subject.open]).toEqual(questions);
});

it.each<[string, ClientKind, string, string[]]>([
  [IOREDIS, "ioredis", 'db.set(k, v, "NX"); db.set(k, v); db.set(k, v, mode)', []],
  [IOREDIS, "ioredis", "db.get(k)", []],
  [NODE_REDIS, "redis", "db.set(k, v, { NX: true }); db.set(k, v, options)", []],
  [NODE_REDIS, "redis", 'db.set(k, v, "EX", 5)', []],
  [ABSENT, "ioredis", "db.set(k, v, { NX: true })", []],
  ['new (require("etcd3").Etcd3)()', "etcd3", "db.set(k, v, { a })", []],
  [IOREDIS, "ioredis", "db.set(k, v); db.set(k, v, { NX: true })", [misfit("ioredis")]],
  [NODE_REDIS, "redis", 'db.set(k, v, "NX")', [misfit("node-redis")]],
  [IOREDIS.replace("()", "({ keyPrefix })"), "ioredis", "db.get(k)", [lacks("the option keyPrefix")]],
  [
    IOREDIS,
    "redis",
    "db.get(k)",
    ["Your project makes db with ioredis, and the driver with node-redis. Which is right?"],
  ],
  ["connect()", "redis", "db.get(k)", [`Does db come straight from node-redis? ${UNCONFIRMED}`]],
])("compares the client %s with the driver's %s in %s", (definition, kind, code, questions) => {
  const [subject, imported] = importOf("db", definition, code);
  checkClient(subject, imported, kind);
  expect([...subject.open]).toEqual(questions);
});

it.each([
  ["del", []],
  ["get", [`Does remove() behave like its stand-in in the driver? ${UNCONFIRMED}`]],
])("compares a wrapper of %s with a stand-in that deletes", (command, questions) => {
  const [subject, imported] = importOf("remove", `(key) => ${IOREDIS}.${command}(key)`, "remove(key)");
  checkWrapper(subject, imported, "(key) => redis.del(key)");
  expect([...subject.open]).toEqual(questions);
});
