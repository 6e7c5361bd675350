/** A lock lab from a link: its story, its seed, its moment and the tab that was open; in a page, from a disk, in a frame. */
import type { Page } from "@playwright/test";
import { expectLoadedHash, hashIn, member, openPanel, pause, SEED, shareLink, virtualTime } from "../cluster.ts";
import { EMBED_FILE, expect, openSandboxed, test } from "../harness.ts";
import { pickLock } from "../lock-picker.ts";
import { section } from "../header.ts";
import { variantOf } from "../tiers.ts";

/** Tells a story until two believe, and stands there. */
async function toOverlap(page: Page): Promise<void> {
  await page.goto("/?story=disconnected-published");
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "1×" });
  await openPanel(page, "Lock");
  await expect(page.locator("[data-headline]").getByText("A and B both think they hold the lock")).toBeVisible();
  await pause(page);
}

test("a lab link restores the position and the listing, and the run continues identically", async ({
  page,
  context,
}) => {
  await toOverlap(page);
  await openPanel(page, "Code");
  const link = await shareLink(page);
  expect(hashIn(link)).toMatch(/^[0-9a-f]{16}$/);

  const other = await context.newPage();
  await other.goto(link);
  await expect(other.getByRole("region", { name: "Debugger" }).getByText("latch.wait(limit)")).toBeVisible();
  const at = await virtualTime(page);
  await expect.poll(() => virtualTime(other)).toBe(at);
  await expect(other.getByRole("alert").filter({ hasText: "differs" })).toHaveCount(0);
  await expectLoadedHash(other, hashIn(link));
  await openPanel(other, "Lock");
  await expect(other.getByText("“Disconnected” is an event too (program from an article)")).toBeVisible();
  await expect(other.locator("[data-headline]").getByText("A and B both think they hold the lock")).toBeVisible();
});

test(
  "a lab link opens in the single-file build from disk, and in a sandboxed frame",
  variantOf("a lab link restores the position"),
  async ({ page, context }) => {
    await toOverlap(page);
    const link = await shareLink(page);
    const [fragment, at] = [link.slice(link.indexOf("#")), await virtualTime(page)];

    const disk = await context.newPage();
    await disk.goto(`${EMBED_FILE}${fragment}`);
    await expect(member(disk, "n2")).toHaveAccessibleName(/crashed/);
    await expect.poll(() => virtualTime(disk)).toBe(at);
    await expect(disk.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);

    const frame = await openSandboxed(page, fragment, 640);
    await expect(member(frame, "n2")).toHaveAccessibleName(/crashed/);
    await expect.poll(() => virtualTime(frame)).toBe(at);
    await expect(frame.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
    await page.screenshot({ path: ".tmp/shots/embed-lab.png" });
  },
);

test("a story built by hand: a client is isolated and reconnected", async ({ page }) => {
  await page.goto(`/?seed=${SEED}`);
  await section(page, "Locks").click();
  await openPanel(page, "Lab");
  const form = page.getByRole("form", { name: "Inject a fault" });
  await form.getByRole("combobox", { name: "Process" }).selectOption({ label: "Client A" });
  await form.getByRole("button", { name: "Inject" }).click();
  await expect(form.getByRole("button", { name: "Inject" })).toBeDisabled();
  await form.getByRole("combobox", { name: "Fault" }).selectOption({ label: "reconnect" });
  await form.getByRole("button", { name: "Inject" }).click();
  await expect(form.getByRole("button", { name: "Inject" })).toBeDisabled();
  await form.getByRole("combobox", { name: "Fault" }).selectOption({ label: "wall clock jumps ahead" });
  await form.getByRole("button", { name: "Inject" }).click();
  await openPanel(page, "Events");
  await expect(page.getByRole("complementary").getByText(/clock/i).first()).toBeVisible();
});

test("the form shows a story's parameter overrides; a new lab has none, and its link keeps its release", async ({
  page,
  context,
}) => {
  await page.goto("/?story=waiter-dies-zookeeper-published");
  await openPanel(page, "Lab");
  const exceptions = page.getByRole("group", { name: "Overrides in this lab" });
  await expect(exceptions).toContainText("A · Time in critical section: 60 s");
  await page.getByRole("spinbutton", { name: "Time in critical section" }).fill("2");
  await expect(exceptions).toHaveCount(0);
  await pickLock(page, "fixed program");
  await expect(page.getByRole("banner")).not.toContainText("waiter");
  await expect(page.getByRole("combobox", { name: "Release" })).toHaveValue("3.9.6");
  await page.getByRole("combobox", { name: "Release" }).selectOption("3.8.0");
  await page.getByRole("checkbox", { name: "A locks twice" }).check();
  await page.getByRole("button", { name: "Start this lab" }).click();
  await openPanel(page, "Lock");
  await expect(page.getByText("its second mutex waits")).toBeVisible();
  await expect(page.getByRole("button", { name: /^A: / })).toHaveCount(1);
  await pause(page);

  const link = await shareLink(page);
  const other = await context.newPage();
  await other.goto(link);
  // Beside an open drawer, the stage has no room for the release.
  await other.getByRole("complementary").locator("> header button").click();
  await expect(other.getByRole("main").getByText("ZooKeeper 3.8.0")).toBeVisible();
  await expect(other.getByText("its second mutex waits")).toBeVisible();
});
