import { expect, it } from "vitest";
import { badOption, type OptionSpecs, resolveOptions } from "./options.ts";

const OPTIONS = {
  fair: { kind: "switch", usual: true },
  mode: { kind: "choice", of: ["a", "b"], usual: "a" },
  size: { kind: "count", min: 1, max: 3, step: 1, usual: 2 },
} as const satisfies OptionSpecs;

it("omitted options take their defaults", () => {
  expect(resolveOptions(OPTIONS, { fair: false })).toEqual({ fair: false, mode: "a", size: 2 });
  expect(badOption(OPTIONS, { fair: false, mode: "b", size: 3 })).toBeNull();
});

it.each([
  ["fair", 1, "true or false"],
  ["mode", "c", "a or b"],
  ["size", 4, "from 1 to 3"],
  ["size", 1.5, "from 1 to 3"],
  ["toString", 1, null],
])("%s = %s is rejected with the allowed values", (option, value, may) => {
  expect(badOption(OPTIONS, { [option]: value })).toMatchObject({ option, may });
});
