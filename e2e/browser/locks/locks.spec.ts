/** The Locks page: its servers, and how it stands on a phone. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { member, openPanel } from "../cluster.ts";
import { pickLock } from "../lock-picker.ts";
import { chooseInMenu } from "../header.ts";
import { variantOf } from "../tiers.ts";

/** Opens the lock sandbox, and chooses a lock in its picker. */
async function openLab(page: Page, lock: string): Promise<void> {
  await page.goto("/?sandbox=locks");
  await pickLock(page, lock);
}

test("with Redis, one button crashes the primary", async ({ page }) => {
  await openLab(page, "SET NX PX");
  await expect(page.getByRole("heading", { name: "n1 is the primary" })).toBeVisible();
  const crash = page.getByRole("button", { name: /^Crash the/ });
  await expect(crash).toHaveText(["Crash the primary"]);
  await crash.click();
  await expect(member(page, "n1")).toHaveAccessibleName("n1: crashed");
  await expect(crash).toBeDisabled();
});

test("Redlock's servers are independent, so there is no button to crash a leader or primary", async ({ page }) => {
  await openLab(page, "Redlock");
  await expect(page.getByRole("heading", { name: "5 independent servers" })).toBeVisible();
  await expect(page.getByText(/^n5: \w’s key$/)).toBeVisible();
  await page.getByRole("button", { name: "More controls" }).click();
  await expect(page.getByRole("button", { name: "Partition…" })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Crash the/ })).toHaveCount(0);
});

test("a Redis server's menu has none of Raft's actions, and a crashed server shows no key", async ({ page }) => {
  await openLab(page, "Redlock");
  await expect(page.getByText(/^n5: \w’s key$/)).toBeVisible();
  await member(page, "n5").click({ button: "right" });
  const crash = page.getByRole("menuitem", { name: /^Crash/ });
  await expect(crash).toBeVisible();
  await expect(page.getByRole("menuitem", { name: /snapshot|Time out/i })).toHaveCount(0);
  await crash.click();
  await expect(page.getByRole("listitem").filter({ hasText: /^n5: crashed$/ })).toBeVisible();
});

test("a finished story pauses and says so; it can be replayed, or run in a failing variant", async ({ page }) => {
  await page.goto("/?sandbox=locks");
  await expect(page.getByRole("heading", { name: "A holds the lock" })).toBeVisible();
  const speed = page.getByRole("combobox", { name: "Speed" });
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "The clients’ work is over" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();

  // At ten times real time who holds it changes between two looks.
  await speed.selectOption({ label: "1×" });
  await chooseInMenu(page, "Replay");
  await expect(page.getByRole("heading", { name: "A holds the lock" })).toBeVisible();
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "The clients’ work is over" })).toBeVisible();

  await page.getByRole("button", { name: "Show a failure on etcd" }).click();
  await expect(page.getByRole("banner").getByText("The holder pauses: an update is lost")).toBeVisible();
  // The title appears first. The case resets the speed once its cluster has a leader.
  await expect(speed).toHaveValue("1");
  await speed.selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "A’s stale write lost an update" })).toBeVisible();
  await expect(page.locator("[data-headline]").getByText("A and B, for 3.8 s: 1 update was lost.")).toBeVisible();
  await page.getByRole("button", { name: "Go back and fence writes" }).click();
  await expect(page.getByRole("main").getByText("write was refused").first()).toBeVisible();
});

test("the holder is paused manually at its current step, and another client takes the lock", { tag: "@quick" }, async ({
  page,
}) => {
  await page.goto("/?sandbox=locks");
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

test("on a phone the clients, the code and the Step buttons are on one page", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto("/?sandbox=locks");
  await expect(page.getByRole("button", { name: "A: holds the lock" })).toBeInViewport();
  await expect(member(page, "n1")).toBeInViewport();
  await page.getByRole("button", { name: "Step through it" }).click();
  await expect(page.getByRole("button", { name: /^Step C/ })).toBeInViewport({ ratio: 1 });
  const overflow = await page
    .getByRole("main")
    .evaluate((main) => [main.scrollWidth - main.clientWidth, main.scrollHeight - main.clientHeight]);
  expect(overflow).toEqual([0, 0]);
});

test("at its end a story lists each reason why two clients believed they held the lock", async ({ page }) => {
  await page.goto("/?story=disconnected-published");
  await expect(page.getByRole("button", { name: /^A: holds/ })).toBeVisible();
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "10×" });
  await expect(page.getByRole("heading", { name: "B’s stale write lost an update" })).toBeVisible();
  await page.getByRole("button", { name: /^(✓ |✕ )?Invariant (holds|violated)/ }).click();
  await expect(page.getByText(/^A and B both claimed the lock.*a connection event/)).toBeVisible();
  await expect(page.getByText(/^A and C both claimed the lock.*another waiter’s exit/)).toBeVisible();
});

test("a lab can protect the file in place of the counter", async ({ page }) => {
  await page.goto("/?sandbox=locks");
  await expect(page.getByRole("group", { name: "Shared counter" })).toBeVisible();
  await openPanel(page, "Lab");
  await page.getByRole("combobox", { name: "The lock protects" }).selectOption("file");
  await page.getByRole("button", { name: "Start this lab" }).click();
  await expect(page.getByRole("group", { name: "Shared file" })).toBeVisible();
});

test("the settings accept OpenShift's election timing", variantOf("a lab can protect the file"), async ({ page }) => {
  await openLab(page, "Kubernetes Lease");
  await expect(page.getByRole("region", { name: "Lease object" })).toContainText("holderIdentity");
  await openPanel(page, "Lab");
  await page.getByRole("spinbutton", { name: /^TTL/ }).fill("137");
  await page.getByRole("spinbutton", { name: "Tries to renew for" }).fill("107");
  await page.getByRole("spinbutton", { name: "Retry after" }).fill("4000");
  await expect(page.getByRole("alert").filter({ hasText: "4000 s" })).toBeVisible();
  await page.getByRole("spinbutton", { name: "Retry after" }).fill("26");
  await page.getByRole("button", { name: "Start this lab" }).click();
  await expect(page.getByRole("region", { name: "Lease object" })).toContainText(/13\d\.\d s left/);
});
