/** The whole stack can be seen at once in an article, on a phone and on a slide: during an election, and while stepping. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";
import { expectSeen, smallestType } from "./seen.ts";

const PARTS = "main h2, [data-card], [data-key], [data-entry], [data-fault], [data-step]";
const sizes = (...all: [number, number][]) => all.map(([width, height]) => ({ width, height }));
const button = (page: Page, name: RegExp) => page.getByRole("button", { name });

const PLACES = [
  { name: "the site", url: "/?", type: 13, sizes: sizes([1366, 700], [1024, 650], [360, 740]) },
  {
    name: "an embed",
    url: "/player.html#start=now&",
    type: 13,
    sizes: sizes([640, 600], [688, 600], [760, 608], [360, 700]),
  },
  { name: "a touch screen", url: "/?", type: 13, sizes: sizes([360, 740]), hasTouch: true },
  { name: "a slide", url: "/player.html#start=now&size=talk&", type: 24, sizes: sizes([1920, 1080]) },
  { name: "a projector", url: "/?present&", type: 24, sizes: sizes([1920, 1080]) },
];

for (const [i, place] of PLACES.entries())
  for (const [j, lang] of ["en", "zh"].entries())
    test.describe(() => {
      test.use({
        viewport: place.sizes[0]!,
        hasTouch: place.hasTouch ?? false,
        contextOptions: { reducedMotion: "reduce" },
      });
      test(`${place.name} shows every layer, in ${lang}`, { tag: i === 0 && j === 0 ? [] : "@long" }, async ({
        page,
      }) => {
        const check = (moment: string) =>
          atEachSize(page, place.sizes, async () => {
            await expectSeen(page.locator(PARTS), `${moment} at ${page.viewportSize()?.width}`);
            await expectCleanLayout(page, moment);
            expect(await smallestType(page.locator("main"))).toBeGreaterThanOrEqual(place.type);
          });
        await page.goto(`${place.url}story=lock-queue&stack=1&lang=${lang}`);
        // An embed's bar has room for one button.
        const isEmbed = place.name === "an embed";
        const more = button(page, /^(More controls|更多操作)$/);
        if (isEmbed) await more.click();
        await button(page, /^(Step through it|单步执行)$/).click();
        if (isEmbed) await more.click();
        for (const name of "AAABBB") await button(page, new RegExp(`^(Step|单步) ${name}$`)).click();
        await expect(page.locator("[data-card=B]").getByText(/aiting for A|After A|在等 A/)).toBeVisible();
        await check("stepping");
        await page.locator("[data-member=n1]").click();
        await button(page, /^(Play|播放)$/).click();
        await page.waitForFunction(() => {
          const isElecting =
            document.querySelector("[data-member]:is([data-look=pre-vote], [data-look=candidate])") !== null;
          if (isElecting) document.querySelector<HTMLElement>("[aria-label=Pause], [aria-label=暂停]")?.click();
          return isElecting;
        });
        await check("an election");
      });
    });

test(
  "more members get lower lanes, five clients keep their cards, and a small window scrolls",
  variantOf("the site shows every layer"),
  async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 700 });
    await page.goto("/?story=lock-queue&stack&speed=1");
    for (const servers of [5, 9]) {
      await page.locator("[data-drawer=settings]").dispatchEvent("click");
      await page.getByRole("slider", { name: "Servers" }).fill(String(servers));
      await page.getByRole("slider", { name: "Clients" }).fill("5");
      await button(page, /^Start this lab$/).click();
      await page.locator("[data-drawer=settings]").dispatchEvent("click");
      await expect(page.locator("[data-member]")).toHaveCount(servers);
      await expect(page.locator("[data-panel=lock] [role=group]")).toHaveCount(5);
      await expectSeen(page.locator(PARTS), `${servers} members`);
    }
    await page.setViewportSize({ width: 640, height: 560 });
    await expectSeen(page.locator("[data-fault]"), "the bar of a small window");
    await page.locator("[data-member=n9]").scrollIntoViewIfNeeded();
    await expectSeen(page.locator("[data-member=n9], [data-fault]"), "a small window");
  },
);
