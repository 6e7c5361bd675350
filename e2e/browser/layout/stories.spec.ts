/**
 * Checks the layout of every frame on which a story rests: its poster, each scene, and each chapter's end. A new page
 * costs more than these checks, so one visit covers every size, both languages and accessibility.
 */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page, ViewportSize } from "@playwright/test";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import type { ScriptedStory, StoryScript } from "../../../engine/story/story.ts";
import { expect, test } from "../harness.ts";
import { nextButton, openScenes, sceneOf } from "../lesson.ts";
import { variantOf } from "../tiers.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 844 };
const ENGLISH_SIZES = [LAPTOP, { width: 1920, height: 1080 }, { width: 768, height: 1024 }, PHONE];

test.slow();

test("the first story has a clean layout in every scene, and no axe violations", ({ page }) =>
  expectCleanScenes(page, NARRATED_STORIES[0]!, [LAPTOP], [PHONE]));

for (const story of NARRATED_STORIES)
  test(`${story.id}: clean layout at every size`, variantOf("the first story has a clean layout"), ({ page }) =>
    expectCleanScenes(page, story, ENGLISH_SIZES, [PHONE, LAPTOP]),
  );

async function expectCleanScenes(
  page: Page,
  { id, script }: ScriptedStory,
  english: ViewportSize[],
  chinese: ViewportSize[],
) {
  await page.setViewportSize(LAPTOP);
  await page.goto(`/?story=${id}`);
  await visitScenes(page, script, async (frame) => {
    if (frame === "poster") await expectAccessible(page, 1280, "light");
    await atEachSize(page, english, () => expectFit(page, `${id} ${frame}`));
    await switchLanguage(page, "zh-CN");
    await atEachSize(page, chinese, () => expectFit(page, `${id} ${frame} zh-CN`));
    if (frame === "poster") await expectAccessible(page, 320, "dark");
    await switchLanguage(page, "en");
  });
  await openScenes(page);
  await expectAccessible(page, 1280, "light");
  // On a wider screen the drawer is meant to cover the stage.
  await atEachSize(page, [PHONE], () => expectCleanLayout(page, `${id} drawer`));
}

async function expectFit(page: Page, moment: string): Promise<void> {
  await expectCleanLayout(page, moment);
  if (page.viewportSize()?.width !== LAPTOP.width) return;
  const height = await page.locator("#root > *").evaluate((root) => root.scrollHeight);
  expect.soft(height, `${moment} must not scroll`).toBe(LAPTOP.height);
}

/** A real click would scroll a phone's page to its top. */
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
  const position = page.locator("[data-position]");
  const showMe = sceneOf(page).getByRole("button", { name: "Show me" });
  const visited = new Set<string>();
  await expect(position).toBeVisible();
  await visit("poster");
  await page.getByRole("button", { name: /^Scene 1:/ }).click();
  for (;;) {
    await expect(page.getByRole("status").locator("p")).toHaveCount(0);
    const scene = /\d+(?= of \d+$|$)/.exec(await position.innerText())?.[0] ?? "";
    await visit(`scene ${scene}`);
    visited.add(scene);
    if (await showMe.isVisible()) {
      await showMe.click();
      await expect(showMe).toBeHidden();
      continue;
    }
    const onward = await nextButton(page).innerText();
    if (!onward.startsWith("Next:") || onward.endsWith("What you have learned")) {
      await page.getByRole("slider").press("End");
      await visit(`end of scene ${scene}`);
      if (!onward.startsWith("Next chapter")) break;
    }
    await nextButton(page).click();
    await expect(nextButton(page)).not.toHaveText(onward);
  }
  expect(visited.size).toBe(script.scenes.length);
}
