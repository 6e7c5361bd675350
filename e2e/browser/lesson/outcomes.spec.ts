/** The table with which `same-fault` ends, wherever a story is shown. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { chooseFault, sceneOf } from "../lesson.ts";

const tableOf = (page: Page) => page.getByRole("table", { name: "One fault, three systems" });

async function expectThreeOutcomes(page: Page): Promise<void> {
  const table = tableOf(page);
  await expect(table.getByRole("columnheader")).toHaveText(["etcd", "ZooKeeper", "Redis"]);
  const row = table.getByRole("row").filter({ has: page.getByRole("rowheader", { name: /^Who then thinks/ }) });
  await expect(row.getByRole("cell")).toHaveText(["Only B", "Only A", "A and B"]);
  await expect(page.locator("[data-picture]")).toHaveCount(0);
}

test("the lesson shows the table, and an image of that moment has it too", async ({ page }) => {
  await page.goto("/?story=same-fault&scene=7&autoplay=0");
  await expectThreeOutcomes(page);
  await page.getByRole("button", { name: "Share" }).click();
  const download = page.waitForEvent("download");
  await page.getByRole("group", { name: "Image of this moment" }).getByRole("button", { name: "SVG" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toMatch(/>ZooKeeper<.*>Only B<.*>Only A<.*>A and B</s);
});

test("a reader's fault brings the picture back", async ({ page }) => {
  await page.goto("/?story=same-fault&scene=7&autoplay=0");
  await expectThreeOutcomes(page);
  await chooseFault(page, "Crash B");
  await expect(sceneOf(page)).not.toContainText("When is that risk acceptable?");
  await expect(page.locator("[data-picture]")).toBeVisible();
  await expect(tableOf(page)).toHaveCount(0);
});

test("a talk shows the table", async ({ page }) => {
  await page.goto("/talk.html#story=same-fault&stop=7");
  await expectThreeOutcomes(page);
});

test("a small embed has room for all three rows", async ({ page }) => {
  await page.setViewportSize({ width: 358, height: 400 });
  await page.goto("/player.html#story=same-fault&start=still&at=step:8");
  await expectThreeOutcomes(page);
  await expect(tableOf(page).getByRole("rowheader")).toHaveCount(3);
  const table = (await tableOf(page).boundingBox())!;
  const button = (await page.getByRole("button", { name: "Previous scene" }).boundingBox())!;
  expect(table.y + table.height).toBeLessThanOrEqual(button.y);
  expect(table.x + table.width).toBeLessThanOrEqual(358);
});
