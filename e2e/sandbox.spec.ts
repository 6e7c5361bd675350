/** The sandbox among the stories: its addresses, a story that the reader takes part in, and time as it deserves. */
import { AxeBuilder } from "@axe-core/playwright";
import { pause, shareLink, virtualTime } from "./cluster.ts";
import { EMBED_FILE, expect, test } from "./harness.ts";
import { chooseInMenu, section } from "./header.ts";

test("the selected system survives a reload and a link, and outgoing links keep the language and theme", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("/?sandbox&story=crash-the-leader&theme=dark");
  await expect(page.getByRole("banner")).toContainText("What if the leader crashes?");
  const etcd = section(page, "etcd");
  await etcd.click();
  await expect(page).toHaveURL("/?sandbox=etcd&theme=dark");
  await page.reload();
  await expect(page.getByRole("log")).toBeVisible();
  const link = await shareLink(page);
  await page.goto("about:blank");
  await page.goto(link);
  await expect(page.getByRole("log")).toBeVisible();
  await page.getByRole("button", { name: /^中文/ }).click();
  await expect(section(page, "学习")).toHaveAttribute(
    "href",
    new URL("stories/?lang=zh-CN&theme=dark", page.url()).href,
  );
  await expect(page.getByRole("link", { name: "Lockstep" })).toHaveAttribute(
    "href",
    new URL("./?lang=zh-CN&theme=dark", page.url()).href,
  );
});

test("an unknown story and language are reported, with a link to all stories", async ({ page }) => {
  await page.goto("/?story=nothing&lang=fr");
  const alert = page.getByRole("alert").filter({ hasText: "no story called “nothing”" });
  await expect(alert).toContainText("not available in “fr”");
  await expect(alert.getByRole("link", { name: "All stories" })).toHaveCount(2);
});

test("a lock story counts time from its start, keeps its later events, and reports the steps that it skips", {
  tag: "@long",
}, async ({ page }) => {
  await page.goto("/?sandbox&story=pause-open-write&speed=10");
  await expect(page.getByRole("heading", { name: "A’s stale write lost an update" })).toBeVisible({
    timeout: 30_000,
  });
  const slider = page.getByRole("slider", { name: "Playback position" });
  await slider.press("Home");
  await expect.poll(() => virtualTime(page)).toBe(0);
  await expect(slider.getByTitle("expired")).toHaveCount(1);
  await slider.press("PageUp");
  await page.getByRole("button", { name: "A: holds the lock" }).click();
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect(page.getByRole("alert").filter({ hasText: "skips the steps" })).toContainText("20 s");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("Auto speed slows an election and keeps its description on screen, also in the embed", { tag: "@long" }, async ({
  page,
}) => {
  await page.goto(`${EMBED_FILE}?story=crash-the-leader&speed=deserved&autoplay=1`);
  await expect(page.getByRole("region", { name: "What just happened" })).toContainText(/n\d asks for votes/);
  await pause(page);
  expect(await virtualTime(page)).toBeLessThan(0.25);
});

test("the language and theme that the user chooses survive a reload", async ({ page }) => {
  await page.goto("./?sandbox=raft&theme=light");
  await chooseInMenu(page, "Dark");
  await page.getByRole("button", { name: /^中文/ }).click();
  await expect(page.locator("html")).toHaveAttribute("lang", "zh-CN");
  await page.reload();
  await expect(page.getByRole("button", { name: "分享" })).toBeVisible();
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});
