/** The site and the package open what users of release d7177fbf have stored. */
import { serveFolder } from "../embed/host.ts";
import { expect, test } from "../installed.ts";
import { storedBy } from "../links/stored.ts";
import { expectFacts, expectProgress, linksWithFacts, LOADING, openSnippet, WINDOW } from "./stored-facts.ts";

const { storedPath, storedText, storedLink } = storedBy("d7177fbf");

test.use({ viewport: WINDOW });

for (const { name, link, facts, tag } of linksWithFacts("d7177fbf"))
  test(`${name} shows its facts`, { tag }, ({ page }) => expectFacts(page, link, facts));

const CAPTIONS = {
  labels: [
    "Billing draws the next invoice number",
    "Frankfurt is gone, and Dublin takes over",
    "Refunds gets its turn",
  ],
  "redlock-labels": ["cron-1 stalls with all five keys", "cron-2 starts the same report"],
};

for (const [name, captions] of Object.entries(CAPTIONS))
  test(`the file of story-${name} exports with every caption`, { tag: name === "labels" ? [] : ["@long"] }, async ({
    installed: { lockstep, folder },
    page,
  }) => {
    const exported = lockstep("export", storedPath(`story-${name}.lockstep.json`), "a.html");
    expect(exported).toMatchObject({ status: 0, stderr: "" });
    const site = await serveFolder(folder);
    for (const [i, caption] of captions.entries()) {
      await page.goto(`${site}a.html?${i}#at=step:${i + 1}&start=still`);
      await expect(page.locator("body")).toContainText(caption, { ...LOADING, useInnerText: true });
    }
  });

for (const name of ["story-labels", "story-file"])
  test(`the snippet ${name} shows its poster`, { tag: name === "story-labels" ? [] : ["@long"] }, async ({ page }) => {
    const embed = await openSnippet(page, "d7177fbf", name, "story-labels.lockstep.json");
    await expect(embed).toContainText("Frankfurt is gone, and Dublin takes over", LOADING);
    await expect(embed).toContainText("etcd-dub");
  });

test("progress is restored from a file, and from the browser's storage", ({ page }) =>
  expectProgress(page, "d7177fbf", [/tour/i, /fencing/i, /Fair lock by revision/, /election/i]));

test("the drafts of a story and of a program are restored", async ({ page }) => {
  await page.goto("/stories/");
  await page.evaluate((text) => void Object.assign(localStorage, JSON.parse(text)), storedText("local-storage.json"));
  await page.goto(`/${storedLink("draft-story")}`);
  await expect(page.getByRole("textbox", { name: "Title" })).toHaveValue("Week 6: who takes over?", LOADING);
  await expect(page.locator("body")).toContainText(/Two racks are enough/);
  await expect(page.locator("body")).toContainText("rack-2");
  await page.goto("/?sandbox=locks&edit");
  await expect(page.locator(".cm-content")).toContainText("// Payout batch, one worker at a time", LOADING);
});
