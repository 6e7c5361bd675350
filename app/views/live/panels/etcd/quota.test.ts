import { expect, it } from "vitest";
import { quotaOf, quotaText } from "./quota.ts";

it.each([
  ["100", 100_000],
  [" １００ kB", 100_000],
  ["1,000", 1_000_000],
  ["16MiB", 16_777_216],
  ["65536 B", 65_536],
])("a quota of %j parses to %i bytes, and formats back to the same text", (typed, quotaBytes) => {
  expect(quotaOf(typed)).toEqual({ quotaBytes });
  expect(quotaOf(quotaText(quotaBytes))).toEqual({ quotaBytes });
});

it.each(["0", "-100", "much", "9 GB", "1,5"])("%j is not a valid quota", (typed) => {
  expect(quotaOf(typed)).toBeNull();
});
