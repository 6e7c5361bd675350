/** The built pages: `stories/`, `story/ID/`, and the one for what is not there. */
import { gzipSync } from "node:zlib";
import { AxeBuilder } from "@axe-core/playwright";
import { test as withErrors } from "@playwright/test";
import { ALL_STORIES, NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { expect, test } from "../harness.ts";

test("the list is one small response, and every story and case has a page", async ({ page, request }) => {
  const asked: string[] = [];
  page.on("request", (one) => asked.push(new URL(one.url()).pathname));
  const response = await page.goto("/stories/");
  // The page is drawn without waiting for its font.
  expect(asked.filter((path) => path !== "/inter.woff2")).toEqual(["/stories/"]);
  const html = (await response?.text()) ?? "";
  // A browser draws what it has: the course comes first, and the search index behind it.
  expect(gzipSync(html.slice(0, html.indexOf('id="index"'))).length).toBeLessThan(25_000);
  const listed = () =>
    page
      .locator(".row[data-span] a")
      .evaluateAll((links: HTMLAnchorElement[]) => links.map(({ pathname }) => pathname));
  const stories = await listed();
  await page.getByRole("link", { name: /^Browse all/ }).click();
  await page.waitForURL("/cases/");
  const pages = [...stories, ...(await listed())];
  expect(pages.toSorted()).toEqual(ALL_STORIES.map(({ id }) => `/story/${id}/`).sort());
  for (const path of pages) expect((await request.head(path)).status(), path).toBe(200);
});

test("by keyboard: a search shows its cases on one axis with their endings, and is kept in the URL", async ({
  page,
}) => {
  await page.goto("/stories");
  await page.keyboard.type("/lost heartbeat");
  const row = (id: string) => page.locator(`.rows [data-id="lost-heartbeat-${id}"]`);
  await expect(row("published")).toContainText("two at once");
  await expect(row("mended")).toContainText("one at a time");
  // Runs of 48 s and of 40 s, in both of which A stops at 16 s.
  const held = async (id: string) => (await row(id).locator(".holder").first().boundingBox())?.width ?? Number.NaN;
  expect(await held("answered")).toBeCloseTo(await held("mended"), 0);
  await page.keyboard.press("Tab");
  await page.keyboard.press("ArrowRight");
  await page.reload();
  await expect(row("published")).toBeVisible();
  await expect(row("mended")).toHaveCount(0);
  await page.getByRole("searchbox").fill("paxos");
  await expect(page.locator(".tally").getByRole("status")).toContainText(`${NARRATED_STORIES.length} stories and`);
  const examples = await page.getByRole("searchbox").evaluate((field) => Object.values(field.dataset).join());
  for (const q of examples.match(/(?<=“)[^”]+/g)!) {
    await page.getByRole("searchbox").fill(q);
    await expect(page.locator(".rows a").first(), q).toBeVisible();
  }
});

test("under a path prefix, language and theme carry over to a case and to a story", async ({ page, prefixed }) => {
  await page.goto(`${prefixed}stories/?theme=dark&q=old-leader-3.4`);
  await page.getByRole("link", { name: "中文" }).click();
  await page.locator('.rows [data-id="old-leader-3.4"]:first-child a').click();
  await expect(page.getByRole("link", { name: "运行这个案例" })).toHaveAttribute(
    "href",
    /\/a\/b\/\?story=old-leader-3\.4&lang=zh-CN&theme=dark$/,
  );
  await page.getByRole("banner").getByRole("link", { name: "学习" }).click();
  await page.locator(".all-steps").first().click();
  await page.locator('.course a[href*="/figure-8"]').click();
  await expect(page.getByRole("button", { name: "分享" })).toBeVisible();
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Raft 论文图 8");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(page.locator('meta[property="og:description"]')).toHaveAttribute("content", /Figure 8/);
});

// A browser reports a 404 on its console.
withErrors("an id that is not there is said to be so, and can be searched for", async ({ page }) => {
  expect((await page.goto("/story/redlock"))?.status()).toBe(404);
  await expect(page.getByRole("heading", { name: "There is no such story." })).toBeVisible();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await expect(page.getByRole("link", { name: /^redlock-/ })).toHaveAttribute("href", /\/story\/redlock-[\w-]+\/$/);
  await page.getByRole("link", { name: /Search for/ }).click();
  await expect(page.locator(".rows a").first()).toContainText(/Redlock/);
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("cases and scenes can be read, in both languages", async ({ page }) => {
    await page.goto("/stories/#redlock");
    await page.locator("a#redlock").click();
    await page.locator("#redlock summary").click();
    await expect(page.locator("#redlock .row .ending").first()).toBeVisible();
    await page.goto("/stories/");
    await page.getByRole("link", { name: /^Start the tour/ }).click();
    await expect(page.locator("ol li")).toHaveCount(
      NARRATED_STORIES.find(({ id }) => id === "tour")!.script.scenes.length,
    );
    await expect(page.locator('ol [lang="zh-CN"]').first()).toBeHidden();
    await page.locator('a[lang="zh-CN"]').click();
    await expect(page.locator('ol [lang="zh-CN"]').first()).toBeVisible();
  });
});

for (const [looks, width] of [
  ["lang=en&theme=light", 320],
  ["lang=zh-CN&theme=dark", 1_920],
] as const)
  test(`no axe violations and no horizontal overflow: ${looks}, ${width} px`, {
    tag: width === 320 ? [] : "@long",
  }, async ({ page }) => {
    test.slow(); // axe reads nine pages, some with hundreds of cases
    await page.setViewportSize({ width, height: 1_080 });
    for (const path of [
      `/stories/?${looks}`,
      `/cases/?${looks}#optimistic`,
      `/question/no-op/?${looks}`,
      `/stories/?q=fencing&${looks}`,
      `/story/old-leader-3.4?${looks}`,
      `/stories/?q=paxos&${looks}`,
      `/stories/essentials/?${looks}`,
      `/stories/which-lock/?cost=damage&target=outside&system=redis&${looks}`,
      `/stories/is-my-lock-safe/?${looks}`,
      `/stories/docs-and-talks/?${looks}`,
    ]) {
      await page.goto(path);
      expect((await new AxeBuilder({ page }).analyze()).violations, path).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth), path).toBeLessThanOrEqual(width);
    }
  });
