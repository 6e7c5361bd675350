/** Checks the layout of each sandbox at a few eventful moments, and with each of its menus and panels open. */
import type { Locator, Page } from "@playwright/test";
import { leader, member, openCluster } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";
import { openMenu } from "../header.ts";
import { variantOf } from "../tiers.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const SIZES = [
  { width: 1366, height: 700 },
  { width: 360, height: 740 },
  // A laptop at 200% zoom.
  { width: 683, height: 350 },
];

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const setSpeed = (page: Page, speed: string) => page.getByRole("combobox", { name: "Speed" }).selectOption(speed);

/** The lock's clients have Pause buttons too. */
async function pause(page: Page): Promise<void> {
  const playback = page.getByRole("region", { name: "Playback" });
  await playback.getByRole("button", { name: "Pause" }).click();
  await expect(playback.getByRole("button", { name: "Play" })).toBeVisible();
}

async function choose(page: Page, id: string, entry: string): Promise<void> {
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: entry }).click();
}

/** Each journey calls `check` whenever it has paused at a moment of interest. */
const JOURNEYS: Readonly<Record<string, (page: Page, check: (moment: string) => Promise<void>) => Promise<void>>> = {
  async raft(page, check) {
    await openCluster(page, { autoplay: "1" });
    await member(page, "n1").click();
    await press(page, "Write x=1");
    // If one candidate lacked the entry, the election would go differently.
    await expect(page.locator("[data-entry='2'][data-committed]")).toHaveCount(4);
    await pause(page);
    await check("after a write");
    await choose(page, "n2", "Time out now");
    await choose(page, "n3", "Time out now");
    await setSpeed(page, "0.01");
    await press(page, "Play");
    // The tally opens on the rival with more votes, which depends on the instant of the pause.
    await page.getByRole("region", { name: "Votes" }).getByRole("button", { name: "n2" }).click();
    await expect(page.getByText("n3 voted no")).toBeVisible();
    await pause(page);
    await check("during an election");
    await press(page, "Partition…");
    await press(page, "Partition");
    await check("partitioned");
  },
  async etcd(page, check) {
    await page.goto("/?sandbox=etcd&speed=10&autoplay=1");
    await expect(page.getByText("deleted at revision").first()).toBeVisible();
    await pause(page);
    await check("after a lease expired");
    await press(page, "Crash api-2");
    await leader(page).click();
    await check("without a leader");
  },
  async locks(page, check) {
    await page.goto("/?sandbox=locks&autoplay=1");
    await press(page, "Pause A just before its write");
    await expect(page.getByText("A is paused before its write.")).toBeVisible();
    await setSpeed(page, "10");
    await expect(page.getByRole("button", { name: "Let A write" })).toBeEnabled();
    await pause(page);
    await check("with a stale holder");
    await press(page, "Let A write");
    await expect(page.getByRole("heading", { name: /^A overwrote [BC]’s update/ })).toBeVisible();
    // The story pauses at its end.
    await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    await check("after a stale write");
  },
};

for (const [sandbox, journey] of Object.entries(JOURNEYS)) {
  test(`${sandbox} sandbox: clean layout while paused, and in every menu`, {
    tag: sandbox === "locks" ? [] : ["@long"],
  }, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 1366, height: 700 });
    await journey(page, async (moment) => {
      await atEachSize(page, SIZES, () => expectCleanLayout(page, `${sandbox} ${moment}`));
    });
    await atEachSize(page, SIZES, async () => {
      // The member under the pointer shows one more opener.
      await page.mouse.move(0, 0);
      await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
      for (const opener of await page.locator("main [aria-haspopup=menu]").filter({ visible: true }).all())
        await checkMenu(page, opener, sandbox);
    });
  });

  for (const lang of ["en", "zh-CN"])
    test(
      `${sandbox} sandbox: clean layout in every panel and dialog (${lang})`,
      variantOf("locks sandbox: clean layout while paused"),
      async ({ page }) => {
        test.slow();
        await page.setViewportSize({ width: 1366, height: 700 });
        await journey(page, async () => undefined);
        if (lang !== "en") await page.getByRole("button", { name: /^中文/ }).click();
        await expect(page.locator("html")).toHaveAttribute("lang", lang);
        await atEachSize(page, SIZES, () => checkPanels(page, `${sandbox} ${lang}`));
      },
    );
}

test("the etcd sandbox's More menu is on screen, with its first and last entries", async ({ page }) => {
  await page.goto("/?sandbox=etcd");
  const more = page.locator("[data-menu=try] > summary");
  await atEachSize(page, SIZES.slice(0, 2), async () => {
    await more.click();
    const entries = page.locator("[data-menu=try] button");
    await expect(entries.first()).toBeInViewport({ ratio: 1 });
    await entries.last().scrollIntoViewIfNeeded();
    await expect(entries.last()).toBeInViewport({ ratio: 1 });
    await more.click();
  });
});

async function checkMenu(page: Page, opener: Locator, sandbox: string): Promise<void> {
  const menu = page.getByRole("menu");
  // A left click on a server would crash it.
  const isServer = /^n\d/.test((await opener.getAttribute("aria-label")) ?? "");
  await opener.click({ button: isServer ? "right" : "left" });
  await expect(menu).toBeVisible();
  await expectCleanLayout(page, `${sandbox} menu ${await menu.getAttribute("aria-label")}`);
  await page.keyboard.press("Escape");
  await expect(menu).toBeHidden();
}

async function checkPanels(page: Page, name: string): Promise<void> {
  const folded = page.locator("[data-panel] > h2 > [aria-expanded=false]");
  await openMenu(page);
  await expectCleanLayout(page, `${name} header`);
  for (const drawer of await page.locator("[data-drawer]").all()) {
    await openMenu(page);
    await drawer.click();
    // The drawer opens under the pointer. A message's row that scrolled there would show its tooltip on the stage.
    await page.mouse.move(0, 0);
    while ((await folded.count()) > 0) await folded.first().press("Enter");
    await expect(page.getByText(/^(Loading|加载中)…$/)).toHaveCount(0);
    await expectCleanLayout(page, `${name} ${await drawer.getAttribute("data-drawer")}`);
    await page.getByRole("complementary").locator("> header button").click();
  }
  for (const dialog of [/^(Share|分享)$/, /^(Help|帮助)/]) {
    await openMenu(page);
    await page.getByRole("banner").getByRole("button", { name: dialog }).click();
    await expect(page.getByRole("dialog")).toBeVisible();
    await expectCleanLayout(page, `${name} ${await page.getByRole("dialog").getByRole("heading").first().innerText()}`);
    await page.keyboard.press("Escape");
  }
}

test("a challenge shows every vote in a window that is too narrow for their captions", async ({ page }) => {
  await page.setViewportSize({ width: 1_024, height: 768 });
  await page.goto("/?challenge=leaderless");
  const votes = page.getByRole("region", { name: "Votes", exact: true }).getByRole("listitem");
  await expect(votes).toHaveCount(5);
  await expect(votes.last()).toBeInViewport({ ratio: 1 });
  await expectCleanLayout(page, "challenge");
});
