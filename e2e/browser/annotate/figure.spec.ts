/** The figure of an incident: in Share, in the editor, and as a story's view. */
import { readFileSync } from "node:fs";
import { AxeBuilder } from "@axe-core/playwright";
import { linkAfter } from "../../fixtures/states.ts";
import { button, expect, press, test } from "../harness.ts";
import { download } from "./editor.ts";

test("Share draws an incident above its cure, and the editor's story keeps both", async ({ page }, { outputDir }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?sandbox=etcd&stack=1");
  await press(page, "Incidents…");
  await page.getByRole("button", { name: /^Slow disk/ }).click();
  await press(page, "Cure: Shut the slow member down");
  await expect(button(page, "Play it without the cure")).toBeVisible();
  await press(page, "Share");
  const section = page.getByRole("region", { name: "Figure of the incident" });
  await expect(section.getByRole("img")).toHaveAccessibleName(/^A slow disk on the leader cost \d+ failed writes$/);
  expect((await new AxeBuilder({ page }).include("dialog").analyze()).violations).toEqual([]);
  expect(readFileSync(await download(page, /^Save as SVG/, outputDir), "utf8")).toContain("Cure: Shut the slow member");

  await press(page, "Edit its words and names");
  await expect(page.locator("[data-figure]")).toContainText("is fast again");
  await button(page, /disk slows down\. \d/)
    .first()
    .click();
  await page.getByLabel("Heading").fill("The EBS volume runs out of credits");
  await expect(page.locator("[data-figure]")).toContainText("0 s · The EBS volume runs out of credits");
  const png = readFileSync(await download(page, /^Save the figure/, outputDir));
  expect([png.toString("latin1", 1, 4), png.readUInt32BE(16)]).toEqual(["PNG", 1_600]);

  await page.getByRole("button", { name: /^Present/ }).click();
  await expect(page.locator("[data-stands]")).toBeVisible();
  await expect(page.locator("[data-figure]")).not.toContainText("leads term 2");
  await page.keyboard.press("End");
  await expect(page.locator("[data-figure]")).toContainText(/leads term 2.*Cure: Shut the slow member down/);
});

test("a client's new name goes into the first draft, but not into a reworded caption", async ({ page }) => {
  await page.goto(`/#${await linkAfter("run deadline=off; at 0.5; pause A; at 15; resume A; at 17")}`);
  await expect(page.getByText("17.000")).toBeVisible();
  await press(page, "Share");
  await press(page, "Edit its words and names");
  await page.getByLabel("Heading").fill("A overwrote an invoice");
  await page.getByText("Names", { exact: true }).click();
  await page.getByLabel("Client A").pressSequentially("billing");
  await expect(button(page, /billing’s lock expires/).first()).toBeVisible();
  await expect(page.getByLabel("Heading")).toHaveValue("A overwrote an invoice");
  await expect(page.locator("[data-figure]")).toHaveAccessibleName(/- billing: holds it/);
});

test("at a lesson's still, the figure has as many failed writes as the caption", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?story=lost-site&scene=3");
  await expect(page.locator("[data-scene]")).toContainText("182 have failed");
  await expect(page.locator("[data-figure]")).toContainText(/180\sfailed.*2\sfailed, but applied/);
});
