/** The built comparisons. */
import { readFileSync } from "node:fs";
import { AxeBuilder } from "@axe-core/playwright";
import { expect, test } from "../harness.ts";

test("a comparison opened from the list shows the locks on one axis, a verdict for each, and a recommendation", async ({
  page,
}) => {
  await page.goto("/stories/");
  await page.getByRole("link", { name: "etcd, ZooKeeper or Redis?" }).first().click();
  const row = (id: string) => page.locator(`.chart [data-id="${id}"]`);
  await expect(row("pause-redis-token").getByRole("link", { name: "update lost no fencing" })).toBeVisible();
  await expect(row("pause-redis-token").getByRole("link", { name: "update kept with fencing" })).toBeVisible();
  // A has it for 31 s in one run and for 10 s in the other, and the runs differ in length.
  const held = async (id: string) => (await row(id).locator(".holder").first().boundingBox())?.width ?? Number.NaN;
  expect((await held("pause-zookeeper-open")) / (await held("pause-redis-token"))).toBeCloseTo(3.1, 0);
  await expect(page.getByRole("term").filter({ hasText: "Redlock" })).toBeVisible();
  await page.locator("details:has(table) > summary").press("Enter");
  await expect(page.getByRole("cell", { name: /stale holder 16–20/ }).first()).toBeVisible();
  await page.setViewportSize({ width: 320, height: 700 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("the table shows each lock’s report card, and a row opens the same search", async ({ page }) => {
  await page.goto("/compare/");
  await expect(page.locator('.chart [data-id="pg-row-pause"]')).toContainText("idle timeout set to 10 s");
  const row = page.locator('.cards [data-id="pg-version-mended"]');
  const failover = page.locator('.cards [data-id="redis-token-counted"] td').nth(6);
  await expect(failover).toContainText(/Violated.*two holders/);
  // A client that hangs inside its transaction keeps the row locked.
  await expect(row.locator("[data-verdict=violated]")).toHaveText([/no progress/, /no progress/]);
  const held = await row.locator("[data-verdict=held]").count();
  await row.getByRole("link").click();
  const card = page.locator("[data-status=done]");
  await expect(
    card.locator("tr:has([data-state=held]):not(:has([data-state=not-tested], [data-state=violated]))"),
  ).toHaveCount(held);
  await expect(card.locator("[data-state=does-not-apply]")).toHaveCount(8);
});

test("a comparison has its own URL, keeps its language, and links to its cases", async ({ page }) => {
  await page.goto("/compare/majority-forgets/?lang=zh-CN");
  await expect(page.getByText("4 种里有 1 种出错")).toBeVisible();
  await page.locator(".chart [data-id] a").first().click();
  await expect(page.getByRole("link", { name: "运行这个案例" })).toBeVisible();
});

test("a saved comparison includes the shared style sheet", async ({ page }) => {
  await page.goto("/compare/pause/");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "SVG" }).click(),
  ]);
  expect(readFileSync(await download.path(), "utf8")).toContain(".chart");
});
