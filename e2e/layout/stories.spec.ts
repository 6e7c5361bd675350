/** Checks the layout of every frame on which a story rests: its poster, each scene, and each chapter's end. */
import type { Page } from "@playwright/test";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import type { StoryScript } from "../../engine/story/story-data.ts";
import { expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const LAPTOP = { width: 1366, height: 700 };
const PHONE = { width: 390, height: 844 };
const VARIANTS = [
  { lang: "en", sizes: [LAPTOP, PHONE] },
  { lang: "zh-CN", sizes: [LAPTOP, PHONE] },
  {
    lang: "en",
    sizes: [
      { width: 1920, height: 1080 },
      { width: 768, height: 1024 },
    ],
  },
];

/** A story takes about 7 s of CPU time, so the full tier checks one, in the first variant. */
const SAMPLE = ["pause-open-write"];

for (const [i, { lang, sizes }] of VARIANTS.entries())
  for (const { id, script } of NARRATED_STORIES)
    test(`${id}: clean layout in every scene (${lang}, ${sizes.map(({ width }) => width).join(" and ")} px)`, {
      tag: i === 0 && SAMPLE.includes(id) ? [] : ["@long"],
    }, async ({ page }) => {
      await page.setViewportSize(sizes[0] ?? LAPTOP);
      await page.goto(`/?story=${id}&lang=${lang}`);
      await visitScenes(page, script, (frame) =>
        atEachSize(page, sizes, () => expectCleanLayout(page, `${id} ${frame}`)),
      );
    });

/** Steps through the story as a reader would, and answers each turn with "Show me". */
async function visitScenes(page: Page, script: StoryScript, visit: (frame: string) => Promise<void>): Promise<void> {
  const current = page.locator("[aria-current=step]:not([data-layout=stack] *)");
  const showMe = current.getByRole("button", { name: /^(Show me|演示给我看)$/ });
  const shownScene = (): number => Number(new URL(page.url()).searchParams.get("scene") ?? 1);
  const visited = new Set<number>();
  await expect(current).toBeVisible();
  await visit("poster");
  // A phone hides the other scenes, so they cannot receive a real click.
  await page.locator("main ol > li > button").first().dispatchEvent("click");
  for (;;) {
    await expect(page.getByRole("status").locator("p")).toHaveCount(0);
    await visit(`scene ${await current.locator("button > :first-child").first().textContent()}`);
    visited.add(shownScene());
    if (await showMe.isVisible()) {
      await showMe.click();
      await expect(showMe).toBeHidden();
      continue;
    }
    if (await current.evaluate((item) => item.nextElementSibling === null)) {
      await page.getByRole("slider").press("End");
      await page.getByRole("slider").blur();
      await visit(`end of scene ${shownScene()}`);
      if (shownScene() === script.scenes.length) break;
    }
    const before = await current.textContent();
    await page.keyboard.press("PageDown");
    await expect(current).not.toHaveText(before ?? "");
  }
  expect(visited.size).toBe(script.scenes.length);
}
