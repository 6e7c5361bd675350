import { describe, expect, test } from "vitest";
import { readArguments } from "./arguments.ts";
import { readCommandLine } from "./flags.ts";

const TABLE = {
  mask: { type: "boolean", negatable: true },
  json: { type: "boolean" },
  out: { type: "string" },
} as const;

describe.each([
  ["readArguments", (args: string) => readArguments(args.split(" "), TABLE).flags],
  ["readCommandLine", (args: string) => readCommandLine<typeof TABLE>(args.split(" "), TABLE).flags],
])("%s", (_, flagsOf) => {
  test.each([
    ["--json", undefined],
    ["--no-mask", false],
    ["--no-mask --mask", true],
    ["--mask --no-mask", false],
    ["-- --no-mask", undefined],
  ])("reads a negatable switch from %s as %s", (args, mask) => {
    expect(flagsOf(args).mask).toBe(mask);
  });

  test.each([
    ["--no-json", "There is no flag --no-json"],
    ["--no-out file", "There is no flag --no-out"],
    ["--no-no-mask", "There is no flag --no-no-mask"],
    ["--no-maks", "There is no flag --no-maks: did you mean --no-mask?"],
    ["--no-mask=1", "--no-mask takes no value."],
  ])("refuses %s", (args, message) => {
    expect(() => flagsOf(args)).toThrow(message);
  });
});
