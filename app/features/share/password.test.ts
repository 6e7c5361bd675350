import { expect, it } from "vitest";
import { seemsToHavePassword } from "./password.ts";

it.each([
  'new Redis("rediss://:example@cache:6380")',
  '"postgres://app:example@db/jobs"',
  '"postgres://db/jobs?password=example"',
  "{ password: 'example' }",
  '{ "password": "example" }',
  'const redisPassword: string = "example";',
  'process.env.REDIS_PASS ?? "example"',
  'redis.auth("example")',
])("%s seems to have a password", (source) => expect(seemsToHavePassword(source)).toBe(true));

it.each([
  'import "@redis/client"; "redis://cache:6379"',
  "`redis://app:${password}@cache`",
  "{ password: process.env.PASSWORD }",
  '{ password: "" }',
  'const token = "mine";',
])("%s does not", (source) => expect(seemsToHavePassword(source)).toBe(false));
