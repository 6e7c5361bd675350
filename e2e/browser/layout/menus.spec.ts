/** Menus and panels stay inside the window. */
import { member } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { linkAfter } from "../../fixtures/states.ts";

test("an open menu stays inside a window that becomes narrow", async ({ page }) => {
  await page.goto("/?sandbox=etcd&members=4");
  await member(page, "n3").click({ button: "right" });
  await expect(page.getByRole("menu")).toBeVisible();
  await page.setViewportSize({ width: 360, height: 700 });
  await expect(page.getByRole("menu")).toBeInViewport({ ratio: 1 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

for (const width of [360, 530, 600, 683])
  test(`a member's panel stays inside a window of ${width} px`, { tag: width === 360 ? [] : "@long" }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.goto(`/#${await linkAfter("run; at 2")}`);
    await member(page, "n3").click({ button: "right" });
    await expect(page.getByRole("menu")).toBeInViewport({ ratio: 0.99 });
  });

test("a right click chooses nothing from a menu that opens under the pointer", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto(`/#${await linkAfter("run; at 2")}`);
  await member(page, "n3").hover();
  await page.mouse.down({ button: "right" });
  await page.getByRole("menuitem", { name: /^Crash/ }).hover();
  await page.mouse.up({ button: "right" });
  await page.keyboard.press("ArrowDown");
  await expect(page.getByRole("menuitem", { name: /^Crash/ })).toBeVisible();
});
