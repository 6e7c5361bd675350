/** The parts of the members' drawings and logs that depend on CSS, and the listing beside the clients. */
import { member } from "./cluster.ts";
import { expect, test } from "./harness.ts";

test("a small leader has a crown, and its term's number", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto("/?story=figure-7&scene=3&autoplay=0");
  await expect(member(page, "n1").locator("[data-glyph=crown]")).toBeVisible();
  const badge = member(page, "n1").locator("[data-term]");
  await expect.poll(() => badge.evaluate((one) => getComputedStyle(one, "::after").content)).toContain("t8");
});

test("the winner of an election keeps its count, and its voters their tags", async ({ page }) => {
  await page.goto("/?story=first-election&scene=5&autoplay=0");
  await expect(member(page, "n5").getByText("3 of 5 votes")).toBeVisible();
  await expect(page.getByText("voted n5")).toHaveCount(4);
});

test("a membership change fits a narrow cell", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto("/?story=add-a-member&scene=4&autoplay=0");
  const entry = page.locator("[data-row=n1]").getByTitle("add learner n4");
  await expect(entry).toHaveAttribute("data-short", "+n4");
  await expect.poll(() => entry.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

test("a card names a line only while its own program is listed", async ({ page }) => {
  await page.goto("/?story=configuration");
  await page.getByRole("button", { name: "Program of B, C" }).click();
  await expect(page.getByText("line 4", { exact: true })).toHaveCount(2);
  await page.getByRole("button", { name: "Program of A" }).click();
  await expect(page.getByText("line 4", { exact: true })).toHaveCount(0);
});

test("a published setting's card has its value and its watchers", async ({ page }) => {
  await page.goto("/?story=configuration");
  await expect(page.getByRole("listitem").filter({ hasText: "watched by" })).toContainText(
    /value \S*\d.*watched by B, C/,
  );
});
