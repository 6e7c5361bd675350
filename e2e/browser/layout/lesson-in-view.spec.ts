/** On a phone, a scene's caption, its whole stage and the buttons that it asks for are on screen without scrolling. */
import type { Page, ViewportSize } from "@playwright/test";
import { button, expect, test } from "../harness.ts";
import { chooseFault, nextButton, sceneOf } from "../lesson.ts";
import { variantOf } from "../tiers.ts";
import { expectSeen } from "./seen.ts";

test.use({ hasTouch: true, contextOptions: { reducedMotion: "reduce" } });

const LOW: ViewportSize = { width: 390, height: 664 };

async function openScene(page: Page, story: string, n: number): Promise<void> {
  await page.goto(`/?story=${story}&scene=${n}&autoplay=0`);
  await expect(page.locator("[data-position]")).toContainText(`Scene ${n} of`);
}

/** Runs in the page. The stage's box includes any scale. */
function hiddenParts(): string[] {
  const end = document.querySelector("[data-buttons]")?.getBoundingClientRect().top ?? 0;
  return ["[data-scene]", "main section[data-layout]"].filter((selector) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    return box === undefined || box.top < -1 || box.bottom > end + 1;
  });
}

const expectSceneInView = (page: Page, moment: string): Promise<void> =>
  expect.poll(() => page.evaluate(hiddenParts), { message: moment }).toEqual([]);

async function expectScenesInView(page: Page, size: ViewportSize): Promise<void> {
  await page.setViewportSize(size);
  await openScene(page, "tour", 6);
  await expectSeen(button(page, "Crash the leader"), "the turn's button");
  await expectSceneInView(page, "a turn");

  await openScene(page, "watch", 4);
  await expect(page.locator("[data-member]")).toHaveCount(3);
  await expectSceneInView(page, "the highest picture");
  await nextButton(page).tap();
  await expect(page.locator("[data-position]")).toContainText("Scene 5 of");
  await expectSceneInView(page, "the next scene");
  await chooseFault(page, "Crash n1");
  await expect(sceneOf(page)).toContainText("You crashed n1.");
  await expectSceneInView(page, "a reader's fault");

  await openScene(page, "kubernetes-lease", 3);
  await chooseFault(page, "Isolate A");
  await expectSeen(button(page, "Try again"), "a wrong answer");
  await expectSceneInView(page, "a wrong answer");
  await button(page, "Try again").tap();
  await expect(sceneOf(page)).toContainText("Your turn");
  await expectSeen(button(page, "Pause A").first(), "the second try");
}

test("a scene fits a low phone", ({ page }) => expectScenesInView(page, LOW));

for (const size of [
  { width: 390, height: 844 },
  { width: 360, height: 740 },
])
  test(`a scene fits a phone of ${size.width} × ${size.height}`, variantOf("a scene fits a low phone"), ({ page }) =>
    expectScenesInView(page, size),
  );

test("a new scene leaves the page where a reader of the timeline has put it", async ({ page }) => {
  await page.setViewportSize(LOW);
  await openScene(page, "watch", 4);
  await expectSceneInView(page, "the opening");
  const slider = page.getByRole("slider");
  await button(page, "All scenes").scrollIntoViewIfNeeded();
  await slider.press("Home");
  await expect(page.locator("[data-position]")).toContainText("Scene 1 of");
  await expectSeen(button(page, "All scenes"), "after a seek");
});

test("a lock's field stands under both of its sessions", async ({ page }) => {
  await page.setViewportSize(LOW);
  await openScene(page, "postgres-row-lock", 5);
  const record = page.locator("[data-record]");
  const sessions = await record.locator("dl").boundingBox();
  const timeout = await record.locator("[data-named]").filter({ hasText: "idle timeout" }).boundingBox();
  expect(timeout?.width).toBeCloseTo(sessions?.width ?? 0, 0);
});
