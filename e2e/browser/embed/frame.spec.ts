import { AxeBuilder } from "@axe-core/playwright";
import type { Page, Route } from "@playwright/test";
import type { StoryElement } from "../../../app/sdk/element.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { leader, members } from "../cluster.ts";
import { built, eventsOf, expect, test } from "./host.ts";

const POSTER = { name: /^Play(, \d+ s)?: / };
const PAUSE = { name: "Pause", exact: true };

test("ten plain iframes share one download, show ten posters with their own titles, and start no engine", async ({
  page,
  hosts,
}) => {
  const ids = [...NARRATED_STORIES.slice(0, 9).map(({ id }) => id), "three-clients-mended"];
  let workers = 0;
  page.on("worker", () => (workers += 1));
  await page.goto(hosts.page(ids.map((id) => hosts.frame(`story=${id}`)).join("")));
  const frames = page.frames().slice(1);
  for (const frame of frames) await expect(frame.getByRole("button", POSTER)).toBeVisible();
  await expect.poll(async () => new Set(await Promise.all(frames.map((frame) => frame.title()))).size).toBe(10);
  expect({ fetched: hosts.fetched, workers }).toEqual({ fetched: ["/lab/embed.html"], workers: 0 });
});

test("a poster has two Tab stops, does not capture scrolling, and plays with one key press", async ({
  page,
  hosts,
}) => {
  await page.goto(
    hosts.page(
      `<a href="#">before</a>${hosts.frame("story=pause-open-write", 320)}<a href="#">after</a><p style="height:3000px">`,
    ),
  );
  const frame = page.frameLocator("iframe");
  await expect(frame.getByText("I have the lock.")).toHaveCount(2);
  await page.getByText("before").focus();
  for (const stop of [frame.getByRole("button", POSTER), frame.getByRole("link"), page.getByText("after")]) {
    await page.keyboard.press("Tab");
    await expect(stop).toBeFocused();
  }
  await frame.getByRole("button", POSTER).press("Enter");
  await expect(frame.getByRole("button", PAUSE)).toBeFocused();
  await expect(frame.getByRole("button", PAUSE)).toBeInViewport({ ratio: 1 });
  await page.mouse.move(200, 250);
  await expect.poll(() => page.mouse.wheel(0, 50).then(() => page.evaluate(() => scrollY))).toBeGreaterThan(0);
});

test("starting a fourth engine on a page stops the first, whose frame explains why", async ({ page, hosts }) => {
  await page.goto(
    hosts.page(
      [1, 2, 3, 4].map((seed) => hosts.frame(`seed=${seed}&members=1&speed=0.001&start=poster`, 300, 420)).join(""),
    ),
  );
  const frames = [0, 1, 2, 3].map((i) => page.locator("iframe").nth(i).contentFrame());
  for (const frame of frames) {
    await frame.getByRole("button", POSTER).press("Enter");
    await expect(frame.getByRole("button", PAUSE)).toBeVisible();
  }
  await expect(
    page.locator("iframe").first().contentFrame().getByText("three other embeds on this page"),
  ).toBeVisible();
  await expect.poll(() => page.workers().length).toBe(3);
});

test("the engine is released when out of view, and resumes at the same event", async ({ page, hosts }) => {
  await hosts.mount(page, { seed: 7, start: "poster" });
  const link = await page.evaluate(async () => {
    await mounted.seek(1);
    await mounted.do({ type: "crash", process: "leader" });
    return await mounted.link();
  });
  await expect.poll(() => page.workers().length).toBe(1);
  await page.evaluate(() => scrollTo(0, 3_000));
  await expect.poll(() => page.workers().length).toBe(0);
  await page.evaluate(() => scrollTo(0, 0));
  expect(await page.evaluate(() => mounted.link())).toBe(link);
  await page.evaluate(() => mounted.seek(2));
  await expect(leader(page.frameLocator("iframe"))).toHaveCount(1);
});

test("a run that stops at an invariant violation names the invariant", async ({ page, hosts }) => {
  await hosts.mount(page, { story: "figure-8", speed: 10 });
  await page.evaluate(() => mounted.until("rule-broken"));
  await expect(page.frameLocator("iframe").getByText(/^Invariant violated: \w/)).toBeVisible();
  await expect.poll(() => eventsOf(page, "paused")).toMatchObject([{ why: "rule" }]);
});

