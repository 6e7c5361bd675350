/** A lesson's frame, and the one Next button that leads through the course. */
import type { Locator, Page } from "@playwright/test";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { courseOf, ESSENTIALS } from "../../../engine/story/course.ts";
import { button, expect, test } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { nextButton, openScenes, sceneOf } from "../lesson.ts";
import { variantOf } from "../tiers.ts";

const COURSE = courseOf(NARRATED_STORIES);
const ETCD_BEGINS = COURSE.findIndex(({ id }) => id === "one-put");
/** `e2e/contracts/narration/next.slow.test.ts` steps through every lesson, so CI's browser only passes the end card. */
const WAYS = {
  mouse: [0, ETCD_BEGINS],
  touch: [0, ESSENTIALS.length],
  keyboard: [ESSENTIALS.length - 1, ESSENTIALS.length + 1],
};

const position = (page: Page) => page.locator("[data-position]");

const INPUTS = {
  mouse: (next: Locator) => next.click(),
  touch: (next: Locator) => next.tap(),
  keyboard: async (next: Locator) => {
    await expect(next).toBeFocused();
    await next.page().keyboard.press("Enter");
  },
};

test.use({ contextOptions: { reducedMotion: "reduce" }, viewport: { width: 1366, height: 650 } });

for (const [input, press] of Object.entries(INPUTS))
  test.describe(input, () => {
    if (input === "touch") test.use({ hasTouch: true, viewport: { width: 360, height: 640 } });
    test("Next alone leads through the essentials, their end card and the Raft chapter", {
      tag: input === "keyboard" ? [] : "@long",
    }, async ({ page }) => {
      test.slow();
      const steps = COURSE.slice(...WAYS[input as keyof typeof WAYS]);
      await page.goto(`/?story=${steps[0]!.id}`);
      await nextButton(page).focus();
      for (const step of steps) {
        const i = COURSE.indexOf(step);
        const scenes = "story" in step ? step.story.script.scenes : [];
        for (const n of scenes.keys()) {
          if (n > 0) await press(nextButton(page));
          if (scenes[n]!.ask) {
            await expect(nextButton(page)).toHaveText("Next: Skip the question");
            await expect(page.getByRole("group", { name: "Your prediction" })).toBeInViewport({ ratio: 1 });
            const skip = async () => {
              await press(nextButton(page));
              await expect(nextButton(page)).not.toHaveText("Next: Skip the question");
            };
            // The page ignores the second tap of a double tap here, and two quick taps of the test can form one.
            await (input === "touch" ? expect(skip).toPass() : skip());
          }
          await expect(position(page)).toContainText(`Scene ${n + 1} of ${scenes.length}`);
          await expect(sceneOf(page)).not.toContainText("✓");
        }
        if ("story" in step) await expect(page).toHaveURL(new RegExp(`scene=${scenes.length}`));
        const after = COURSE[i + 1]!;
        await expect(nextButton(page)).toBeInViewport({ ratio: 1 });
        const name =
          "story" in after ? `Next lesson: ${after.story.script.topic[0]}` : `Next challenge: ${after.title[0]}`;
        const hasEndCard = step.id === ESSENTIALS.at(-1);
        await expect(nextButton(page)).toHaveText(hasEndCard ? "Next: What you have learned" : name);
        await press(nextButton(page));
        if (hasEndCard) await press(page.getByRole("link", { name }));
        const place = i + 1 < ESSENTIALS.length ? `Lesson ${i + 2} of 12` : `Step ${i + 2} of ${COURSE.length}`;
        await expect(page.getByText(place)).toBeVisible();
      }
      const progress = await page.evaluate(() => JSON.parse(localStorage.getItem("lockstep.progress") ?? ""));
      expect(progress).toEqual(steps.flatMap((step) => ("story" in step ? step.id : [])));
    });
  });

test("a skipped turn stays skipped after a reload, and a skipped lesson is not done", async ({ page }) => {
  await page.goto("/?story=crash-the-leader&scene=2");
  await button(page, "Next: Skip this turn, and see the answer").click();
  await expect(page).toHaveURL(/scene=3/);
  await page.reload();
  await expect(sceneOf(page)).toContainText("The story goes on with its own move: “Crash n5”.");
  await page.getByRole("link", { name: "Skip lesson" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(/partition/i);
  expect(await page.evaluate(() => localStorage.getItem("lockstep.progress"))).toBeNull();
});

test("the drawer lists every chapter's scenes, and neither it nor a repair moves the frame", async ({ page }) => {
  const boxes = () =>
    Promise.all(
      [page.getByRole("region", { name: "Stage" }), page.locator("[data-bands]")].map((one) => one.boundingBox()),
    );
  await page.goto("/?story=log-replication&scene=2");
  await expect(position(page)).toContainText("Scene 2");
  const before = await boxes();
  const drawer = await openScenes(page);
  await expect(drawer.getByRole("listitem")).toHaveCount(7);
  await expect(drawer.getByRole("button", { name: "Space-time" })).toBeVisible();
  await drawer.getByRole("button", { name: "7 Shown after the question" }).click();
  await expect(button(page, "Restart n1")).toBeVisible();
  expect(await boxes()).toEqual(before);
  await page.keyboard.press("Escape");
  await expect(drawer).toBeHidden();
  await expect(button(page, "All scenes")).toBeFocused();
});

test("scenes that are milliseconds apart have different times", async ({ page }) => {
  await page.goto("/?story=fair-lock");
  const times = await (await openScenes(page)).locator("button + small").allTextContents();
  expect(new Set(times).size).toBe(8);
});

test("on a phone, a fault brings its caption back into view", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto("/?story=whole-stack&scene=4");
  await expect(position(page)).toContainText("Scene 4");
  await button(page, "Pause the holder").click();
  await expect(page.getByRole("heading", { name: "You paused A." })).toBeInViewport();
  await expect(button(page, "Try again")).toBeInViewport();
});

test("Take over keeps a lesson's picture", async ({ page }) => {
  await page.goto("/?story=fair-lock&scene=4");
  await expect(position(page)).toContainText("Scene 4");
  await button(page, "Take over").click();
  await expect(page).toHaveURL(/sandbox/);
  await expect(page.locator("[data-picture] [data-key]")).toHaveCount(3);
});

test("a lesson in the picture is embedded by its id", async ({ page }) => {
  await page.goto("/?story=fair-lock");
  await chooseInMenu(page, /^Embed/);
  await expect(page.getByRole("dialog").locator("textarea").first()).toHaveValue(/story="fair-lock"/);
});

test(
  "each chapter of the same fault loads its own system into an embed",
  variantOf("a lesson in the picture is embedded"),
  async ({ page }) => {
    const systems = new Set<string>();
    page.on("request", (request) => systems.add(/(?:story|engine)-(redis|zookeeper)\./.exec(request.url())?.[1] ?? ""));
    await page.goto("/player.html#story=same-fault&start=still&at=step:1");
    await expect(page.locator("[data-picture]")).toContainText("1 of 3");
    expect([...systems]).toEqual([""]);
    for (const [words, system] of [
      ["ZAB", "zookeeper"],
      ["sentinel", "redis"],
    ] as const) {
      await button(page, "Next scene").click();
      await expect(page.locator("[data-picture]")).toContainText("I have the lock.");
      await button(page, "Next scene").click();
      await expect(page.locator("[data-picture]")).toContainText(words);
      expect([...systems].at(-1)).toBe(system);
    }
  },
);
