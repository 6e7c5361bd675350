import { expect, it } from "vitest";
import { SECOND } from "../../../../engine/index.ts";
import { madeUpRun } from "../../../../engine/verify/search/testing.ts";
import { shortfallText } from "./shortfall.ts";

it.each([
  [301, "en", /for 5 minutes 1 second, and at most 5 minutes is allowed\. Is the unit right\?/],
  [5_000, "en", /for 1 hour 23 minutes 20 seconds, /],
  [518_400, "en", /for 6 days, /],
  [518_400, "zh-CN", /挡住 6天，.*单位/],
] as const)("a TTL of %d s is refused in %s", (seconds, lang, expected) => {
  const shortfall = { why: "long-ttl", ttl: seconds * SECOND, ttlMax: 300 * SECOND, run: madeUpRun() } as const;
  expect(shortfallText(shortfall, lang)).toMatch(expected);
});