test("invalid parameters are reported with the allowed values, without axe violations", async ({ page, hosts }) => {
  await page.goto(`${hosts.site}embed.html#story=<b>&start=soon&at=step:99&colour=red&theme=dark`);
  await expect(page.getByRole("alert").locator("p")).toHaveText([
    /start=soon .* poster, still, visible, now/,
    /colour=red .* story, s, control, challenge, value, at/,
    /^story=<b> names no story, so the first one is shown\. Did you mean [a-z-]+\?$/,
    /at=step:99 .* overlap, verdict, step:1/,
  ]);
  await page.getByRole("button", POSTER).click();
  await page.getByRole("button", PAUSE).click();
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

// The browser reports what a policy blocks, so these pages are not watched.
test("a host page that blocks frames or workers gets an error that explains the fix", async ({ context, hosts }) => {
  const page = await context.newPage();
  const policy = `<meta http-equiv="Content-Security-Policy" content="frame-src 'none'">`;
  await page.goto(
    hosts.page(
      `${policy}<script src="${hosts.site}lockstep.js"></script><lockstep-story story="figure-8"></lockstep-story>`,
    ),
  );
  await page.getByRole("button").click();
  await expect(page.getByRole("alert")).toContainText(`frame-src ${new URL(hosts.site).origin}`);
  hosts.headers["content-security-policy"] = "worker-src 'none'";
  await page.goto(hosts.page(hosts.frame("seed=7")));
  await expect(page.frameLocator("iframe").getByText("worker-src blob:")).toBeVisible();
  await expect(members(page.frameLocator("iframe"))).toHaveCount(5);
});

test("an embed plays in a browser without URL.canParse, such as Safari 16", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(URL, "canParse"));
  await page.goto("/embed.html#story=figure-8&start=now");
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
});

/** The SDK waits 10 s for a loaded frame, and 60 s for any. The test ends one such wait by calling `endWait`. */
function holdTimer(ms: number): void {
  if (window !== top) return;
  const original = setTimeout;
  const held = (task: () => void, delay?: number) =>
    delay === ms ? Object.assign(window, { endWait: task }) && 0 : original(task, delay);
  Object.assign(window, { setTimeout: held });
}

async function endWait(page: Page): Promise<void> {
  await page.waitForFunction("window.endWait !== undefined");
  await page.evaluate("endWait()");
}

test("an element names the files that its host has not published", async ({ context, hosts }) => {
  const page = await context.newPage();
  await page.addInitScript(holdTimer, 10_000);
  hosts.file("kit/lockstep.js", String(built("/lockstep.js")));
  await page.goto(hosts.page('<script src="kit/lockstep.js"></script><lockstep-story story="figure-8">'));
  await endWait(page);
  await expect(page.getByRole("alert")).toHaveText(/^Lockstep’s files are missing from http:.*\/kit\/\. Publish the/);
});

test("an element blames the headers if its frame is published, but refused", async ({ context, hosts }) => {
  const page = await context.newPage();
  await page.addInitScript(holdTimer, 10_000);
  hosts.headers["x-frame-options"] = "DENY";
  await page.goto(hosts.page(`<script src="${hosts.site}lockstep.js"></script><lockstep-story seed="1">`));
  await endWait(page);
  await expect(page.getByRole("alert")).toContainText("send no X-Frame-Options");
});

test("the element's events bubble to the document", async ({ page, hosts }) => {
  await page.goto(hosts.page(`<script src="${hosts.site}lockstep.js"></script><lockstep-story story="figure-8">`));
  await page.locator("lockstep-story").evaluate(async (story: StoryElement) => {
    document.addEventListener("lockstep-step", ({ detail }) => void (document.title = `scene ${detail.n}`));
    await story.next();
  });
  await expect(page).toHaveTitle(/^scene \d$/);
});

test("a frame that is ready after 60 s replaces the element's error", async ({ page, hosts }) => {
  await page.addInitScript(holdTimer, 60_000);
  const script = new Promise<Route>((resolve) => void page.route(/player\/main\./, resolve));
  const element = '<lockstep-story story="figure-8" at="scene:2"><a href="/">Figure 8</a></lockstep-story>';
  await page.goto(hosts.page(`<script src="${hosts.site}lockstep.js"></script>${element}`), { waitUntil: "commit" });
  const delayed = await script;
  await endWait(page);
  await expect(page.getByRole("alert")).toHaveText("Lockstep is still loading after 60 s.");
  await expect(page.getByRole("link")).toBeVisible();
  await delayed.continue();
  await expect(page.getByRole("alert")).toHaveCount(0);
  await expect(page.getByRole("link")).toBeHidden();
  await page.locator("lockstep-story").evaluate((story: StoryElement) => story.play());
  await expect(page.frameLocator("iframe").getByRole("button", PAUSE)).toBeInViewport();
});
