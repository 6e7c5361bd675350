/** The site and the package open what users of release d36cd551 have stored. */
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, expectProgress, linksWithFacts, LOADING, WINDOW } from "./stored-facts.ts";

const { storedPath } = storedBy("d36cd551");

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

test("progress is restored from a file, and from the browser's storage", ({ page }) =>
  expectProgress(page, "d36cd551", ["Log replication", "Leases and TTL", "Fair lock by revision"]));
