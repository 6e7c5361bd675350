/** The stories of Raft and of etcd's store, on their stage. */
import type { Locator } from "@playwright/test";
import { member, shareLink } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { openScenes } from "./lesson.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a partition has two sides; the user heals it, and the minority's entry is discarded", async ({ page }) => {
  await page.goto("/?story=minority&scene=4");
  await expect(page.getByText("2 of 5: no quorum")).toBeVisible();
  const copies = page.getByRole("table").getByText("b", { exact: true });
  await expect(copies).toHaveCount(2);
  await page
    .getByRole("button", { name: /Heal the partition/ })
    .first()
    .click();
  await page.getByRole("button", { name: "Show me" }).click();
  await page
    .getByRole("button", { name: /No acknowledged write was lost/ })
    .first()
    .click();
  await expect(copies).toHaveCount(0);
  await openScenes(page);
  await expect(page.getByRole("link", { name: /two majorities/ })).toHaveAttribute("href", /story=two-majorities/);
});

test("the console waits until the put has been applied", async ({ page }) => {
  await page.goto("/?story=one-put");
  const shell = page.getByRole("group", { name: "Console" });
  await expect(shell).toHaveText("$ etcdctl put shop/open yes");
  await page.getByRole("slider").press("End");
  await expect(shell).toContainText("OK");
  await expect(page.getByRole("group", { name: "MVCC store" })).toContainText(Array(3).fill("shop/open = yes"));
  await expect(page.getByRole("group", { name: "WAL" })).toContainText(Array(3).fill("2 ✓ durable"));
});

for (const [story, n, many] of [
  ["stale-read", 2, "n3"],
  ["minority", 3, "n4"],
] as const)
  test(`${story}: each side's label is next to its servers`, async ({ page }) => {
    await page.goto(`/?story=${story}`);
    await page.getByRole("button", { name: new RegExp(`^Scene ${n}:`) }).click();
    const top = async (locator: Locator) => (await locator.boundingBox())?.y ?? Number.NaN;
    const tops = await Promise.all([member(page, "n1"), member(page, many)].map((one) => top(one)));
    const middle = ((tops[0] ?? 0) + (tops[1] ?? 0)) / 2;
    expect(await top(page.getByText(/: no quorum/))).toBeLessThan(middle);
    expect(await top(page.getByText(/: quorum/))).toBeGreaterThan(middle);
  });

test("a paused scene shows what its text describes", async ({ page }) => {
  await page.goto("/?story=split-vote");
  await page.getByRole("button", { name: /^Scene 3: Every answer is no/ }).click();
  await expect(page.getByRole("button", { name: /^n\d: candidate/ })).toHaveCount(5);
  await expect(page.getByText("No.", { exact: true }).filter({ visible: true })).toHaveCount(20);
  await page.goto("/?story=minority");
  await page.getByRole("button", { name: /^Scene 2: Three of five confirm it/ }).click();
  // The two other followers' acknowledgements are still on their way, and so is a repeated one.
  await expect(page.locator("[data-kind=append-ok]")).toHaveCount(3);
});

test("Figure 7 shows whole logs, votes and nextIndex, and its link opens with the same logs", async ({ page }) => {
  const row = page.locator("[data-row=n7]");
  await page.goto("/?story=figure-7");
  await page.getByRole("button", { name: /^Scene 2:/ }).click();
  await expect(row.getByRole("cell").locator("small")).toContainText("1 1 1 2 2 2 3 3 3 3 3".split(" "));
  await expect(row.locator("[data-field]")).toHaveText(["0", "11"]);
  await expect(member(page, "n7")).toContainText("voted n1");
  const link = await shareLink(page);
  await page.goto("about:blank");
  await page.goto(link);
  await expect(page.locator("[data-log=n7] [data-entry='11']")).toHaveAttribute("data-term", "3");
});
