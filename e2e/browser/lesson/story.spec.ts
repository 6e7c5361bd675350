/** The first view, and the stories with scenes. With reduced motion nothing moves until it is asked to. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { REAL_TIME } from "../clock.ts";
import { leader, member } from "../cluster.ts";
import { expect, hold, test } from "../harness.ts";
import { chooseFault, nextButton, openScenes, sceneOf as scene } from "../lesson.ts";

// The quick tier's site has no page for each story.
const FIRST_STORY = "/?story=pause-open-write";

test.use({ frameClock: REAL_TIME });

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name }).first();
const clients = (page: Page) => page.getByRole("region", { name: "Clients" });
const toTheEnd = (page: Page) => page.getByRole("slider").press("End");

async function openStill(page: Page, address = FIRST_STORY): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(address);
  await expect(scene(page)).toBeVisible();
}

test("a story plays before the engine has loaded, and a click on the leader waits for the engine", {
  tag: "@quick",
}, async ({ page }) => {
  const imported: string[] = [];
  page.on(
    "request",
    (request) =>
      /\/(?:assets|engines)\/(?!home-|main-|first-|rolldown)/.test(request.url()) && imported.push(request.url()),
  );
  const arrive = await hold(page, /\/engines\//);
  await page.goto(FIRST_STORY, { waitUntil: "commit" });
  await expect(page.locator("[aria-live]")).toContainText("Scene 1: A gets the lock.");
  await expect(page.locator("[data-folded]")).toHaveCount(1);
  expect(page.workers()).toEqual([]);
  const forPicture = imported.filter((url) => !url.includes("/engines/"));
  await leader(page).click();
  await expect(page.getByRole("status")).toContainText("Simulating what happens next");
  arrive();
  await expect(scene(page)).toContainText("You crashed n1.");
  await expect(page.locator("[data-folded]")).toHaveCount(0);
  // On a slow network the engine must not queue behind other files that are loaded on demand.
  expect(imported.find((url) => !forPicture.includes(url))).toMatch(/\/engines\//);
});

test("two clients claim the lock, an update is lost, fencing prevents that, and the lock survives the leader", {
  tag: "@quick",
}, async ({ page }) => {
  await openStill(page, `${FIRST_STORY}&scene=3`);
  await expect(page.getByText("I have the lock.")).toHaveCount(2);
  await expect(button(page, "Play")).toBeVisible();
  await toTheEnd(page);
  await expect(clients(page)).toContainText("B’s update is lost");
  await button(page, "Make the file refuse A").click();
  await expect(scene(page)).toContainText("Again, with a fencing token.");
  await toTheEnd(page);
  await expect(clients(page)).toContainText(/B’s update.*A is refused: 2 < 3/);
  await button(page, "Who decided that B was next?").click();
  await toTheEnd(page);
  await button(page, "Show me").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await toTheEnd(page);
  await expect(scene(page)).toContainText("B keeps the lock");
});

test("a story reports when the user leaves the script, and offers a way back", async ({ page }) => {
  await openStill(page);
  await page.getByRole("slider").fill("180");
  await page.keyboard.press("l");
  await expect(page.getByRole("status")).toContainText("the run leaves the script");
  await button(page, "go to scene 3").click();
  await expect(scene(page)).toContainText("The lease expires.");
  await page.keyboard.press("PageDown");
  await expect(scene(page)).toContainText("A resumes");
  // Standing still, the stage shows what the words say.
  await expect(clients(page)).toContainText("B’s update is lost");
});

test("a click on a slowed or fast-forwarded segment sets it to normal speed", async ({ page }) => {
  await openStill(page);
  await expect(await openScenes(page)).toContainText("a TypeScript implementation of etcd");
  await button(page, /^fast-forward/).click();
  await expect(button(page, /^fast-forward/)).toBeHidden();
  await button(page, "Use auto speed").click();
  await expect(button(page, /^fast-forward/)).toBeVisible();
});

test("the user solves a turn in their own way, and can share that position as a link", async ({ page }) => {
  await openStill(page, "/?story=crash-the-leader");
  await nextButton(page).click();
  await chooseFault(page, "Pause n5");
  await expect(page.getByText("Done, your own way. You paused n5.")).toBeVisible();
  await button(page, "Share").click();
  await page.goto(await page.getByRole("textbox", { name: "Link", exact: true }).inputValue());
  await expect(member(page, "n5")).toHaveAccessibleName(/paused/);
  await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
});

test("an unavailable language is reported, and a chosen one carries over to the sandbox", async ({ page }) => {
  await openStill(page, "/?scene=3&lang=fr");
  await expect(page.getByRole("status")).toContainText("“fr”");
  await button(page, "中文").click();
  await expect(page.getByText("锁在我手里。")).toHaveCount(2);
  await page.getByRole("link", { name: "etcd" }).click();
  await expect(button(page, "+ 终端")).toBeVisible();
});

for (const [width, height, query] of [
  [1280, 800, "theme=light"],
  [320, 700, "theme=dark&lang=zh-CN"],
] as const)
  test(`no axe violations and no horizontal overflow at ${width} px`, { tag: width === 320 ? [] : "@long" }, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    const judge = async (): Promise<void> => {
      const { violations } = await new AxeBuilder({ page }).analyze();
      expect(violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`))).toEqual([]);
      expect(await page.locator("#root > *").evaluate((root) => root.scrollWidth)).toBeLessThanOrEqual(width);
    };
    await openStill(page, `/?scene=&${query}`);
    await judge();
    await member(page, "n1").click();
    await expect(page.locator("[data-folded]")).toHaveCount(0);
    await judge();
    await openStill(page, `/?story=figure-8&${query}`);
    await judge();
  });
