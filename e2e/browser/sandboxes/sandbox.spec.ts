/** The sandbox among the stories: its addresses, a story that the reader takes part in, and time as it deserves. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { openPanel, pause, shareLink, virtualTime } from "../cluster.ts";
import { EMBED_FILE, expect, hold, test } from "../harness.ts";
import { chooseInMenu, menuButton, openMenu, section } from "../header.ts";

test("the selected system survives a reload and a link, and outgoing links keep the language and theme", async ({
  page,
}) => {
  await page.goto("/?sandbox&story=crash-the-leader&theme=dark");
  await expect(page.getByRole("banner")).toContainText("What if the leader crashes?");
  const etcd = section(page, "etcd");
  await etcd.click();
  await expect(page).toHaveURL("/?sandbox=etcd&theme=dark&stack");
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

test("a lock story counts time from its start, keeps its later events, and reports the steps that it skips", async ({
  page,
}) => {
  await page.goto("/?sandbox&story=pause-open-write&speed=10");
  await expect(page.getByRole("heading", { name: "A’s stale write lost an update" })).toBeVisible();
  const slider = (await openPanel(page, "Timeline and captions")).getByRole("slider", { name: "Playback position" });
  await slider.press("Home");
  await expect.poll(() => virtualTime(page)).toBe(0);
  await expect(slider.getByTitle("expired")).toHaveCount(1);
  await slider.press("PageUp");
  await page.getByRole("button", { name: "A: holds the lock" }).click();
  await page.getByRole("menuitem", { name: "Crash" }).click();
  await expect(page.getByRole("alert").filter({ hasText: "skips the steps" })).toContainText("20 s");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("Auto speed slows an election and keeps its description on screen, also in the embed", async ({ page }) => {
  await page.goto(`${EMBED_FILE}?story=crash-the-leader&speed=deserved&autoplay=1`);
  await expect(page.locator("[data-chain] > [aria-current=step]")).toContainText(/n\d asks for votes/);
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

/**
 * Opens the etcd sandbox, but holds back its page's code.
 *
 * @returns a function that lets the code arrive, and waits for the page
 */
async function openSlowly(page: Page): Promise<() => Promise<void>> {
  const arrive = await hold(page, "**/etcd-page-*.js");
  await page.goto("/?sandbox=etcd", { waitUntil: "commit" });
  // The run has opened, so this is the last frame that stands in for the page.
  await expect(page.locator("main[data-sandbox=etcd]")).toBeVisible();
  return async () => {
    arrive();
    await expect(page.locator("[data-panel=console]")).toBeVisible();
  };
}

test("a menu that is opened while the sandbox loads stays open, and keeps the focus", async ({ page }) => {
  const load = await openSlowly(page);
  await openMenu(page);
  await load();
  await expect(page.locator("[data-drawer=details]")).toBeVisible();
  await expect(menuButton(page)).toBeFocused();
});

test("the help stays open while the sandbox loads, and shortcuts stay off", async ({ page }) => {
  const load = await openSlowly(page);
  await chooseInMenu(page, /^Help/);
  const shortcuts = page.getByRole("checkbox", { name: "Enable page-wide shortcuts" });
  await shortcuts.uncheck();
  await load();
  await expect(shortcuts).not.toBeChecked();
});
