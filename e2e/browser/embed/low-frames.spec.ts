/** A wiki's fixed frame, also on a phone: the title and the buttons give way, and the picture's text stays readable. */
import type { Page } from "@playwright/test";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { ESSENTIALS } from "../../../engine/story/course.ts";
import { layoutDefects } from "../layout/check.ts";
import { smallestType } from "../layout/seen.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { expect, test } from "./host.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const SIZES = [
  { width: 358, height: 400 },
  { width: 358, height: 500 },
  { width: 708, height: 400 },
];
const TYPE_MIN = 11;

const IN_THE_PICTURE = NARRATED_STORIES.filter(
  ({ id, script }) =>
    [...ESSENTIALS, "whole-stack", "pause-open-write"].includes(id) && script.scenes[0]?.show === "stack",
);

/** A picture that needs more than its room is scaled down. */
async function smallestSeen(page: Page): Promise<number> {
  const picture = page.locator("[data-story-stack] > :last-child");
  const scale = await picture.evaluate((element) => Number(getComputedStyle(element).scale.replace("none", "1")));
  return Math.min(await smallestType(page.locator("main")), scale * (await smallestType(picture)));
}

async function expectReadable(page: Page, fragment: string, scenes: number, sizes = SIZES): Promise<void> {
  for (const size of sizes) {
    await page.setViewportSize(size);
    await page.goto("about:blank");
    await page.goto(`/embed.html#${fragment}&start=still&at=scene:1`);
    const caption = page.locator("p[aria-atomic]");
    for (let scene = 1; scene <= scenes; scene += 1) {
      const where = `scene ${scene} at ${size.width}x${size.height}`;
      await expect(page.locator("[data-story-stack] > :nth-child(2), [data-outcomes]")).toBeVisible();
      expect.soft(await smallestSeen(page), where).toBeGreaterThanOrEqual(TYPE_MIN);
      expect.soft(await layoutDefects(page), where).toEqual([]);
      if (scene === scenes) break;
      const before = await caption.innerText();
      await page.getByRole("button", { name: "Next scene" }).click();
      await expect(caption).not.toHaveText(before, { useInnerText: true });
    }
  }
}

for (const { id, script } of IN_THE_PICTURE)
  for (const size of SIZES) {
    // CI tries one lesson of each picture, in the smallest frame.
    const isInCi = size === SIZES[0] && ["fair-lock", "log-replication", "watch"].includes(id);
    test(`${id} is readable in a frame of ${size.width}x${size.height}`, isInCi ? {} : { tag: "@long" }, ({ page }) =>
      expectReadable(page, `story=${id}`, script.scenes.length, [size]),
    );
  }

for (const show of ["stack", "clients"] as const)
  test(`a user's story of the home page that shows ${show} is readable in low frames`, {
    tag: show === "stack" ? [] : "@long",
  }, async ({ page }) => {
    const text =
      "The followers hear no heartbeat, so their timers run down, and the first to reach zero asks for votes.";
    const captions = [1.5, 2.5, 4].map((at) => ({ at, heading: `At ${at} seconds.`, text }));
    const link = await linkAfter("run; at 2; crash n1; at 6", undefined, { title: "Our outage", show, captions });
    await expectReadable(page, link, captions.length);
  });

test("a low frame has its title on the poster, and its faults in one menu", async ({ page }) => {
  await page.setViewportSize(SIZES[0]!);
  await page.goto("/embed.html#story=fair-lock");
  const title = page.getByRole("heading", { name: /before you/ });
  await expect(title).toBeInViewport({ ratio: 1 });
  await page.getByRole("button", { name: /^Play/ }).click();
  await expect(title).toHaveClass("sr-only");
  await page.getByRole("group", { name: "Faults" }).locator("summary").click();
  const crash = page.getByRole("button", { name: "Crash n1" });
  await expect(crash).toBeInViewport({ ratio: 1 });
  await crash.click();
  await expect(page.locator("p[aria-atomic]")).toContainText("You crashed n1.");
});

test("a frame that is high enough keeps the logs", async ({ page }) => {
  await page.setViewportSize({ width: 708, height: 680 });
  await page.goto("/embed.html#story=whole-stack&start=still&at=scene:3");
  await expect(page.locator("[data-card]")).toHaveCount(3);
  await expect(page.locator("[data-folded]")).toHaveCount(0);
});

test("an embed that sizes itself never asks for a low frame", async ({ page, hosts }) => {
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script>
      <div style="width:358px"><lockstep-story story="fair-lock"></lockstep-story></div>`),
  );
  await page.getByRole("button", { name: /Play/ }).click();
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("button", { name: "Crash the holder" })).toBeVisible();
  await expect(frame.locator("main")).not.toHaveAttribute("data-low");
});
