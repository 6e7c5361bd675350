import { expect, it } from "vitest";
import { repairedUrl } from "./repair.ts";

const SITE = "https://example.org/lab/";

it.each([
  ["?story=figure-8.", "?story=figure-8"],
  ["?lang=en&story=figure-8)", "?lang=en&story=figure-8"],
  ["?story=old-leader-3.5）。", "?story=old-leader-3.5"],
  ["story/figure-8/).", "story/figure-8/"],
  ["story/figure-8).?theme=dark", "story/figure-8/?theme=dark"],
  ["story/figure-8/zh.html。", "story/figure-8/zh.html"],
  ["%23s=1.abc-_", "#s=1.abc-_"],
  ["index.html%23s%3D1.abc", "index.html#s%3D1.abc"],
])("repairs %s, once", (mangled, repaired) => {
  expect([repairedUrl(SITE + mangled), repairedUrl(SITE + repaired)]).toEqual([SITE + repaired, null]);
});

it.each(["", "?story=", "?story=...", "?story=old-leader-3.5", "story/none", "story/none/", "story/a/b.png", "%23x"])(
  "leaves “%s” alone",
  (path) => expect(repairedUrl(SITE + path)).toBeNull(),
);
