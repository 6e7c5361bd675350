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

test("a URL's incident plays on the tab's own cluster, once that cluster can have it", async ({ page }) => {
  const dialog = page.getByRole("dialog", { name: "Describe your cluster" });
  const name = dialog.getByLabel("Name of member 1");
  const play = button(dialog, "Play it on this cluster");
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?sandbox=etcd&stack&incident=flood");
  await expect(page.getByText("incident=flood is not valid here")).toBeVisible();

  await page.goto("/?sandbox=etcd&stack&incident=lost-site");
  await expect(dialog).toContainText("Incident to play: Lost site.");
  await expect(button(dialog, "Two sites")).toHaveAttribute("aria-pressed", "true");
  await page.keyboard.press("Escape");
  await expect(page).toHaveURL(/\?sandbox=etcd&stack$/);
  await expect(page.locator("[data-incident]")).toHaveCount(0);

  await page.goto("/?sandbox=etcd&stack&incident=slow-disk");
  await name.fill("alpha");
  await name.press("Enter");
  await expect(page.getByRole("region", { name: "Slow disk" })).toBeVisible();
  await expect(dialog).toBeHidden();

  await page.goto("/?sandbox=etcd&stack&incident=lost-site");
  await expect(name).toHaveValue("alpha");
  await play.click();
  await expect(dialog.getByRole("alert")).toHaveText(/cannot have this incident.*two or three sites/);
  await expect(dialog.getByRole("alert")).toBeFocused();
  expect((await new AxeBuilder({ page }).include("dialog").analyze()).violations).toEqual([]);
  await button(dialog, "Two sites").click();
  await play.click();
  await expect(dialog).toBeHidden();
  await page.reload();
  await expect(page.getByRole("region", { name: "Lost site" })).toBeVisible();
  await expect(page.locator("[data-picture]")).toContainText("alpha");
  await expect(dialog).toBeHidden();
  // The run that the incident has replaced is offered in a new tab, beside the new one.
  const kept = await page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.includes("changed-run")));
  expect(kept.filter(([, run]) => run.includes("slow-disk"))).toHaveLength(1);
});
