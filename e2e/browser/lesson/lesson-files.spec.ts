/** A lesson's size budget is computed from the files that its page names, so the lesson must need no others. */
import { join } from "node:path";
import { lessonFiles } from "../../../scripts/build/budgets.ts";
import { FAST } from "../clock.ts";
import { expect, test } from "../harness.ts";
import { nextButton } from "../lesson.ts";
import { SITE } from "../site.ts";

test.use({ frameClock: FAST });

// One lesson for each kind of stage.
const STAGES = [
  "tour",
  "first-election",
  "one-put",
  "lease",
  "setnx-lock",
  "zookeeper-lock",
  "log-replication",
  "watch",
];

for (const path of [...STAGES.map((id) => `story/${id}/index.html`), "story/whole-stack/zh.html"])
  test(`${path} moves with only the files that it names, which its budget counts`, {
    tag: /tour|first-election/.test(path) ? [] : "@long",
  }, async ({ page }) => {
    const counted = lessonFiles(SITE, path);
    await page.route(
      ({ pathname }) => !counted.includes(join(SITE, pathname)),
      () => undefined,
    );
    await page.goto(`/${path}`, { waitUntil: "commit" });
    await expect(page.locator("[aria-live]").first()).toContainText(/Scene 1:|第 1 步/);
    const position = page.getByRole("slider").first();
    const before = await position.inputValue();
    await nextButton(page).click();
    await expect(position).not.toHaveValue(before);
  });

for (const path of ["/story/pause-open-write/", "/?story=pause-open-write"])
  test(`${path} requests its replay without waiting for its scripts, and only once`, async ({ page }) => {
    const replays: string[] = [];
    page.on("request", (request) => request.url().includes("/replays/") && replays.push(request.url()));
    const requested = page.waitForRequest(/\/replays\//);
    await page.route(/\/assets\/.*\.js$/, (route) => requested.then(() => route.continue()));
    await page.goto(path, { waitUntil: "commit" });
    await expect(page.locator("[aria-live]").first()).toContainText("Scene 1:");
    expect(replays).toEqual([expect.stringContaining("/replays/pause-open-write.js")]);
  });
