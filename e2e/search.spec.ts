/** "Find a failure" in the lock sandbox. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { expect, test } from "./harness.ts";
import { atEachSize, expectCleanLayout } from "./layout/check.ts";
import { pickLock } from "./lock-picker.ts";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const counterexample = (page: Page) => page.getByRole("region", { name: "Smallest counterexample" });
const cells = (page: Page, state: string) => page.locator(`td > [data-state=${state}]`);

async function finished(page: Page): Promise<void> {
  await expect(page.locator("[data-status=done]")).toBeVisible({ timeout: 0 });
}

async function openSearch(page: Page, lock?: string): Promise<void> {
  await page.goto("/?sandbox=locks&find");
  if (lock !== undefined) await pickLock(page, lock);
}

async function sharedLinks(page: Page): Promise<readonly [story: string, debug: string]> {
  await counterexample(page).getByRole("button", { name: "Share" }).click();
  const link = (name: RegExp) => page.getByRole("textbox", { name }).inputValue();
  const links = [await link(/^As a story/), await link(/^In the debugger/)] as const;
  await page.keyboard.press("Escape");
  return links;
}

test("the search finds a stale write in the fair lock, and its links replay it", { tag: "@long" }, async ({ page }) => {
  test.slow();
  await page.goto("/?sandbox=locks");
  await button(page, "Find a failure").click();
  await counterexample(page).getByText("overwrites").waitFor();
  await expect(counterexample(page)).toContainText(/lock expires\.. takes the lock and writes, and . then overwrites/);
  await expect(page.getByRole("heading", { name: /^One .* can break this lock\.$/ })).toBeVisible();
  await expect(page.getByText("It is not a proof.")).toBeVisible();
  const [story, debug] = await sharedLinks(page);

  await page.goto(debug);
  await expect(page.getByRole("button", { name: "Invariant holds: no stale writes" })).toBeVisible();
  await page.getByRole("combobox", { name: "Speed" }).selectOption("max");
  await button(page, "Play").click();
  await expect(page.getByRole("button", { name: /^Invariant violated/ })).toBeVisible();
  await expect(page.getByRole("alert").filter({ hasText: /./ })).toHaveCount(0);

  await page.goto("about:blank");
  await page.goto(story);
  await expect(page.getByRole("heading", { name: /^One .* can break this lock\.$/ })).toBeVisible();
  await expect(page.getByText(/[A-Z]’s lock expires\./).first()).toBeVisible();
  await expect(page.getByText("A stale write gets through.").first()).toBeVisible();
});

test("Cancel keeps the results so far, and the sandbox's run survives a reload and Back", { tag: "@long" }, async ({
  page,
}) => {
  test.slow();
  await page.goto("/?sandbox=locks");
  await page.getByRole("switch", { name: "Check fencing tokens" }).click();
  await expect(page.getByRole("switch")).toBeChecked();
  await button(page, "Find a failure").click();
  // The page itself clicks, because the search may end before a slow test runner does.
  await page.waitForFunction(() => {
    const cancel = [...document.querySelectorAll("button")].find(({ textContent }) => textContent === "Cancel");
    if (document.querySelector("td > button") === null || cancel === undefined) return false;
    cancel.click();
    return true;
  });
  await expect(button(page, "Start again")).toBeVisible();
  await expect(cells(page, "pending")).toHaveCount(0);
  await expect(cells(page, "not-tested").first()).toBeVisible();
  await page.locator("td > button").first().click();
  await expect(button(page, "Watch this run")).toBeVisible();

  await expect(page).toHaveURL(/find#s=/);
  await page.reload();
  await expect(page.getByText(/fencing on$/)).toBeVisible();
  await pickLock(page, "SET NX PX");
  await expect(page.getByRole("rowheader", { name: /SET\(lock, token/ })).toBeVisible();
  await page.goBack();
  await expect(page.getByRole("switch")).toBeChecked();
  await expect(page.getByRole("heading", { name: "Lock queue" })).toBeVisible();
  await page.goForward();
  await expect(page.getByRole("rowheader", { name: /SET\(lock, token/ })).toBeVisible();
  await button(page, "Back to the sandbox").click();
  await expect(page.getByRole("heading", { name: "Lock queue" })).toBeVisible();
});

test("fencing does not fix a lock without tokens, and a cell opens in the debugger", { tag: "@long" }, async ({
  page,
}) => {
  test.slow();
  await openSearch(page, "SET NX PX");
  await button(page, /^Search again with fencing tokens/).click();
  const comparison = page.getByRole("region", { name: "What fencing tokens change" });
  await expect(comparison).toContainText(/Stale writes\s*not fixed/, { timeout: 0 });
  await expect(comparison).toContainText("This lock gives its writes no token");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);

  await page.getByRole("button", { name: /^Client pause, line 9: violated/ }).press("ArrowRight");
  await expect(page.getByRole("button", { name: /^Client crash, line 9: safe/ })).toBeFocused();
  await page.keyboard.press("Enter");
  const run = page.getByRole("region", { name: "Selected run" });
  await expect(run).toContainText(/Client . crashes at line 9\./);
  await run.getByRole("button", { name: "Open in the debugger" }).click();
  await expect(page.getByRole("heading", { name: /has crashed, but still holds the lock/ })).toBeVisible();
});

test("fencing fixes the fair lock's stale writes but not its overlaps", { tag: "@long" }, async ({ page }) => {
  test.slow();
  await openSearch(page);
  await button(page, /^Search again with fencing tokens/).click();
  const comparison = page.getByRole("region", { name: "What fencing tokens change" });
  await expect(comparison).toContainText(/Stale writes\s*fixed/, { timeout: 0 });
  await expect(comparison).toContainText(/Overlapping holders\s*not fixed/);
  await expect(page.getByRole("heading", { name: "Fencing stopped every stale write." })).toBeVisible();
  await expect(page.getByRole("button", { name: /^Client pause, line \d+: fixed/ }).first()).toBeVisible();
  await button(page, "Widen the search").click();
  await expect(page.getByText(/^[1-9][\d,]* of [\d,]+ possible pairs tried$/)).toBeVisible();
});

test("without Web Workers, the search says that it cannot run", { tag: "@long" }, async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "Worker"));
  await openSearch(page);
  await expect(page.getByText("The search needs Web Workers")).toBeVisible();
  await button(page, "Back to the sandbox").click();
  await expect(button(page, "Find a failure")).toBeVisible();
});

const LOCKS = [
  "Lock API",
  "ZooKeeper lock",
  "SETNX",
  "Redlock",
  "Lock table",
  "Kubernetes Lease",
  "Service discovery",
  "Version column",
];

for (const lock of LOCKS)
  test(`${lock}: the search finishes, and a run opens as a story`, { tag: "@long" }, async ({ page }) => {
    test.slow();
    await openSearch(page, lock);
    await finished(page);
    await expect(cells(page, "pending")).toHaveCount(0);
    await cells(page, "violated").or(cells(page, "safe")).last().click();
    await button(page, "Watch this run").click();
    await expect(page.getByText("The run starts.").first()).toBeVisible();
  });

for (const [theme, lang] of [
  ["light", "en"],
  ["dark", "zh-CN"],
])
  test(`clean layout, and no axe violations: ${theme}, ${lang}`, { tag: "@long" }, async ({ page }) => {
    test.slow();
    await page.goto(`/?sandbox=locks&find&theme=${theme}&lang=${lang}`);
    await finished(page);
    const sizes = [
      { width: 1920, height: 1080 },
      { width: 1366, height: 700 },
      { width: 900, height: 700 },
      { width: 360, height: 740 },
    ];
    await atEachSize(page, sizes, async () => {
      await expectCleanLayout(page, `search ${lang}`);
      expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    });
    await page.setViewportSize({ width: 360, height: 740 });
    await cells(page, "violated").last().scrollIntoViewIfNeeded();
    await expect(page.getByRole("columnheader").last()).toBeInViewport();
  });

test("a lab of terminals has nothing to search", { tag: "@long" }, async ({ page }) => {
  await page.goto("/?sandbox&story=pg-row-deadlock&find");
  await expect(page.getByRole("heading", { name: "There is nothing to search." })).toBeVisible();
});

test("settings that fail without a fault give a counterexample without one", { tag: "@long" }, async ({ page }) => {
  await page.goto("/?sandbox&story=late-release-published&find");
  await expect(counterexample(page)).toContainText("No fault is needed with these settings. A’s lock expires.");
  await expect(page.getByText("The run without faults already violates it.")).toBeVisible();
  await button(page, "Open in the debugger").click();
  await expect(page.getByRole("heading", { name: "A and B both think they hold the lock" })).toBeVisible();
});
