import { expect, it } from "vitest";
import { isFromEnvironment, type Literal, literalOf, literalText } from "./literals.ts";
import { memberOf, moduleAt } from "./origins.ts";

const read = (expression: string, rest = ""): Literal | undefined =>
  literalOf(memberOf(moduleAt({ "./config": `export const value = ${expression}; ${rest}` }, "", "./config"), "value"));

it.each<[string, unknown]>([
  ["null", null],
  ["-5", -5],
  ["7 + 2", 9],
  ["7 - 2", 5],
  ["7 * 2", 14],
  ["7 / 2", 3.5],
  ["7 ** 2", 49],
  ["7n * 2n", 14n],
  ['"lock:" + 7', "lock:7"],
  ['[1 === 1, 1 === "1", 1 !== 1, 1 !== "1"]', [true, false, false, true]],
  ["[0 ?? 5, null ?? 5, 0 || 5, 3 || 5]", [0, 5, 5, 3]],
  ["`a\\t${SECOND}:${2}`", "a\t1000:2"],
  ["{ ttl: 5 * SECOND, retry: { count: 3 } }", { ttl: 5000, retry: { count: 3 } }],
  ['[Number("1.5"), parseInt("15px"), Number.parseInt("ff", 16)]', [1.5, 15, 255]],
])("evaluates %s", (expression, value) => {
  expect(read(expression, "const SECOND = 1000;")).toEqual({ value, unset: [] });
});

it.each([
  "/lock/",
  "!1",
  "7 % 2",
  "7n * 2",
  "1 + other",
  "[1, other]",
  "[1, ...[2]]",
  "`lock:${other}`",
  "{ ttl: 1, ...other }",
  "{ [other]: 1 }",
  "{ self: value }",
  "Math.round(1.5)",
  "toString(1)",
  "valueOf(1)",
  "process.pid",
  "() => 1",
  'require("./absent")',
  'require("os").EOL',
])("gives no value for %s", (expression) => expect(read(expression)).toBeUndefined());

it("evaluates at most 12 levels", () => {
  const nested = (levels: number): string => `${"[".repeat(levels - 1)}1${"]".repeat(levels - 1)}`;
  expect(read(nested(12))).toBeDefined();
  expect(read(nested(13))).toBeUndefined();
});

it.each<[string, unknown, string[], boolean]>([
  ["process.env.TTL ?? 5000", 5000, ["TTL"], false],
  ['Number(process.env["A"] || process.env.B || "7")', 7, ["A", "B"], false],
  ["process.env.TTL", undefined, ["TTL"], true],
  ["Number(process.env.TTL)", Number.NaN, ["TTL"], true],
  ["{ key: `lock:${process.env.APP}` }", { key: "lock:undefined" }, ["APP"], true],
  ['"undefined"', "undefined", [], false],
])("evaluates %s in an empty environment", (expression, value, unset, needsEnvironment) => {
  expect(read(expression)).toEqual({ value, unset });
  expect(isFromEnvironment({ value, unset })).toBe(needsEnvironment);
});

it("writes a value as JavaScript", () => {
  const value = { "a-b": [1, 2n, 'say "x"'], c: { d: null, e: true } };
  expect(literalText(value)).toBe('{ "a-b": [1, 2n, "say \\"x\\""], "c": { "d": null, "e": true } }');
});
