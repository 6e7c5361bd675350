/** The hard states of the whole stack's picture, in every room. */
import { AxeBuilder } from "@axe-core/playwright";
import { expect, test } from "../harness.ts";
import { scrolling } from "../picture.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";
import { smallestType } from "./seen.ts";
import { linkTo, type StateName, STATES } from "./states.ts";

const sizes = (...all: [number, number][]) => all.map(([width, height]) => ({ width, height }));

const PLACES = {
  page: { url: "/?", type: 13, sizes: sizes([1440, 800], [1366, 650], [1024, 650], [360, 740]) },
  embed: { url: "/player.html?start=still&", type: 13, sizes: sizes([640, 600], [760, 600]) },
  slide: { url: "/?present&", type: 24, sizes: sizes([1920, 1080]) },
};
/** With more members, a narrow picture may scroll. */
const MANY = new Set<StateName>(["five", "five-partition", "nine", "stuck"]);
const IN_CI = new Set(["believers page en", "handover embed en", "election slide zh", "stuck page en"]);

for (const name of Object.keys(STATES) as StateName[])
  for (const [where, place] of Object.entries(PLACES))
    for (const lang of ["en", "zh"]) {
      const title = `${name} ${where} ${lang}`;
      test(title, { tag: IN_CI.has(title) ? [] : "@long" }, async ({ page }) => {
        await page.setViewportSize(place.sizes[0]!);
        await page.emulateMedia({ colorScheme: lang === "en" ? "light" : "dark" });
        await page.goto(`${place.url}lang=${lang}#${await linkTo(name)}`);
        await expect(page.locator("[data-band]").first()).toBeAttached({ timeout: 45_000 });
        await expect(page.locator("main progress")).toHaveCount(0);
        expect.soft((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
        await atEachSize(page, place.sizes, async () => {
          await expectCleanLayout(page, name);
          expect.soft(await smallestType(page.locator("main"))).toBeGreaterThanOrEqual(place.type);
          if (!MANY.has(name) || page.viewportSize()!.width > 1000) expect.soft(await scrolling(page)).toEqual([]);
        });
      });
    }
