/** From the home page to a lost update, and to the fence that prevents it. */
import { FAST } from "../clock.ts";
import { expect, test } from "../harness.ts";

test.use({ viewport: { width: 1366, height: 700 }, frameClock: FAST });

test("five offered clicks lose an update, and then fencing refuses the same write", async ({ page }) => {
  const click = (name: RegExp) => page.getByRole("button", { name }).first().click();
  const headline = page.getByRole("heading", { level: 2 }).first();
  const counter = page.locator("[data-incident]");
  await page.goto("/");

  await click(/^Pause the holder/);
  await expect(headline).toContainText(/both|Two clients/);
  await click(/^Resume [A-C]/);
  await click(/^Pause [A-C] just before its write/);
  await click(/^Let [A-C] write$/);
  await expect(counter).toHaveAttribute("data-incident", "stale");
  await expect(headline).toContainText(/[A-C] overwrote [A-C]’s update/);
  const lost = await counter
    .locator("[data-fate=stale]")
    .getByText(/^token/)
    .innerText();
  expect(lost).toMatch(/^token \d+$/);

  await counter.getByRole("button", { name: "Go back and fence writes" }).click();
  await expect(counter).toHaveAttribute("data-incident", "refused");
  await expect(counter.locator("[data-fate=refused]").getByText(/^token/)).toHaveText(lost);
  await expect(page.locator("[data-headline]")).toContainText(/refused [A-C]’s write/);
});
