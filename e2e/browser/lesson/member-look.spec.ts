/** The parts of the members' drawings and logs that depend on CSS, and the listing beside the clients. */
import { member } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("the close-up's row has each server's crown and term, and tells a reader's election there", async ({ page }) => {
  // The votes are shown only around the win. With reduced motion, the run stops there.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?story=version-column&scene=2&autoplay=0");
  await expect(member(page, "n1").locator("[data-glyph=crown]")).toBeVisible();
  const badge = member(page, "n1").locator("[data-term]");
  await expect.poll(() => badge.evaluate((one) => getComputedStyle(one, "::after").content)).toContain("t1");
  const stage = page.getByRole("region", { name: "Stage" });
  await expect(stage).not.toContainText("Its write went through");
  await member(page, "n1").click();
  await page.getByRole("button", { name: "n3 leads term 2." }).click();
  await expect(stage.getByText("voted n3").filter({ visible: true })).toBeVisible();
  await expect(stage.getByText("2 of 3 votes").filter({ visible: true })).toBeVisible();
  await expect(stage).toHaveAttribute("data-layout", "row");
  await expect(stage.getByText(/The count is/)).toHaveCount(2);
});

test("the winner of an election keeps its count, and its voters their tags", async ({ page }) => {
  await page.goto("/?story=first-election&scene=5&autoplay=0");
  await expect(page.locator("[data-lane=n5]").getByText("3 of 5 votes")).toBeVisible();
  await expect(page.getByText("voted n5")).toHaveCount(4);
  await expect(page.getByRole("region", { name: "Votes" })).toContainText(/Votes for n5, term 1\s*3 of 5\s*· elected/);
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
