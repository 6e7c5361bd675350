/** The real Redis clients in a lab: their diagnoses, their lines, and the features that are refused. */
import { expect, it } from "vitest";
import { sample } from "../../e2e/fixtures/own-locks/samples.ts";
import { ALL_SYSTEMS } from "../run/systems.ts";
import { isOtherRuntime, librariesIn, versionsIn } from "../systems/all/libraries.ts";
import { diagnosisOf } from "../verify/search/diagnosis.ts";
import { ownLab } from "../verify/search/own/lab.ts";
import { probedResultsOf, searchOf } from "../verify/search/testing.ts";
import { compile } from "./compile.ts";
import type { GuestEffect } from "./protocol.ts";
import { effectsOf, labOfText, programOf, runtime, START } from "./testing.ts";

const withIoredis = (body: string): string => programOf(body, 'import Redis from "ioredis";');
const withNodeRedis = (body: string): string => programOf(body, 'import * as redis from "@redis/client";');
const connected = (body: string): string => withNodeRedis(`const r = await redis.createClient().connect(); ${body}`);

/** What a program sends to a server that accepts connections and never replies. */
function trafficOf(text: string): string[] {
  const guest = runtime.guest(compile(text));
  const clocks = { mono: 0, wall: 0 };
  const follow = (effect: GuestEffect): string[] => {
    if (effect.type === "failed") throw new Error(effect.message);
    if (effect.type === "transmit") return [[effect.line, ...(effect.data as { args: string[] }).args].join(" ")];
    if (effect.type !== "open") return [];
    return [effect.address, ...guest.input({ type: "connected", id: effect.id }, clocks).flatMap(follow)];
  };
  return guest.input(START, clocks).flatMap(follow);
}

it.each([
  ["node-redis", []],
  ["node-redis.ts", [{ kind: "deletes-other", line: 13 }]],
  ["redlock4.ts", []],
])("%s has the mistakes %j", (name, mistakes) => {
  expect(diagnosisOf(probedResultsOf(searchOf(labOfText(sample(name))))).mistakes).toMatchObject(mistakes);
});

it("commands that are written together keep their own lines", () => {
  const body = 'await Promise.all([\nr.get("a"),\nr.multi().get("b").exec(),\nr.get("c"),\n]);';
  for (const text of [connected(body), withIoredis(`const r = new Redis(); ${body}`)])
    expect(trafficOf(text).slice(1).join().toLowerCase()).toBe("4 get a,5 multi,5 get b,5 exec,6 get c");
});

it.each([
  ['"rediss://me:p@ss@cache.example:6380"', "cache.example:6380"],
  ['{ host: "cache", password: "p", tls: { rejectUnauthorized: false } }', "cache:6379"],
  ['"redis://[::1]:7000"', "::1:7000"],
  ['"/run/redis.sock?password=p"', "/run/redis.sock:6379"],
])("ioredis accepts %s, and sends no handshake", (options, address) => {
  expect(trafficOf(withIoredis(`await new Redis(${options}).info();`))).toEqual([address, "3 info"]);
});

it.each([
  '{ url: "rediss://me:p@cache:6380" }',
  '{ password: "p", name: "mine", socket: { host: "cache", port: 6380, tls: true, keepAlive: 5000 } }',
])("node-redis accepts %s, and sends no handshake", (options) => {
  const text = withNodeRedis(`await (await redis.createClient(${options}).connect()).info();`);
  expect(trafficOf(text)).toEqual(["cache:6380", "3 INFO"]);
});

it("a script of node-redis 4 gets its arguments", () => {
  const body = `const free = redis.defineScript({ NUMBER_OF_KEYS: 1, SCRIPT: "", transformArguments: (key) => [key, me] });
    await (await redis.createClient({ scripts: { free } }).connect()).free("job");`;
  expect(trafficOf(withNodeRedis(body))[1]).toMatch(/^4 EVALSHA \w+ 1 job A$/);
});

it("both clients fit in one program, whose URL is still the complete one", () => {
  const body = 'new Redis({ lazyConnect: true }); createClient(); console.log(new URL("../b", "http://host/a/").href);';
  const effects = effectsOf(programOf(body, 'import Redis from "ioredis"; import { createClient } from "redis";'));
  expect(effects).toContainEqual({ type: "log", line: 3, text: "http://host/b" });
});

it.each([
  ["Redis Cluster", withIoredis("new Redis.Cluster([]);")],
  [
    "Finding a replica through Redis Sentinel",
    withIoredis('new Redis({ sentinels: [{ host: "s" }], name: "main", role: "slave" });'),
  ],
  ["RESP3", withIoredis("await new Redis().hello(3);")],
  ["A stream", withIoredis("new Redis().scanStream();")],
  ["Redis Cluster", withNodeRedis("try { redis.createCluster({}); } catch {}")],
  ["Redis Sentinel", withNodeRedis("redis.createSentinel({});")],
  ["RESP3", withNodeRedis("redis.createClient({ RESP: 3 });")],
  ["RESP3", connected("await r.duplicate({ RESP: 3 }).connect();")],
  ["The callback API of node-redis", withNodeRedis("redis.createClient({ legacyMode: true });")],
  ["The callback API of node-redis", withNodeRedis('redis.createClient().set("k", me, "NX", () => {});')],
  ["The callback API of node-redis", connected('r.multi().get("k").exec(() => {});')],
  ["executeIsolated of node-redis 4", connected("await r.executeIsolated(() => {});")],
  ["The Redis module json", connected('await r.json.get("k");')],
  ["The Redis command XADD", connected('r.xAdd("s", "*", { a: "1" }).catch(() => {});\nawait r.get("k");')],
  ["A Redis command in this script", connected(`await r.eval("redis.call('xlen', 's')").catch(() => {});`)],
])("%s is refused at its line (%#)", (what, text) => {
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({
    line: 3,
    untested: expect.stringContaining(`${what} is not supported here.`),
  });
});

it.each(["redis", "ioredis", "etcd3"])("pg is refused together with %s", (name) => {
  const text = programOf("", `import "${name}";\nimport "pg";`);
  expect(ownLab(ALL_SYSTEMS, text)).toEqual({ line: 2, untested: expect.stringMatching(/PostgreSQL.*not both/) });
});

it("a library that is imported only for its types is not run", () => {
  expect(compile(programOf("let pool: Pool;", 'import { Pool } from "pg"; import "redis";')).libraries).toEqual([
    "redis",
  ]);
});

it("only a whole import specifier names a library", () => {
  expect(librariesIn(withIoredis('new Redis({ host: "redis" }); // upgrade to redlock'))).toEqual(["ioredis"]);
  expect(librariesIn(`import{a}from'redis'; export * from "@redis/client";`)).toEqual(["redis"]);
});

it("a version is named under the package that the program imports", () => {
  const versions = { ioredis: "5.1.0", redlock: "5.0.0", redlock4: "4.2.0" };
  expect(versionsIn(sample("redlock4.ts"), versions)).toEqual(["ioredis 5.1.0", "redlock 4.2.0"]);
});

it("a runtime differs only by the interpreter, or by a library that the program imports", () => {
  const current = { guest: "2", ioredis: "5.1.0", pg: "8.0.0" };
  const differsBy = (change: object) => isOtherRuntime(withIoredis(""), { ...current, ...change }, current);
  expect([{}, { pg: "7.0.0" }, { ioredis: "4.0.0" }, { guest: "1" }].map(differsBy)).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
