/** A caption and its picture keep time, and Next waits for the reader. */
import type { Page } from "@playwright/test";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { FAST, REAL_TIME } from "../clock.ts";
import { expect, test } from "../harness.ts";
import { nextButton, sceneOf } from "../lesson.ts";

const clock = (page: Page) => page.locator("[data-clock]");
const stage = (page: Page) => page.locator("[data-story-stack], section[aria-label=Stage]").first();
const caption = (page: Page) => sceneOf(page).locator("[aria-live]").first();
const playButton = (page: Page) => page.getByRole("button", { name: "Play", exact: true });

async function waitsAt(page: Page, scene: number): Promise<void> {
  await expect(caption(page)).toContainText(`Scene ${scene}:`);
  await expect(playButton(page)).toBeVisible();
  await expect(clock(page)).toContainText("stopped");
}

/** Each essential's decisive scene: words of its caption, and what the resting picture must show for them. */
const DECISIVE: [id: string, scene: number, says: string, ...shows: (string | RegExp)[]][] = [
  ["tour", 2, "it says 1", /counter\s*1/, /wrote 1.*wrote 1/],
  ["whole-stack", 7, "two servers have the entry", "2 of 3"],
  ["first-election", 5, "Three of five", "3 of 5 votes"],
  ["log-replication", 4, "With two copies", "2 of 3"],
  ["revisions", 5, "A delete is a change too", /tombstone\s*15/, /version\s*1\s*2\s*3\s*1/],
  ["lease", 4, "only wait", "2.0 s"],
  ["lease", 7, "both think they have it", /I have the lock.*I have the lock/],
  ["watch", 2, "n3 misses two changes", "night", "deleted"],
  ["fair-lock", 3, "take a number", /revision\s*2.*revision\s*3.*revision\s*4/],
  ["transaction-lock", 7, "fifth try", "5 tries"],
  ["zookeeper-lock", 3, "number", /lock_…00\s*1/, /lock_…00\s*2/],
  ["setnx-lock", 5, "GETSET", "expected 5.0, got 5.0", "expected 5.0, got 10.4"],
  ["same-fault", 6, "B gets the lock too", /I have the lock.*I have the lock/],
  ["fencing", 3, "overwrites B", "B’s update is lost"],
  ["fencing", 6, "A’s 2 is refused", "2 < 3"],
  ["pause-open-write", 3, "The lease expires", /I have the lock.*I have the lock/],
];

test.describe("after Next", () => {
  // In the system's wider font, some labels give way to shorter ones.
  test.use({ frameClock: FAST, hasInter: true });

  for (const [id, scene, says, ...shows] of DECISIVE)
    test(`${id} rests in scene ${scene} on what its caption says`, {
      tag: ["tour", "first-election", "revisions"].includes(id) ? [] : "@long",
    }, async ({ page }) => {
      await page.goto(`/?story=${id}&scene=${scene - 1}&autoplay=0`);
      await waitsAt(page, scene - 1);
      await nextButton(page).click();
      if (NARRATED_STORIES.find((story) => story.id === id)!.script.scenes[scene - 1]!.ask)
        await page.getByRole("button", { name: "Next: Skip the question" }).click();
      await waitsAt(page, scene);
      await expect(caption(page)).toContainText(says);
      await expect(caption(page)).not.toHaveAttribute("data-passed");
      for (const text of shows) await expect(stage(page)).toContainText(text);
    });
});

test.describe("on the test's own clock", () => {
  test.use({ frameClock: REAL_TIME });

  test.beforeEach(async ({ page }) => {
    await page.clock.install();
    await page.goto("/?story=first-election&scene=4&autoplay=0");
    await waitsAt(page, 4);
    await page.clock.pauseAt(Date.now() + 60_000);
    await nextButton(page).click();
    await expect(nextButton(page)).toHaveText("Next: Skip the question");
  });

  test("nothing moves on for a minute after Next", async ({ page }) => {
    await nextButton(page).click();
    await expect(caption(page)).toHaveAttribute("data-passed");
    await page.clock.runFor(4_000);
    await waitsAt(page, 5);
    const before = await page.locator("main").innerHTML();
    await page.clock.runFor(60_000);
    expect(await page.locator("main").innerHTML()).toBe(before);
  });

  test("Back returns to the still that a paused run has just left", async ({ page }) => {
    await playButton(page).click();
    await expect(caption(page)).toHaveAttribute("data-passed");
    await page.getByRole("button", { name: "Pause", exact: true }).click();
    await page.getByRole("button", { name: "Back", exact: true }).click();
    await waitsAt(page, 4);
  });

  test("with Play, the stage stands still while a line fills, and the story then goes on", async ({ page }) => {
    await playButton(page).click();
    await page.clock.runFor(4_000);
    await expect(caption(page)).toContainText("Three of five");
    await expect(page.locator("[data-reading-line]")).toBeVisible();
    const before = await stage(page).innerHTML();
    await page.clock.runFor(3_000);
    expect(await stage(page).innerHTML()).toBe(before);
    await page.clock.runFor(10_000);
    await expect(caption(page)).toContainText("Heartbeats prevent new elections.");
  });
});
