/** The staged incidents and their cures. */
import { AxeBuilder } from "@axe-core/playwright";
import { shareLink } from "../cluster.ts";
import { button, expect, press, test } from "../harness.ts";

test("an incident takes two clicks, its cure is a branch, and a link opens both costs", async ({ page }) => {
  const panel = page.getByRole("region", { name: "Slow disk" });
  await page.goto("/?sandbox=etcd&stack=1");
  await press(page, "Incidents…");
  await page.getByRole("button", { name: /^Slow disk/ }).click();
  await button(panel, "Skip to the cost").click();
  await button(panel, "Cure: Shut the slow member down").click();
  await expect(panel).toContainText("the slow member is killed");
  await button(panel, "Skip to the cost").click();
  await expect(panel).toContainText("With the cure, fewer writes failed.");
  expect((await new AxeBuilder({ page }).include("[data-incident]").analyze()).violations).toEqual([]);
  const costs = await panel.getByRole("cell").allTextContents();
  expect(costs).toHaveLength(8);
  await press(page, "1 other branch");
  await expect(page.getByRole("dialog")).toContainText("More writes fail in one than in the other.");
  await page.keyboard.press("Escape");

  const link = await shareLink(page);
  await page.goto("about:blank");
  await page.goto(link);
  await expect(panel.getByRole("cell")).toHaveText(costs);
  await button(panel, "Play it without the cure").click();
  await expect(panel).toContainText("each fsync on the leader’s disk");
  await press(page, "Crash the leader");
  await expect(panel).toContainText("You have changed this run");
});

test("on a phone's home page, a lost site costs the lock, and a third site keeps it", async ({ page }) => {
  const panel = page.getByRole("region", { name: "Lost site" });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/");
  await press(page, "More controls");
  await press(page, "Incidents…");
  await page.getByRole("button", { name: /^Lost site/ }).click();
  await button(panel, "Cure: Spread the members as 2+2+1").click();
  await expect(panel.getByRole("row", { name: /The lock/ }).getByRole("cell")).toHaveText(["A lost it", "A kept it"]);
});
