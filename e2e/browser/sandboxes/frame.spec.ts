/** Every live page has the same headline, bar and drawer. */
import { virtualTime } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { linkAfter } from "../../fixtures/states.ts";

const PAGES = {
  "the home page": "/",
  "the Raft page": "/?sandbox=raft",
  "the lock's view": "/?sandbox=locks&stack=0",
  "the editor": "/?sandbox=locks&edit",
  "the plain etcd view": "/?sandbox=etcd&stack=0",
  "the terminals": "/?sandbox=etcd&stack",
};

for (const [name, url] of Object.entries(PAGES))
  test(`in ${name}, the bar crashes the leader, restarts it, and opens the timeline`, {
    tag: ["the home page", "the lock's view"].includes(name) ? [] : "@long",
  }, async ({ page }) => {
    await page.goto(url);
    const bar = page.locator("main [data-control]").filter({ has: page.getByRole("region", { name: "Playback" }) });
    await expect(bar.locator("[data-band=leads]").first()).toBeAttached();
    await expect(bar.getByRole("slider", { name: "Playback position" })).toBeVisible();
    const { y = 0, height = 0 } = (await bar.boundingBox()) ?? {};
    expect(Math.round(y + height)).toBe(page.viewportSize()?.height);

    await bar.getByRole("button", { name: "Crash the leader" }).click();
    await expect(page.locator("[data-member][data-look=down]")).toHaveCount(1);
    await bar.getByRole("button", { name: /^Restart n\d$/ }).click();
    await expect(page.locator("[data-member][data-look=down]")).toHaveCount(0);

    await bar.getByRole("button", { name: "More controls" }).click();
    await bar.getByRole("button", { name: "Timeline and captions" }).click();
    await expect(page.getByRole("complementary").getByRole("region", { name: "What just happened" })).toBeVisible();
  });

for (const [width, height] of [
  [1280, 650],
  [360, 650],
] as const)
  test(`the lock's view has "Find a failure" on its first screen at ${width}x${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto("/?sandbox=locks");
    await expect(page.getByText("C watches B").first()).toBeAttached();
    await expect(page.getByRole("button", { name: "Find a failure" })).toBeInViewport({ ratio: 1 });
  });

test("an expired key gives its time by the page's clock, which counts from the servers' start in a new lab", async ({
  page,
}) => {
  await page.goto(`/#${await linkAfter("run program=redlock-published; at 1; pause A; at 12")}`);
  const ending = page.getByText(/^expired; gone at /);
  const expiredAt = Number(/[\d.]+/.exec(await ending.innerText())?.[0]);
  // The key lives for 10 s, and the link opens 12 s after the clients have started.
  expect((await virtualTime(page)) - expiredAt).toBeCloseTo(2, 0);
});
