/**
 * Checks the layout of every frame on which a story rests: its poster, each scene, and each chapter's end. A new page
 * costs more than these checks, so one visit covers every size, both languages and accessibility.
 */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import type { StoryScript } from "../../engine/story/story-data.ts";
import { expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const LAPTOP = { width: 1366, height: 700 };
const PHONE = { width: 390, height: 844 };
const ENGLISH_SIZES = [LAPTOP, { width: 1920, height: 1080 }, { width: 768, height: 1024 }, PHONE];

for (const { id, script } of NARRATED_STORIES)
  test(`${id}: clean layout in every scene, and no axe violations`, {
    tag: id === "pause-open-write" ? [] : "@long",
  }, async ({ page }) => {
    test.slow();
    await page.setViewportSize(LAPTOP);
    await page.goto(`/?story=${id}`);
    await visitScenes(page, script, async (frame) => {
      if (frame === "poster") await expectAccessible(page, 1280, "light");
      await atEachSize(page, ENGLISH_SIZES, () => expectCleanLayout(page, `${id} ${frame}`));
      await switchLanguage(page, "zh-CN");
      await atEachSize(page, [PHONE, LAPTOP], () => expectCleanLayout(page, `${id} ${frame} zh-CN`));
      if (frame === "poster") await expectAccessible(page, 320, "dark");
      await switchLanguage(page, "en");
    });
  });

/** A real click would take the focus, and with it the keys that step through the story. */
async function switchLanguage(page: Page, lang: string): Promise<void> {
  await page.locator(`header button[lang=${lang}]`).dispatchEvent("click");
  await expect(page.locator("html")).toHaveAttribute("lang", lang);
}

async function expectAccessible(page: Page, width: number, colorScheme: "light" | "dark"): Promise<void> {
  await page.setViewportSize({ width, height: 800 });
  await page.emulateMedia({ colorScheme });
  await expect.poll(() => page.locator("#root > *").evaluate((root) => root.scrollWidth)).toBeLessThanOrEqual(width);
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect.soft(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
  await page.emulateMedia({ colorScheme: "light" });
  await page.setViewportSize(LAPTOP);
}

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
