import { expect, it } from "vitest";
import { joinSource } from "../../../engine/labs/own/driver.ts";
import { ignoredOptionIn } from "./ignored-options.ts";

const REDIS_4 = { redis: "4.7.1" };

it.each([
  ["redis", "3.1.2", "4.0.0", ["NX", "XX", "EX", "PX", "EXAT", "PXAT"]],
  ["redis", "4.7.1", "5.0.0", ["condition", "expiration"]],
  ["@redis/client", "1.6.1", "5.0.0", ["condition", "expiration"]],
  ["ioredis", "4.28.5", "5.0.0", ["socketTimeout", "blockingTimeout"]],
  ["pg", "7.18.2", "8.0.0", ["lock_timeout"]],
  ["redlock", "4.2.0", "5.0.0-beta.2", ["automaticExtensionThreshold"]],
  ["redis-semaphore", "4.1.0", "5.0.0", ["acquireAttemptsLimit", "acquiredExternally", "externallyAcquiredIdentifier"]],
])("%s %s ignores options that %s has: %j", (name, older, newer, options) => {
  for (const option of options) {
    const source = `import "${name}";\nclient.set(k, v, { other, ${option} });`;
    expect(ignoredOptionIn(source, { [name]: older })?.untested).toContain(
      `${name} ${older}, which ignores the option ${option}.`,
    );
    expect(ignoredOptionIn(source, { [name]: newer })).toBeUndefined();
  }
});

it.each([
  ["redis", "4.7.1", "condition", "Write { NX: true, PX: ms }, or upgrade to version 5 or later."],
  ["pg", "7.18.2", "lock_timeout", "Remove the option, or upgrade to version 8 or later."],
])("names the remedy for %s %s and %s", (name, version, option, remedy) => {
  expect(ignoredOptionIn(`import "${name}"; f({ ${option}: "NX" });`, { [name]: version })?.untested).toContain(remedy);
});

it.each<readonly [string, number]>([
  ["const options = { NX: true, expiration };\nredis.set(k, v, { ...options })", 2],
  ['const options = {};\noptions.condition = "NX"', 3],
  ["const options = {};\noptions.condition = mode;\nredis.set(k, v, options)", 3],
  ['const mode = "XX";\nsend({ condition: mode })', 3],
  ...["IFEQ", "IFDNE"].map((mode) => [`send({ condition: "${mode}" })`, 2] as const),
  ...["EX", "PXAT", "KEEPTTL"].map((type) => [`send({ expiration: { type: "${type}", value } })`, 2] as const),
])("finds an option of SET in %j at line %i", (code, line) => {
  expect(ignoredOptionIn(`import "redis";\n${code}`, REDIS_4)?.line).toBe(line);
});

it.each([
  "redis.set(k, v, { NX: true, PX: expiration }).then(() => ({ k, expiration }))",
  "const lock = { expiration }; redis.set(k, v, { NX: true })",
  "redis.set(k, { expiration })",
  "cache.reset(k, v, { expiration }); cache.setMany(k, v, { expiration })",
  'send({ condition: "EXPIRED" }, { condition: "INDEX" })',
  "lock.expiration = time; redis.set(k, v, options)",
  'if (options.condition === "NX") log()',
  'let condition; condition = "NX"',
  'const { condition = "NX" } = options',
  'redis.set(k, v, { condition: "NX" }',
])("finds no option of SET in %j", (code) => {
  expect(ignoredOptionIn(`import "redis";\n${code}`, REDIS_4)).toBeUndefined();
});

it.each([
  ["new Mutex(redis, key, { identifier })", 1],
  ["new Semaphore(redis, key, 3, { identifier })", 1],
  ["new MutexLog(redis, key, { identifier })", undefined],
  ["log({ identifier })", undefined],
])("counts an identifier only as an option of redis-semaphore: %s", (code, line) => {
  expect(ignoredOptionIn(`import "redis-semaphore"; ${code}`, { "redis-semaphore": "4.1.0" })?.line).toBe(line);
});

it.each([
  ["is not installed", 'import "redis"; f({ NX: true });', {}],
  ["is not imported", 'import "ioredis"; f({ NX: true });', { redis: "3.1.2", ioredis: "3.0.0" }],
  ["runs itself", 'import "redlock"; f({ automaticExtensionThreshold }); // lockstep: redlock 4', { redlock: "4.2.0" }],
])("accepts an option if the older library %s", (_, source, installed) => {
  expect(ignoredOptionIn(source, installed)).toBeUndefined();
});

it("takes @redis/client for the library of a draft that imports redis", () => {
  const found = ignoredOptionIn('import "redis"; f({ condition: "NX" });', { "@redis/client": "1.6.1" });
  expect(found?.untested).toContain("Your project has @redis/client 1.6.1,");
});

it.each([
  ['f({ condition: "NX" });', 2],
  ["f();", 5],
])("reports the module's option before the driver's, by its line in the whole source: %s", (code, line) => {
  const source = joinSource({ module: `\n${code}`, driver: 'import "redis";\nf({ condition: "NX" });' });
  expect(ignoredOptionIn(source, REDIS_4)?.line).toBe(line);
});
