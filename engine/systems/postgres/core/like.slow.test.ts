import { expect, it } from "vitest";
import { matchesLike } from "./like.ts";

it("LIKE refuses a match that would take minutes, and does a long one that is linear", () => {
  const text = "a".repeat(100_000);
  expect(matchesLike(text, `${"_".repeat(99_999)}%a`, false)).toBe(true);
  expect(() => matchesLike(text, `%${"a".repeat(50_000)}b`, false)).toThrow("a LIKE that takes more than");
});
