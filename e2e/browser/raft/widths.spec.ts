/** The page in windows of every width: nothing sticks out, and the stage keeps its room. */
import { expect, test } from "../harness.ts";
import { leader, members, openCluster } from "../cluster.ts";

for (const [what, query] of [
  ["as it is", {}],
  ["with large type", { present: "" }],
] as const) {
  test(`nothing overflows at widths from 320 px: ${what}`, async ({ page }) => {
    await openCluster(page, query);
    for (const width of [900, 500, 320]) {
      await page.setViewportSize({ width, height: 800 });
      const html = page.locator("html");
      await expect.poll(() => html.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
      const stage = await page.locator("[data-picture]").boundingBox();
      expect(stage?.width).toBeGreaterThan(Math.min(width / 2, 280));
      await expect(members(page)).toHaveCount(5);
    }
  });
}

test("on a phone the playback controls do not move when the timeline appears", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("/?seed=7");
  const pause = page.getByRole("button", { name: "Pause", exact: true });
  await expect(pause).toBeVisible();
  const before = await pause.boundingBox();
  await expect(leader(page)).toHaveCount(1);
  await expect(page.getByRole("slider")).toBeVisible();
  expect(await pause.boundingBox()).toStrictEqual(before);
});

test("at 200% zoom the playback controls stay on screen together with the cluster", async ({ page }) => {
  await page.setViewportSize({ width: 683, height: 350 });
  await openCluster(page);
  await leader(page).scrollIntoViewIfNeeded();
  await expect(leader(page)).toBeInViewport();
  await expect(page.getByRole("button", { name: "Pause", exact: true })).toBeInViewport({ ratio: 1 });
});
