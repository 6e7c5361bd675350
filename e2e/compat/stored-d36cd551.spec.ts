/** The site and the package open what users of release d36cd551 have stored. */
import type { Page } from "@playwright/test";
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, linksWithFacts, LOADING, WINDOW } from "./stored-facts.ts";

const { storedPath, storedText } = storedBy("d36cd551");

test.use({ viewport: WINDOW });

for (const { name, link, facts, tag } of linksWithFacts("d36cd551"))
  test(`${name} shows its facts`, { tag }, ({ page }) => expectFacts(page, link, facts));

test("an etcd story's file exports with its title and captions", async ({ installed: { lockstep, folder }, page }) => {
  expect(lockstep("export", storedPath("etcd-story.lockstep.json"), "a.html")).toMatchObject({ status: 0, stderr: "" });
  const site = await serveFolder(folder);
  const body = page.locator("body");
  await page.goto(`${site}a.html#at=step:1&start=still`);
  await expect(body).toContainText(/The motto outlives n2.*n2 dies with the motto committed/s, LOADING);
  await page.goto(`${site}a.html?second#at=step:2&start=still`);
  await expect(body).toContainText("n1 leads term 2 and still knows keep-calm", LOADING);
  await expect(page.getByRole("button", { name: /^n1\b.*leader.*term 2/ }).first()).toBeVisible();
});

async function expectThreeLessonsDone(page: Page): Promise<void> {
  const done = page.locator(".course li[data-is=done]");
  await expect(done).toHaveCount(3);
  for (const topic of ["Log replication", "Leases and TTL", "Fair lock by revision"])
    await expect(done.filter({ hasText: topic })).toHaveCount(1);
}

test("progress is restored from a file, and from the browser's storage", async ({ page }) => {
  await page.goto("/stories/");
  await page.locator(".progress input").setInputFiles(storedPath("lockstep-progress.json"));
  await expectThreeLessonsDone(page);
  await page.evaluate((text) => {
    localStorage.clear();
    Object.assign(localStorage, JSON.parse(text));
  }, storedText("local-storage.json"));
  await page.reload();
  await expectThreeLessonsDone(page);
});
