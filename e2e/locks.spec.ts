/** The Locks page: its servers, and how it stands on a phone. */
import type { Page } from "@playwright/test";
import { expect, test } from "./harness.ts";
import { member, SEED, openPanel } from "./cluster.ts";

/** Opens the first lock story, and from it a lab of one's own. */
async function openLab(page: Page, lock: string): Promise<void> {
  await page.goto(`/?seed=${SEED}`);
  await page.getByRole("button", { name: "Locks", exact: true }).click();
  await openPanel(page, "Lab");
  await page.getByRole("combobox", { name: "Lock" }).selectOption({ label: lock });
  await page.getByRole("button", { name: "Start" }).click();
}

test("with Redis, one button crashes the primary", async ({ page }) => {
  await openLab(page, "Redis: SET NX PX with a token · program from an article");
  await expect(page.getByRole("heading", { name: "n1 is the primary" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Crash the leader" })).toHaveCount(0);
  await page.getByRole("button", { name: "Crash the primary" }).click();
  await expect(member(page, "n1")).toHaveAccessibleName("n1: crashed");
  await expect(page.getByRole("button", { name: "Crash the primary" })).toBeDisabled();
});

test("Redlock's servers are independent, so there is no button to crash a leader or primary", async ({ page }) => {
  await openLab(page, "Redlock over five servers · program from an article");
  await expect(page.getByRole("heading", { name: "5 independent servers" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Partition…" })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Crash the/ })).toHaveCount(0);
});

test("a finished story pauses and says so; it can be replayed, or run in a failing variant", async ({ page }) => {
  await page.goto(`/?seed=${SEED}`);
  await page.getByRole("button", { name: "Locks", exact: true }).click();
  await expect(page.getByRole("heading", { name: "A holds the lock" })).toBeVisible();
  const speed = page.getByRole("combobox", { name: "Speed" });
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "All clients have exited" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();

  // At ten times real time who holds it changes between two looks.
  await speed.selectOption({ label: "1×" });
  await page.getByRole("button", { name: "Replay", exact: true }).click();
  await expect(page.getByRole("heading", { name: "A holds the lock" })).toBeVisible();
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "All clients have exited" })).toBeVisible();

  await page.getByRole("button", { name: "Show the failure" }).click();
  await expect(page.getByRole("tabpanel").getByText("The holder pauses: an update is lost")).toBeVisible();
  // The title appears first. The case resets the speed once its cluster has a leader.
  await expect(speed).toHaveValue("1");
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "Two clients claimed the lock at once" })).toBeVisible();
  await expect(page.getByText("A and B, for 3.8 s: 1 update was lost.")).toBeVisible();
  await page.getByRole("button", { name: "Show the fix" }).click();
  await expect(page.getByRole("tabpanel").getByText("The holder pauses: fencing refuses its write")).toBeVisible();
});

test("the holder is paused manually at its current step, and another client takes the lock", { tag: "@quick" }, async ({
  page,
}) => {
  await page.goto(`/?seed=${SEED}`);
  await page.getByRole("button", { name: "Locks", exact: true }).click();
  await page.getByRole("button", { name: "A: holds the lock" }).click();
  await page.getByRole("menuitem", { name: "Pause" }).click();
  await expect(page.getByRole("heading", { name: "A holds the lock, and is paused" })).toBeVisible();
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "10×" });
  await expect(page.getByRole("button", { name: "A: stale holder" })).toBeVisible();
});

test("a case links to the comparisons that include it", async ({ page }) => {
  await page.goto("/?story=holder-dies-zookeeper&autoplay=0");
  await openPanel(page, "Compare");
  await expect(page.locator('a[href^="compare/"]')).toHaveText(["etcd, ZooKeeper or Redis?", /^The holder/]);
});

test("on a phone the panels replace the stage until they are closed", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  await page.goto(`/?seed=${SEED}`);
  await page.getByRole("button", { name: "Locks", exact: true }).click();
  await openPanel(page, "Code");
  const panel = page.getByRole("tabpanel");
  await expect(panel.getByText("start heartbeat")).toBeVisible();
  const larger = page.getByRole("button", { name: "Expand the panels" });
  await larger.click();
  await expect(member(page, "n1")).toBeHidden();
  await expect(panel.getByRole("listitem").nth(3)).toBeInViewport();
  await larger.click();
  await expect(member(page, "n1")).toBeVisible();
});

test("at its end a story lists each reason why two clients believed they held the lock", async ({ page }) => {
  await page.goto("/?story=disconnected-published");
  await expect(page.getByRole("button", { name: /^A: holds/ })).toBeVisible();
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "Two clients claimed the lock at once" })).toBeVisible();
  await expect(page.getByText(/^A and B both claimed the lock.*a connection event/)).toBeVisible();
  await expect(page.getByText(/^A and C both claimed the lock.*another waiter’s exit/)).toBeVisible();
});

test("a client is stepped line by line until it holds the lock", { tag: "@quick" }, async ({ page }) => {
  await page.goto("/?sandbox=locks&autoplay=0");
  await expect(page.getByRole("heading", { name: "The lock is free" })).toBeVisible();
  const code = await openPanel(page, "Code");
  for (const line of ["grant(ttl)", "put(key", "range(lock", "I hold the lock"]) {
    await page.getByRole("button", { name: "Run to the next line of A" }).click();
    await expect(code.locator("[data-here]").first()).toContainText(line);
  }
  await expect(page.getByRole("heading", { name: "A holds the lock", exact: true })).toBeVisible();
});
