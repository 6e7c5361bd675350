/** Learn, as a new reader uses it: the course and the three pages beside it. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { section } from "../header.ts";
import { nextButton } from "../lesson.ts";

const link = (page: Page, name: string | RegExp) => page.getByRole("main").getByRole("link", { name });

test("a finished story is ticked, and Next and Continue lead to the same step", async ({ page }) => {
  await page.goto("/stories/");
  await expect(link(page, /^Start the tour/)).toHaveAttribute("href", /story\/tour\//);
  await link(page, /Leader election and roles/)
    .first()
    .click();
  await page.getByRole("slider").press("End");
  await expect(nextButton(page)).toHaveText("Next lesson: Log replication");
  await expect.poll(() => page.evaluate(() => localStorage.getItem("lockstep.progress"))).toContain("first-election");
  await section(page, "Learn").click();
  await expect(link(page, /^Continue Log replication/)).toHaveAttribute("href", /log-replication/);
  await expect(page.locator("summary", { hasText: /^1 of \d+ done/ })).toBeVisible();
  await expect(page.getByRole("region", { name: "The essentials" })).toContainText("1 of 12 done");
  await link(page, /^All \d+ steps/)
    .first()
    .click();
  await expect(link(page, /Leader election and roles Done/)).toBeVisible();
  await expect(link(page, /You are here/)).toContainText("Log replication");
});

test("the first screen has at most 220 words, and each chapter opens all its steps", async ({ page }) => {
  await page.setViewportSize({ width: 1_440, height: 800 });
  await page.goto("/stories/");
  const texts = await page.locator("header, h1, .continue, .essentials, .chapters, .doors, .further").allInnerTexts();
  expect(texts.join(" ").trim().split(/\s+/).length).toBeLessThanOrEqual(220);
  const [, minutes] = /(\d+) minutes/.exec(await page.locator(".essentials").innerText()) ?? [];
  expect(Number(minutes)).toBeLessThanOrEqual(21);
  let steps = 0;
  for (const chapter of await link(page, /^All \d+ steps/).all()) {
    await chapter.click();
    await expect(page.locator(".chapters")).toBeHidden();
    steps += await page.locator(".course li:visible").count();
    await page.goBack();
  }
  await expect(page.locator(".continue")).toContainText(`Step 1 of ${steps}`);
});

test("without storage, Learn still works", async ({ page }) => {
  await page.addInitScript(() =>
    Object.defineProperty(globalThis, "localStorage", {
      get() {
        throw new Error("denied");
      },
    }),
  );
  await page.goto("/stories/?q=quorum");
  await page.locator('.rows a[href*="story/"]').first().click();
  await page.getByRole("slider").press("End");
  await section(page, "Learn").click();
  await expect(link(page, /^Start the tour/)).toBeVisible();
});

test("a nightly job that must not run twice gets one recommendation, which a reload keeps", async ({ page }) => {
  await page.goto("/stories/");
  await link(page, /^Which lock should I use/).click();
  await page.getByLabel(/a job that must not run twice/).check();
  await page.getByLabel(/emails or payments/).check();
  await expect(page.getByRole("article")).toHaveCount(0);
  await page.getByLabel(/^PostgreSQL/).check();
  await page.reload();
  await expect(page.getByRole("article")).toContainText(
    /A lock table in PostgreSQL.*idempotency key.*Violated.*a jump ends the lock early/s,
  );
  await page.getByLabel(/Only data in one database/).check();
  await expect(page.getByRole("article").getByRole("heading", { level: 2 })).toHaveAccessibleName(
    "You may not need a lock",
  );
});

test("the other doors give a command for Go, and an embed to copy", async ({ page, context, baseURL }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto("/stories/");
  await link(page, /^Is my lock safe/).click();
  await expect(page.getByText("lockstep explore -- go test -count=1")).toBeVisible();
  await page.goBack();
  await link(page, /^Put this in my docs/).click();
  await page.getByRole("combobox").selectOption("figure-8");
  await page.getByRole("button", { name: "Copy" }).click();
  await expect(page.getByText("Copied.")).toBeVisible();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  expect(code).toContain(`<script async src="${baseURL}/lockstep.js"></script>\n<lockstep-story story="figure-8">`);
});

test("a mistyped story id is answered with the nearest one, in the page and in an embed", async ({ page }) => {
  await page.goto("/?story=figure8");
  await expect(page.getByRole("link", { name: "Did you mean figure-8?" })).toHaveAttribute("href", /story=figure-8/);
  await page.goto("/embed.html#story=pg-row-hang");
  await expect(page.getByText("Did you mean pg-row-hangs?")).toBeVisible();
});

test("Continue follows the course from one chapter to another", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("lockstep.progress", '["log-replication"]'));
  await page.goto("/stories/");
  await expect(link(page, /^Continue Revisions.*Step 4 of/)).toBeVisible();
});

test("the comparison of the systems has the title of its link", async ({ page }) => {
  await page.goto("/stories/?q=redis+vs+zookeeper");
  await page.locator(".results").getByRole("link", { name: "etcd, ZooKeeper or Redis?" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveAccessibleName("etcd, ZooKeeper or Redis?");
});
