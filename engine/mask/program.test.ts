import { expect, it } from "vitest";
import { PasswordMasks } from "./passwords.ts";
import { maskProgram } from "./program.ts";

const masked = (text: string): string => maskProgram(text, new PasswordMasks(text));
const MARKED = /⟦(.*?)⟧/g;

// Each credential stands between ⟦ and ⟧.
it.each([
  'new Redis("rediss://default:⟦abc⟧@cache:6380")',
  `new Redis("redis://:⟦p@ss'/#⟧@cache", { name: "a@b" }); f("redis://cache:6379","a@b")`,
  '"postgres://postgres:⟦postgres⟧@localhost/postgres"',
  '"redis://:⟦abc⟧@one,redis://:⟦def⟧@two"; "redis://⟦ghi⟧@cache"',
  '"postgres://db/jobs?user=app&password=⟦abc⟧&ssl=true"; "host=db user=app password=⟦def⟧ port=5432"',
  'const P = "⟦abc⟧";\nconst url = `redis://app:${encodeURIComponent(P)}@cache`;\nconst name = "lock";',
  'const P = "⟦abc⟧", port = "6379"; "redis://:" + P + "@cache"; "redis://cache:" + port',
  `({ host: "cache", password: '⟦abc⟧', sentinelPassword: \`⟦d e⟧\`, "password": "⟦f\\"g⟧", db: "1" })`,
  'const redisPassword: string = "⟦abc⟧"\nconst name = "lock"\nlet dbPass =\n  "⟦def⟧" // the "old" one',
  'process.env.REDIS_PASS ?? "⟦abc⟧"; ({ password: process.env["REDIS_PASSWORD"] || "⟦def⟧" })',
  '({ password: config.get("redis.password", "⟦abc⟧"), auth: Buffer.from("⟦YWJj⟧", "base64").toString() })',
  '({ password: mode === "test" ? "⟦abc⟧" : "⟦def⟧" })',
  'const KEY = "⟦abc⟧"; new Etcd3({ auth: { username: "root", password: KEY }, hosts: "n1" })',
  'redis.auth("⟦abc⟧"); redis.auth("app", "⟦def⟧"); redis.call("AUTH", "app", "⟦ghi⟧"); redis.set("k", "v")',
  'new Redis({ url: "https://cache.example.com", token: "⟦abc⟧" }); const UPSTASH_REDIS_REST_TOKEN = "⟦def⟧"',
  '({ password: () => "⟦abc⟧", host: "a" }, { password: async () => { return "⟦def⟧"; }, host: "b" })',
  '({ password: { env: "REDIS_PASSWORD", default: "⟦abc⟧" }, host: "a" }); const passwords = { "prod": "⟦def⟧" }',
  'function getPassword() { return "⟦abc⟧" }\nconst name = "lock"; "localhost:6379,password=⟦def⟧,ssl=True"',
  "// redis-cli -h cache -a ⟦abc⟧ ping\n// AUTH ⟦def⟧",
  '// new Redis({ password: "⟦abc⟧" })\n// REDIS_PASSWORD=⟦def⟧ node lock.js',
  'const password = "⟦s3cret-pw⟧"; // ⟦s3cret-pw⟧ until March',
  "const key = `-----BEGIN PRIVATE KEY-----\n⟦MIIEvQIBADAN⟧\n⟦Bgkq+hk==⟧\n-----END PRIVATE KEY-----`",
])("masks %s", (marked) => {
  const result = masked(marked.replaceAll(MARKED, "$1"));
  expect(result.replaceAll(/masked-\d+/g, "⟦⟧")).toBe(marked.replaceAll(MARKED, "⟦⟧"));
  expect(masked(result)).toBe(result);
});

it("gives equal credentials equal masks, and quotes the mask of a number", () => {
  expect(masked('"redis://:abc@a"; ({ password: "def" }, { password: "abc" }, { password: 1234 })')).toBe(
    '"redis://:masked-1@a"; ({ password: "masked-2" }, { password: "masked-1" }, { password: "masked-3" })',
  );
});

it.each([
  'import "@redis/client"; "redis://cache:6379"; "postgres://app@db/jobs"',
  "`redis://app:${password}@cache`",
  '({ password: process.env.PASSWORD, name: "lock" }, { password: "" }); const a=1, password=b',
  'const url = new URL("redis://cache:6379"); ({ password: url.password }); const auth = require("./auth")',
  'const token = "mine"; ({ key: "lock", token: "mine" })',
  'if (password === "") throw new Error("Missing password: " + name + " in " + file)',
  'function connect(password: string, name = "lock") {}\ninterface A { password: string\n kind: "a" }',
  '// Pass: the lock is "free"\nconst bypass = "no"; const secret = () => redis.get("lock")',
])("leaves %s as it is", (text) => expect(masked(text)).toBe(text));
