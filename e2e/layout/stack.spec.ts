/** The whole stack can be seen at once in an article, on a phone and on a slide: during an election, and while stepping. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";
import { expectSeen, smallestType } from "./seen.ts";

const PARTS = "main h2, [data-panel=lock] [role=group], [data-panel=keys] li, tr[data-row], [data-fault], [data-step]";
const sizes = (...all: [number, number][]) => all.map(([width, height]) => ({ width, height }));
const button = (page: Page, name: RegExp) => page.getByRole("button", { name });

const PLACES = [
  { name: "the site", url: "/?", type: 13, sizes: sizes([1366, 700], [1024, 650], [360, 740]) },
  {
    name: "an embed",
    url: "/player.html#start=now&",
    type: 13,
    sizes: sizes([640, 572], [688, 572], [760, 608], [360, 640]),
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
      test(`${place.name} shows every layer, in ${lang}`, { tag: i < 2 && i % 2 === j ? [] : "@long" }, async ({
        page,
      }) => {
        const check = (moment: string) =>
          atEachSize(page, place.sizes, async () => {
            await expectSeen(page.locator(PARTS), `${moment} at ${page.viewportSize()?.width}`);
            await expectCleanLayout(page, moment);
            expect(await smallestType(page.locator("main"))).toBeGreaterThanOrEqual(place.type);
          });
        await page.goto(`${place.url}story=lock-queue&stack=1&lang=${lang}`);
        await button(page, /^(Step through it|单步执行)$/).click();
        for (const name of "AAABBB") await button(page, new RegExp(`^(Step|单步) ${name}$`)).click();
        await expect(page.getByText(/I’m waiting for A|我在等 A/)).toBeVisible();
        await check("stepping");
        await page.locator("[data-fault]").first().click();
        await button(page, /^(Play|播放)$/).click();
        await page.waitForFunction(() => {
          const isElecting = document.querySelector("tr[data-role$=candidate]") !== null;
          if (isElecting) document.querySelector<HTMLElement>("[aria-label=Pause], [aria-label=暂停]")?.click();
          return isElecting;
        });
        await check("an election");
      });
    });

test("more members get thinner rows, five clients keep their cards, and the leader stays in view", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 700 });
  await page.goto("/?story=lock-queue&stack&speed=1");
  for (const servers of [5, 9]) {
    await page.locator("[data-drawer=settings]").dispatchEvent("click");
    await page.getByRole("slider", { name: "Servers" }).fill(String(servers));
    await page.getByRole("slider", { name: "Clients" }).fill("5");
    await button(page, /^Start this lab$/).click();
    await page.locator("[data-drawer=settings]").dispatchEvent("click");
    await expect(page.locator("tr[data-row]")).toHaveCount(servers);
    await expect(page.locator("[data-panel=lock] [role=group]")).toHaveCount(5);
    await expectSeen(page.locator(PARTS), `${servers} members`);
  }
  await page.setViewportSize({ width: 640, height: 560 });
  await expectSeen(page.locator("tr[data-role=leader]"), "a small window");
});
