/** Checks what a lock shows on a phone's first screen. */
import { expect, test } from "../harness.ts";
import { storedLink } from "../links/stored.ts";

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
