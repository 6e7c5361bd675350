/** The first screen has few controls and one primary button, and nothing on it moves along a guided exercise. */
import type { Page } from "@playwright/test";
import { leader } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { expectCleanLayout } from "./check.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const CONTROLS = "a[href], button, select, input, textarea, summary, [role=button], [role=slider]";
const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });

for (const [sandbox, limit, primary, settled] of [
  ["locks", 35, "Pause A just before its write", "C watches B"],
  ["etcd", 35, "Crash api-2", "10.0.0.13:8080"],
  ["raft", 28, "Crash the leader", "committed up to 1"],
] as const)
  test(`${sandbox} opens with at most ${limit} controls, and one primary button`, async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 700 });
    await page.goto(`/?sandbox=${sandbox}&autoplay=1`);
    await expect(page.getByText(settled).first()).toBeVisible();
    const count = await page
      .locator(CONTROLS)
      .filter({ visible: true })
      .evaluateAll((all) => all.filter((one) => one.getBoundingClientRect().bottom > 0).length);
    expect(count).toBeGreaterThan(15);
    expect(count).toBeLessThanOrEqual(limit);
    await expect(page.locator("[data-look=solid]")).toHaveText([primary]);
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

for (const [sandbox, steps] of Object.entries(EXERCISES))
  for (const [width, height] of [
    [1366, 650],
    [1024, 650],
    [360, 650],
  ] as const)
    test(`${sandbox}: nothing moves or is clipped along the exercise, at ${width}x${height}`, {
      tag: sandbox === "locks" && width === 360 ? [] : ["@long"],
    }, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width, height });
      await page.goto(`/?sandbox=${sandbox}&autoplay=1`);
      await expect(leader(page)).toHaveCount(1);
      const playback = page.getByRole("region", { name: "Playback" });
      let first: string[] | undefined;
      for (const [name, text] of steps) {
        if (name !== null) await button(page, name).click();
        if (name !== null || sandbox === "etcd")
          await playback.getByRole("combobox").selectOption(sandbox === "raft" ? "1" : "10");
        // The lock's exercise plays by itself.
        if (name !== null && sandbox !== "locks") await playback.getByRole("button", { name: "Play" }).click();
        await expect(page.getByRole("main").getByText(text).first()).toBeAttached();
        await playback.evaluate((controls) => controls.querySelector<HTMLElement>("[aria-label=Pause]")?.click());
        await expect(playback.getByRole("button", { name: "Play" })).toBeVisible();
        await expectCleanLayout(page, `${sandbox} ${text}`);
        first ??= await boxesOf(page);
        expect.soft(await boxesOf(page), text).toEqual(first);
        if (width > 900) await expect(page.locator("main [data-look=solid]")).toBeInViewport({ ratio: 1 });
      }
    });
