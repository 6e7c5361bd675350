import { expect, it } from "vitest";
import { joinSource } from "../../../engine/labs/own/driver.ts";
import { ignoredOptionIn } from "./ignored-options.ts";

const REDIS_4 = { redis: "4.7.1" };

it.each([
  ["redis", "3.1.2", "4.0.0", ["NX", "XX", "EX", "PX", "EXAT", "PXAT"]],
  ["redis", "4.7.1", "5.0.0", ["condition", "expiration"]],
  ["@redis/client", "1.6.1", "5.0.0", ["condition", "expiration"]],
  ["redis", "5.9.0", "5.10.0", ["matchValue"]],
  ["@redis/client", "5.9.0", "5.10.0", ["matchValue"]],
  ["ioredis", "4.24.6", "4.25.0", ["commandTimeout"]],
  ["ioredis", "5.3.2", "5.4.0", ["socketTimeout"]],
  ["ioredis", "5.8.2", "5.9.0", ["blockingTimeout"]],
  ["pg", "7.2.0", "7.3.0", ["statement_timeout"]],
  ["pg", "7.6.1", "7.7.0", ["query_timeout"]],
  ["pg", "7.16.1", "7.17.0", ["idle_in_transaction_session_timeout"]],
  ["pg", "8.7.3", "8.8.0", ["lock_timeout"]],
  ["redlock", "4.2.0", "5.0.0-beta.1", ["automaticExtensionThreshold"]],
  ["redis-semaphore", "3.2.1", "4.1.0", ["onLockLost"]],
  ["redis-semaphore", "5.1.0", "5.2.0", ["acquireAttemptsLimit"]],
  ["redis-semaphore", "5.2.0", "5.3.0", ["externallyAcquiredIdentifier"]],
  ["redis-semaphore", "5.3.1", "5.4.0", ["identifierSuffix"]],
  ["redis-semaphore", "5.4.0", "5.5.0", ["identifier", "acquiredExternally"]],
])("%s %s ignores options that came with %s: %j", (name, older, since, options) => {
  for (const option of options) {
    const source = `import "${name}";\nconst options = { other, ${option} };
      client.set(k, v, options); new Mutex(client, k, options);`;
    const { untested } = ignoredOptionIn(source, { [name]: older }) ?? {};
    expect(untested).toContain(`${name} ${older}, which ignores the option ${option}.`);
    expect(untested).toContain(`upgrade to version ${since} or later.`);
    expect(ignoredOptionIn(source, { [name]: since })).toBeUndefined();
  }
});

it.each([
  ["redis", "4.0.0-rc.0", "NX", false],
  ["redis", "4.0.0-rc.0", "condition", true],
  ["redis", "5.0.0-next.7", "condition", false],
  ["@redis/client", "2.0.0-next.4", "condition", false],
  ["@redis/client", "5.9.0-beta.2", "matchValue", true],
  ["ioredis", "5.0.0-beta.4", "socketTimeout", true],
  ["ioredis", "5.10.0", "blockingTimeout", false],
  ["ioredis", "6.0.0-beta.1", "blockingTimeout", false],
  ["redlock", "5.0.0-beta.2", "automaticExtensionThreshold", false],
])("%s %s ignores %s: %s", (name, version, option, isIgnored) => {
  const found = ignoredOptionIn(`import "${name}"; client.set(k, v, { ${option} });`, { [name]: version });
  expect(found !== undefined).toBe(isIgnored);
});

it.each([
  ["redis", "4.7.1", 'condition: "NX"', "Write { NX: true, PX: ms }, or upgrade to version 5.0.0 or later."],
  ["@redis/client", "1.6.1", 'condition: "NX"', "Write { NX: true, PX: ms }, or upgrade to version 5.0.0 or later."],
  ["redis", "3.1.2", 'condition: "NX"', "Do without the option, or upgrade to version 5.0.0 or later."],
  ["ioredis", "4.0.0", "commandTimeout, socketTimeout, blockingTimeout", "upgrade to version 5.9.0 or later."],
  ["redis-semaphore", "5.0.0", "acquireAttemptsLimit, acquiredExternally", "upgrade to version 5.5.0 or later."],
])("names a remedy that is enough for %s %s and %s", (name, version, fields, remedy) => {
  expect(ignoredOptionIn(`import "${name}"; f({ ${fields} });`, { [name]: version })?.untested).toContain(remedy);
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
