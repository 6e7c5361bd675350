/** The stages of lab programs: a pair on servers without elections, a row, a crowd. */
import { AxeBuilder } from "@axe-core/playwright";
import { expect, test } from "../harness.ts";
import { sceneOf } from "../lesson.ts";

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("the user crashes the primary, and five servers lose the lock as well", async ({ page }) => {
  const scene = sceneOf(page);
  await page.goto("/?story=redis-lock");
  await page.getByRole("slider").press("End");
  await page.getByRole("button", { name: "n1: primary, A has the key" }).click();
  await expect(scene).toContainText("The replica takes over.");
  await page.getByRole("slider").press("End");
  await expect(page.locator("[data-card]").filter({ hasText: "I have the lock." })).toHaveCount(2);
  await page.getByRole("button", { name: "Would five servers help?" }).click();
  await expect(scene).toContainText("Redlock asks five servers.");
  await page.getByRole("slider").press("End");
  await expect(page.getByRole("button", { name: "has B’s lock" })).toHaveCount(3);
});

for (const [id, scene, says] of [
  ["failure-detection", 4, /Crashed.*I see B.*Wrong/],
  ["thundering-herd", 3, "49 wake-ups"],
] as const)
  test(`${id} shows its key text on a phone, without overflow or axe violations`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 700 });
    await page.goto(`/?story=${id}&scene=${scene}`);
    await expect(page.getByRole("region", { name: "Stage" })).toContainText(says);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
    expect((await new AxeBuilder({ page }).include("[data-layout]").analyze()).violations).toEqual([]);
  });
