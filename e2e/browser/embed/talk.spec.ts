import type { Locator } from "@playwright/test";
import { stopsOf } from "../../../app/playback/replay/stops.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { leader } from "../cluster.ts";
import { DIST, expect, test } from "./host.ts";
import { clickInScaledFrame } from "./scaled-frame.ts";

/** Waits until the slide stands at this stop, and gives all that it says. */
async function standing(slide: Locator, stop: number): Promise<string | null> {
  await expect(slide).toHaveAttribute("data-stands", String(stop));
  // A stage that has just come into view is drawn again for its size.
  await expect(slide.getByRole("button", { name: /^n1/ }).first()).toBeInViewport();
  return await slide.textContent();
}

test("a deck of ten slides and three stories runs from a local file by clicker alone, forwards and back", async ({
  page,
  context,
}) => {
  test.slow();
  await context.setOffline(true);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(new URL("examples/deck/index.html", DIST).href);
  await expect(page.locator("section:has(.fragment)")).toHaveCount(3);
  const stories = await page.locator("section").evaluateAll((all) => all.map((slide) => slide.dataset["lockstep"]));
  const places = stories.flatMap((id, slide) => {
    const script = NARRATED_STORIES.find((story) => story.id === id)?.script;
    return script === undefined ? [{ slide, stop: 0 }] : stopsOf(script).map((_, i) => ({ slide, stop: i + 1 }));
  });
  const walk = async (way: typeof places, key: string) => {
    const seen = [];
    for (const { slide, stop } of way) {
      const section = page.locator("section").nth(slide);
      await expect(section).toHaveClass(/present/);
      if (stop > 0) seen.push(await standing(section.frameLocator("iframe").locator("main"), stop));
      await page.keyboard.press(key);
    }
    return seen;
  };
  const forwards = await walk(places, "PageDown");
  expect(await walk(places.toReversed(), "PageUp")).toEqual(forwards.toReversed());
  expect([stories.length, new Set(forwards).size]).toEqual([10, forwards.length]);
});

test("the clicker goes on working after a click into a deck's stage", async ({ page, hosts }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${hosts.examples}deck/#/5/0/3`);
  const frame = page.frameLocator("[data-lockstep=crash-the-leader] iframe");
  await standing(frame.locator("main"), 5);
  await clickInScaledFrame(page.locator("[data-lockstep=crash-the-leader] iframe"), leader(frame));
  await expect(frame.getByText("Off script")).toBeVisible();
  await page.keyboard.press("PageUp");
  await standing(frame.locator("main"), 4);
  for (const next of [frame.locator("[data-stands='5']"), page.locator(".present", { hasText: "entry committed" })]) {
    await page.keyboard.press("PageDown");
    await expect(next).toBeVisible();
  }
  await page.keyboard.press("b");
  await expect(page.locator(".reveal")).toHaveClass(/paused/);
});

test("?present has no text below 28 px, can leave and rejoin the script, blacks out, and has notes", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1_920, height: 1_080 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?present&story=pause-open-write");
  const slide = page.getByRole("main");
  await standing(slide, 1);
  for (const stop of [6, 3]) {
    await page.keyboard.press(String(stop));
    await standing(slide, stop);
    const sizes = await slide
      .locator("*:visible")
      .evaluateAll((all) =>
        all
          .filter((one) => one.firstChild instanceof Text)
          .map((one) => Number.parseFloat(getComputedStyle(one).fontSize)),
      );
    expect(Math.min(...sizes)).toBeGreaterThanOrEqual(28);
  }
  const third = await standing(slide, 3);
  await page.keyboard.press("l");
  await expect(page.getByRole("button", { name: /crashed/ })).toBeVisible();
  await page.keyboard.press("PageDown");
  expect(await standing(slide, 3)).toBe(third);
  for (const count of [1, 0]) {
    await page.keyboard.press("b");
    await expect(page.locator("[data-black]")).toHaveCount(count);
  }
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByRole("heading", { level: 3 })).toHaveText(/A resumes/);
  await notes.keyboard.press("PageDown");
  await standing(slide, 4);
});

test("talk.html without parameters presents the selected stories in order", async ({ page, context }) => {
  await context.setOffline(true);
  await page.goto(new URL("talk.html", DIST).href);
  for (const name of [/figure-8$/, /crash-the-leader$/]) await page.getByRole("checkbox", { name }).check();
  await page.getByRole("button", { name: "Begin" }).click();
  await standing(page.getByRole("main"), 1);
  await page.keyboard.press("End");
  await expect(page.getByRole("button", { name: /crashed/ })).toBeVisible();
  await expect(page).toHaveTitle(/leader crashes/);
  await page.keyboard.press("1");
  await page.keyboard.press("PageUp");
  await expect(page).not.toHaveTitle(/leader crashes/);
});

test("L crashes the primary in a talk on Redis", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./?present&story=redis-lock");
  await expect(page.getByRole("main")).toHaveAttribute("data-stands", "1");
  await page.keyboard.press("l");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("You crashed");
});
