/** What fails, fails alone. Errors are wanted on the console here, so this is Playwright's own test, not the harness's. */
import { expect, test } from "@playwright/test";
import { leader, openCluster, openPanel } from "../cluster.ts";

test("a panel that fails to render shows an error, and the cluster keeps running", async ({ page }) => {
  await page.route("**/assets/events-panel-*.js", (route) =>
    route.fulfill({
      contentType: "text/javascript",
      body: "export default () => { throw new Error('out of ink'); };",
    }),
  );
  await openCluster(page);
  await openPanel(page, "Events");
  const panel = page.getByRole("complementary");
  await expect(panel.getByRole("alert")).toContainText("This part of the page has failed: out of ink");
  await expect(panel.getByRole("button", { name: "Try again" })).toBeVisible();
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await expect(leader(page)).toHaveCount(1);
  await expect(page.locator("[data-panel=log]")).toContainText("no-op");
});

for (const [name, url] of [
  ["home page", "./"],
  ["story page", "./story/pause-open-write/"],
  ["talk", "./?present&story=crash-the-leader"],
  ["embed", "./embed.html#story=crash-the-leader"],
] as const)
  test(`a rendering error on the ${name} is shown, and does not blank the page`, async ({ page }) => {
    // Every stage measures itself in an effect.
    await page.addInitScript(() => {
      ResizeObserver.prototype.observe = () => {
        throw new Error("cannot measure");
      };
    });
    await page.goto(url);
    await expect(page.getByRole("alert")).toContainText("cannot measure");
  });
