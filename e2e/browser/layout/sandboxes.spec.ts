/** Each sandbox opens with few controls, stands still along its guided exercise, and has clean menus and panels. */
import type { Page } from "@playwright/test";
import { leader } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";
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

const CONTROLS = "a[href], button, select, input, textarea, summary, [role=button], [role=slider]";

for (const [sandbox, limit, primary, settled] of [
  ["locks", 35, "Pause A just before its write", "C watches B"],
  ["etcd", 35, "Crash api-2", "10.0.0.13:8080"],
  ["raft", 29, "Crash the leader", "committed up to 1"],
] as const)
  test(`${sandbox} opens with at most ${limit} controls, and one primary button`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 700 });
    await page.goto(`/?sandbox=${sandbox}&autoplay=1`);
    await expect(page.getByText(settled).first()).toBeVisible();
    // The bar's parts load late, and they count too.
    await expect(page.getByRole("slider", { name: "Playback position" })).toBeVisible();
    const count = await page
      .locator(CONTROLS)
      .filter({ visible: true })
      .evaluateAll((all) => all.filter((one) => one.getBoundingClientRect().bottom > 0).length);
    expect(count).toBeGreaterThan(15);
    expect(count).toBeLessThanOrEqual(limit);
    await expect(page.locator("[data-look=solid]")).toHaveText([primary]);
    await page.getByRole("banner").getByRole("button", { name: "Embed", exact: true }).click();
    await expect(page.getByRole("dialog").locator("iframe")).toBeVisible();
  });

/** Each step presses a button, and ends when its text is on the page. */
const EXERCISES = {
  locks: [
    [null, "C watches B"],
    ["Pause A just before its write", "Let A write"],
    ["Let A write", "Go back and fence writes"],
    ["Go back and fence writes", "Let A write earlier"],
    ["Let A write earlier", "Go back and fence reads too"],
    ["Go back and fence reads too", "write was refused"],
  ],
  etcd: [
    [null, "deleted at revision"],
    ["Crash api-2", "Restart api-2"],
    ["Restart api-2", "Crash api-2"],
  ],
  raft: [
    [null, "committed up to 1"],
    ["Crash the leader", "leads term 2"],
    ["Write x=1", "committed up to 3"],
  ],
} as const;

/** The parts of the page, and the buttons that a user may be about to press. */
const ANCHORS = `main [data-panel], main section[aria-label], main section[aria-label] > button:first-child,
  [aria-label="Shared counter"], [data-menu=try], button[title^=Injects]`;

const boxesOf = (page: Page) =>
  page.locator(ANCHORS).evaluateAll((all) =>
    all.flatMap((element) => {
      const { top, height } = element.getBoundingClientRect();
      // The page may scroll to a button on a phone, where the playback controls stay at the bottom.
      const scrolled = element.closest("main [data-kind] > div")?.scrollTop ?? 0;
      const name = element.getAttribute("aria-label")?.replace(/Play$|Pause$|Votes.*/, "") ?? element.tagName;
      return height === 0 ? [] : `${name} at ${Math.round(top + scrolled)}`;
    }),
  );

/** Calls `check` whenever the exercise has paused after a step. */
async function playExercise(page: Page, sandbox: keyof typeof EXERCISES, check = async (_text: string) => {}) {
  await page.goto(`/?sandbox=${sandbox}&autoplay=1`);
  await expect(leader(page)).toHaveCount(1);
  const playback = page.getByRole("region", { name: "Playback" });
  for (const [name, text] of EXERCISES[sandbox]) {
    if (name !== null) await button(page, name).click();
    if (name !== null || sandbox === "etcd")
      await playback.getByRole("combobox").selectOption(sandbox === "raft" ? "1" : "10");
    // The lock's exercise plays by itself.
    if (name !== null && sandbox !== "locks") await playback.getByRole("button", { name: "Play" }).click();
    await expect(page.getByRole("main").getByText(text).first()).toBeAttached();
    await playback.evaluate((controls) => controls.querySelector<HTMLElement>("[aria-label=Pause]")?.click());
    await expect(playback.getByRole("button", { name: "Play" })).toBeVisible();
    await check(text);
  }
}

for (const sandbox of ["locks", "etcd", "raft"] as const) {
  for (const [width, height] of [
    [1366, 650],
    [1024, 650],
    [360, 650],
  ] as const)
    test(`${sandbox}: nothing moves or is clipped along the exercise, or in any menu, at ${width}x${height}`, {
      tag: sandbox === "locks" && width === 360 ? [] : ["@long"],
    }, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width, height });
      let first: string[] | undefined;
      await playExercise(page, sandbox, async (text) => {
        await expectCleanLayout(page, `${sandbox} ${text}`);
        first ??= await boxesOf(page);
        expect.soft(await boxesOf(page), text).toEqual(first);
        if (width > 900) await expect(page.locator("main [data-look=solid]")).toBeInViewport({ ratio: 1 });
      });
      await checkMenus(page, sandbox);
    });

  for (const lang of ["en", "zh-CN"])
    test(
      `${sandbox}: clean layout in every panel, menu and dialog (${lang})`,
      variantOf("locks: nothing moves"),
      async ({ page }) => {
        test.slow();
        await page.setViewportSize(SIZES[0]!);
        await playExercise(page, sandbox, (text) =>
          atEachSize(page, SIZES, () => expectCleanLayout(page, `${sandbox} ${text}`)),
        );
        if (lang !== "en") await page.getByRole("button", { name: /^中文/ }).click();
        await expect(page.locator("html")).toHaveAttribute("lang", lang);
        await atEachSize(page, SIZES, async () => {
          await checkMenus(page, sandbox);
          await checkPanels(page, `${sandbox} ${lang}`);
        });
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

async function checkMenus(page: Page, sandbox: string): Promise<void> {
  const menu = page.getByRole("menu");
  // The member under the pointer shows one more opener.
  await page.mouse.move(0, 0);
  await page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur());
  for (const opener of await page.locator("main [aria-haspopup=menu]").filter({ visible: true }).all()) {
    // A left click on a server would crash it.
    const isServer = /^n\d/.test((await opener.getAttribute("aria-label")) ?? "");
    await opener.click({ button: isServer ? "right" : "left" });
    await expect(menu).toBeVisible();
    await expectCleanLayout(page, `${sandbox} menu ${await menu.getAttribute("aria-label")}`);
    await page.keyboard.press("Escape");
    await expect(menu).toBeHidden();
  }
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
