/** The home page: a recorded first picture, which the live engine continues. */
import type { Page } from "@playwright/test";
import { member, virtualTime } from "../cluster.ts";
import { button, expect, headline, hold, test } from "../harness.ts";
import { atEachSize, expectCleanLayout } from "../layout/check.ts";
import { expectSeen, visibleWords } from "../layout/seen.ts";

test.use({ viewport: { width: 1366, height: 700 } });

const ENGINE = /worker-program/;
const INTRODUCTION = /A simulated etcd cluster|一个模拟的 etcd 集群/;
const announcement = (page: Page) => page.locator("[data-announcements]");

/** @returns a function that lets the engine's download finish */
async function openWithoutEngine(page: Page) {
  const arrive = await hold(page, ENGINE);
  await page.goto("/", { waitUntil: "commit" });
  await expect(member(page, "n1")).toBeVisible();
  await expect(page.getByText("Starting…")).toBeVisible();
  await expect(headline(page)).toContainText("A holds the lock.");
  return arrive;
}

test("a crash before the engine shows at once, takes effect once, and is answered and announced", async ({ page }) => {
  const engines: string[] = [];
  page.on("request", (request) => ENGINE.test(request.url()) && engines.push(request.url()));
  const arrive = await openWithoutEngine(page);
  await expect(announcement(page)).toBeEmpty();
  await button(page, "Crash the leader").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await expect(headline(page)).toContainText("The cluster has no leader.");
  await expect(announcement(page)).toContainText("The cluster has no leader.");
  await expect(page.getByText("Simulation starting…")).toBeVisible();
  await page.keyboard.press("l");
  arrive();
  await expect(headline(page)).toContainText(/is elected for term 2\. A still holds the lock/);
  await expect(announcement(page)).toContainText("leads term 2.");
  await expect(page.getByText(/already/)).toHaveCount(0);
  expect(engines).toEqual([expect.stringMatching(/program-etcd-(?!console)/)]);
  await page.reload();
  await page.locator("[data-fault]", { hasText: "Restart n1" }).click();
  await expect(member(page, "n1")).toHaveAccessibleName(/follower/);
});

test("Space pauses after a click on a fault's button, but presses a button that the keyboard has reached", async ({
  page,
}) => {
  await page.goto("/");
  await button(page, "Crash the leader").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await page.keyboard.press("Space");
  await expect(button(page, "Play")).toBeVisible();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  await button(page, "Resume A").click();
  await expect(button(page, "Resume A")).toBeHidden();
  await button(page, "Restart n1").click();
  await expect(member(page, "n1")).not.toHaveAccessibleName(/crashed/);
  await page.keyboard.press("Space");
  await expect(button(page, "Play")).toBeHidden();
});

test("under reduced motion it opens paused, the engine changes no pixel, and a visit leaves no trace", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const arrive = await openWithoutEngine(page);
  const whole = page.locator("[data-picture]");
  // Chromium smooths a corner differently when it repaints only a part of it. A new layer is painted whole.
  const picture = async () => {
    await whole.evaluate(({ style }) => style.setProperty("will-change", "opacity"));
    const shot = await whole.screenshot();
    await whole.evaluate(({ style }) => style.removeProperty("will-change"));
    return shot;
  };
  await expect(whole.locator("[data-flight]").first()).toBeAttached();
  const before = await picture();
  arrive();
  await expect(page.getByText("Starting…")).toBeHidden();
  await expect(page.getByRole("slider")).toBeVisible();
  expect((await picture()).equals(before)).toBe(true);
  const sizes = [
    { width: 1366, height: 700 },
    { width: 1024, height: 650 },
    { width: 360, height: 740 },
  ];
  await atEachSize(page, sizes, async () => {
    await expectSeen(button(page, "Step through it").or(page.locator("[data-term], [data-entry]")), "the home page");
    // On a phone, a member's term stands on the edge of its disc.
    await expectSeen(page.locator("[data-member]").getByText(/^n\d$/), "the members");
    await expect(button(page, "Crash the leader")).toHaveAttribute("title", "Does the holder keep the lock?");
    await expectCleanLayout(page, "the home page");
    const isNarrow = page.viewportSize()!.width < 896;
    if (isNarrow) await button(page, "More controls").click();
    await expectSeen(
      button(page, "Embed").or(page.getByRole("link", { name: "Take the tour" }).last()),
      "the invitations",
    );
    if (isNarrow) await page.keyboard.press("Escape");
  });
  await button(page, "Play").click();
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0.6);
  await page.reload();
  expect(await page.evaluate(() => [history.length, sessionStorage.length, location.search])).toEqual([2, 0, ""]);
  await page.getByRole("link", { name: "Locks", exact: true }).click();
  await expect(page.getByText(INTRODUCTION)).toBeHidden();
  await page.goBack();
  await expect(page.getByText(INTRODUCTION)).toBeVisible();
});

test("it does no work in a hidden tab", async ({ page }) => {
  await page.clock.install();
  await page.goto("/");
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0.6);
  const calls = await page.evaluateHandle(() => {
    const posted: unknown[] = [];
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange"));
    Worker.prototype.postMessage = (message) => void posted.push(message);
    return posted;
  });
  await page.clock.runFor(10_000);
  expect(await calls.jsonValue()).toEqual([]);
});

test("only the root without a route's parameters is the home page, and no other route flashes it", async ({ page }) => {
  await page.addInitScript(() => {
    const look = () => {
      if (document.querySelector("[data-sandbox=picture] [data-belief]")) Reflect.set(globalThis, "sawStack", true);
    };
    new MutationObserver(look).observe(document, { childList: true, subtree: true });
  });
  for (const [query, text] of [
    ["lang=zh&theme=dark&utm_source=x", INTRODUCTION],
    ["scene=1", /A gets the lock/],
    ["autoplay", /^n5$/],
    ["present", /^n5$/],
  ] as const) {
    await page.goto(`/?${query}`);
    await expect(page.getByText(text).first()).toBeAttached();
    expect(await page.evaluate(() => "sawStack" in globalThis), query).toBe(text === INTRODUCTION);
    expect(new URL(page.url()).search).toBe(`?${query}`);
  }
});

// The browser reports the failed request, so this page is not watched.
test("a failed download of the engine is reported", async ({ context }) => {
  const page = await context.newPage();
  await page.route(ENGINE, (route) => route.abort());
  await page.goto("/");
  await expect(page.getByRole("alert")).toContainText("worker-program");
  await expect(page.getByText("Starting…")).toBeHidden();
});

test("at rest it has at most 210 words", async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await page.goto("/");
  await expect.poll(() => virtualTime(page)).toBeGreaterThan(0.6);
  await expect(headline(page)).toContainText("A holds the lock. B and C are queued.");
  await page.keyboard.press("Space");
  expect(await visibleWords(page.locator("body"))).toBeLessThanOrEqual(210);
});
