/** The lines of the Embed dialog, in the pages of other people. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { expect, test } from "./host.ts";
import { chooseInMenu } from "../header.ts";

async function playFirst(page: Page) {
  await page.locator("lockstep-story").first().getByRole("button").click();
  await expect(page.locator("iframe")).toHaveAttribute("sandbox", "allow-scripts");
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("button", { name: /^(?:Pause|暂停)$/ })).toBeVisible();
  return frame;
}

test("the article shows ten posters, also in print, and loads a frame only on a click", async ({ page, hosts }) => {
  await page.goto(`${hosts.examples}article/`);
  await expect(page.locator("button img")).toHaveCount(10);
  expect(hosts.fetched.filter((path) => path.endsWith(".narrow.svg"))).toEqual([]);
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("button img:visible")).toHaveCount(10);
  await page.emulateMedia({ media: "screen" });
  expect(hosts.fetched).not.toContain("/lab/player.html");
  await playFirst(page);
  expect(hosts.fetched).toContain("/lab/player.html");
  await expect(page.locator("iframe")).toHaveAttribute("title", /Both think/);
  await expect.poll(() => page.locator("iframe").evaluate((frame) => frame.clientHeight)).toBeGreaterThan(520);
  expect(page.workers()).toEqual([]);
});

test("the MDX page plays", async ({ page, hosts }) => {
  await page.goto(`${hosts.examples}mdx/`);
  await expect((await playFirst(page)).getByRole("heading", { level: 1 })).toHaveText(/leader crashes/);
});

test("the VitePress page plays, and follows its theme switch", async ({ page, hosts }) => {
  await page.goto(`${hosts.examples}vitepress/`);
  await expect(page.getByRole("switch").first()).toHaveAttribute("title", /dark/);
  const frame = await playFirst(page);
  await page.getByRole("switch").first().click();
  await expect(frame.locator("html")).toHaveAttribute("data-theme", "dark");
});

test("the SDK's page crashes the leader", async ({ page, hosts }) => {
  await page.goto(`${hosts.examples}sdk/`);
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(page.frameLocator("iframe").getByRole("button", { name: /^n\d: crashed/ })).toHaveCount(1);
});

test("the Embed dialog's snippet plays on a dark Chinese page with only the policy that the dialog lists", async ({
  page,
  hosts,
}) => {
  await page.goto(`${hosts.site}?story=figure-8&autoplay=0`);
  await chooseInMenu(page, "Embed");
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Where will Lockstep’s files live?").fill(hosts.site);
  await dialog.getByText("What a Content-Security-Policy must allow").click();
  const [line, policy] = [
    await dialog.getByLabel("Code to paste").inputValue(),
    await dialog.locator("code").innerText(),
  ];
  // Made while the dialog was closed, the element has found its width since.
  await expect(dialog.locator("button img")).toHaveAttribute("src", /poster\.en\.light\.svg$/);
  expect((await new AxeBuilder({ page }).include("dialog").analyze()).violations).toEqual([]);
  await playFirst(page);
  const strict = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; ${policy.replace("img-src", "img-src data:")}">`;
  await page.goto(
    hosts.page(`<style>body{color:oklch(90% 0 0);background:#111;width:320px}</style>${strict}${line}`, "zh-Hans"),
  );
  await expect(page.locator("button img")).toHaveAttribute("src", /poster\.zh-CN\.dark\.narrow\.svg$/);
  await expect((await playFirst(page)).locator("html[lang=zh-CN][data-theme=dark]")).toBeVisible();
});

// The browser reports the scripts that it blocks, so this page is not watched.
test("without JavaScript, the element and a plain iframe show the poster with a link", async ({ context, hosts }) => {
  const page = await context.newPage();
  const inside = [
    `${hosts.examples}mdx/`,
    ...["player.html", "embed.html"].flatMap((file) =>
      ["figure-8", "lock-queue"].map((id) => `${hosts.site}${file}#story=${id}`),
    ),
  ];
  await page.goto(
    hosts.page(
      inside.map((src, i) => `<iframe id="f${i}" sandbox src="${src}" width="600" height="600"></iframe>`).join(""),
    ),
  );
  await expect(page.frameLocator("#f0").locator("a[href$='story/crash-the-leader/'] img")).toBeVisible();
  // Only `embed.html` has the posters of cases.
  for (const [i, href] of ["story/figure-8/", "stories/", "story/figure-8/", "story/lock-queue/"].entries())
    await expect(page.frameLocator(`#f${i + 1}`).locator("a:visible")).toHaveAttribute("href", href);
  for (const id of ["figure-8", "lock-queue"])
    await expect.poll(() => hosts.fetched).toContain(`/lab/story/${id}/poster.en.light.svg`);
});
