/** The stories of Raft and of etcd's store, on their stage. */
import { shareLink } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { openScenes } from "../lesson.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a partition has two sides; the user heals it, and the minority's entry is discarded", async ({ page }) => {
  await page.goto("/?story=minority&scene=4");
  await expect(page.getByRole("button", { name: /^n\d.*no quorum/ })).toHaveCount(2);
  const copies = page.getByRole("listitem", { name: /^Entry 3: b,/ });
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

test("a paused scene shows what its text describes", async ({ page }) => {
  await page.goto("/?story=split-vote");
  await page.getByRole("button", { name: /^Scene 3: Every answer is no/ }).click();
  await expect(page.getByRole("button", { name: /^n\d: candidate/ })).toHaveCount(5);
  await expect(page.locator("[data-token][data-kind=refusal]")).toHaveCount(20);
  await page.goto("/?story=minority");
  await page.getByRole("button", { name: /^Scene 2: Three of five confirm it/ }).click();
  // The two other followers' acknowledgements are still on their way.
  await expect(page.locator("[data-token][data-kind=ack]")).toHaveCount(2);
});

test("Figure 7 shows whole logs, votes and nextIndex, and its link opens with the same logs", async ({ page }) => {
  const row = page.locator("[data-log=n7]");
  await page.goto("/?story=figure-7");
  await page.getByRole("button", { name: /^Scene 2:/ }).click();
  await expect(row.getByRole("listitem")).toHaveText("1 1 1 2 2 2 3 3 3 3 3".split(" "));
  await expect(row.getByRole("list")).toHaveAccessibleName(/matchIndex 0, nextIndex 11/);
  await expect(page.locator("[data-lane=n7]")).toContainText("voted n1");
  const link = await shareLink(page);
  await page.goto("about:blank");
  await page.goto(link);
  await expect(page.locator("[data-log=n7] [data-entry='11']")).toHaveAttribute("data-term", "3");
});
