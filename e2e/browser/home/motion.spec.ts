/** On the home page, causes are seen to travel, and nothing moves while the run does not. */
import type { Page } from "@playwright/test";
import { linkAfter } from "../../fixtures/states.ts";
import { REAL_TIME } from "../clock.ts";
import { member, pause } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";

test.use({ viewport: { width: 1366, height: 700 }, frameClock: REAL_TIME });

const token = (page: Page, kind: string) => page.locator(`[data-token][data-kind=${kind}]`).first();
const animations = (page: Page) => () => page.evaluate(() => document.getAnimations().length);

/** Records the kinds of the tokens that have moved, and of those that have gone backwards, even in a new animation. */
async function watchTokens(page: Page) {
  return await page.evaluateHandle(() => {
    const seen = { moved: [] as string[], jumpedBack: [] as string[] };
    const progressOf = new WeakMap<Element, number>();
    const look = () => {
      for (const element of document.querySelectorAll<HTMLElement>("[data-token]")) {
        const progress = element.getAnimations()[0]?.effect?.getComputedTiming().progress;
        if (typeof progress !== "number") continue;
        const kind = element.dataset["kind"]!;
        const before = progressOf.get(element) ?? progress;
        if (progress > before && !seen.moved.includes(kind)) seen.moved.push(kind);
        if (progress < before - 0.001) seen.jumpedBack.push(`${kind} ${before} ${progress}`);
        progressOf.set(element, progress);
      }
      requestAnimationFrame(look);
    };
    look();
    return seen;
  });
}

test("a handover and an election travel, and no token jumps back", async ({ page }) => {
  test.slow();
  await page.goto("/");
  const seen = await watchTokens(page);
  const moved = async () => (await seen.jsonValue()).moved;
  // A busy machine may draw no frame of a short hop, and then a later handover shows it.
  const patience = { timeout: 90_000 };
  await expect.poll(moved, patience).toEqual(expect.arrayContaining(["ask", "copy", "ack", "apply", "notify", "read"]));
  await expect(page.getByRole("heading", { name: /^[A-C] holds the lock/ })).toBeVisible();
  await button(page, "Crash the leader").click();
  await expect.poll(moved, patience).toEqual(expect.arrayContaining(["pre-vote-request", "vote-request", "vote"]));
  expect((await seen.jsonValue()).jumpedBack).toEqual([]);
});

test("a pause stills every animation, and a seek or a resize leaves no token behind", async ({ page }) => {
  await page.goto("/");
  await page.waitForFunction(() => document.querySelector("[data-token]"));
  await pause(page);
  await expect.poll(animations(page)).toBe(0);
  // On a busy machine, a token may have arrived before the pause takes effect.
  await page.goto(`/?autoplay=0#${await linkAfter("run; at 6; until copies")}`);
  await expect(token(page, "copy")).toBeAttached();
  await page.setViewportSize({ width: 390, height: 800 });
  await expect(token(page, "copy").locator("i")).toBeInViewport({ ratio: 1 });
  await page.getByRole("slider").press("Home");
  await expect(page.locator("[data-token], [data-trail]")).toHaveCount(0);
});

test("a crash stops the heartbeats and the messages, and a hidden tab animates nothing", async ({ page }) => {
  await page.goto("/");
  // A token is there for less time than an assertion waits between two looks.
  await page.waitForFunction(() => document.querySelector("[data-token][data-kind=forward]"));
  await expect(page.locator("[data-heartbeat]")).toHaveCount(2);
  await member(page, "n1").click();
  await expect(page.locator("[data-heartbeat], [data-kind=forward], [data-kind=copy]")).toHaveCount(0);
  await expect(page.locator("[data-heartbeat]")).toHaveCount(1);
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
  });
  await expect.poll(animations(page)).toBe(0);
});

test("with reduced motion, the trail appears and nothing glides", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/");
  await expect(page.getByRole("slider")).toBeVisible();
  await button(page, "Play").click();
  await expect(page.locator("[data-step-number='2']")).toBeVisible();
  expect([await page.locator("[data-token]").count(), await animations(page)()]).toEqual([0, 0]);
});
