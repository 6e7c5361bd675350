/** Checks what a lock or a lesson shows on a phone's first screen. */
import { expect, test } from "../harness.ts";
import { storedLink } from "../../stored/stored.ts";

test.use({ hasTouch: true });

for (const size of [
  { width: 390, height: 844 },
  { width: 360, height: 740 },
]) {
  const tag = size.width === 390 ? [] : "@long";
  test(`a client's card has Pause at ${size.width} px`, { tag }, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto("/?sandbox&story=fair-lock");
    await page.getByRole("button", { name: "Pause C", exact: true }).tap();
    await expect(page.getByRole("button", { name: "Resume C", exact: true }).first()).toBeInViewport();
  });

  test(`a link with a program opens on its run at ${size.width} px`, { tag }, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto(`/${storedLink("own-redis")}`);
    await expect(page.getByRole("heading", { name: "Write your own lock" })).toBeVisible();
    await expect(page.getByRole("button", { name: "Pause A", exact: true })).toBeInViewport();
    await expect(page.getByText("Shared counter")).toBeInViewport();
  });
}

test("a lesson invites a click on a server only while it draws one", async ({ page }) => {
  const hint = page.getByText("Pick a server to crash it.").filter({ visible: true });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.goto("/?story=revisions&autoplay=0");
  await page.locator("[data-menu=faults] summary").click();
  await expect(hint).toHaveCount(1);
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(page.locator("[data-member]")).toHaveCount(0);
  await expect(hint).toHaveCount(0);
});
