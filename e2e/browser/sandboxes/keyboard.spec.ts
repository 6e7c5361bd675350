/** The etcd and the Locks page by keyboard alone: no pointer is used anywhere here. */
import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";
import { leader, member, SEED, currentLeader } from "../cluster.ts";
import { variantOf } from "../tiers.ts";

/** Presses Tab until the control has the focus, and fails if Tab never reaches it. */
async function tabTo(
  page: Page,
  role: "button" | "link" | "textbox" | "combobox",
  name: string | RegExp,
): Promise<void> {
  const wanted = page.getByRole(role, { name, exact: typeof name === "string" });
  for (let i = 0; i < 80; i += 1) {
    if (await wanted.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press("Tab");
  }
  throw new Error(`Tab never came to ${String(name)}`);
}

test("etcd: type a command, inspect its key, then crash and restart the member that served it", async ({ page }) => {
  await page.goto(`/?seed=${SEED}`);
  await expect(leader(page)).toHaveCount(1);
  await tabTo(page, "link", "etcd");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toBeVisible();
  await expect(leader(page)).toHaveCount(1);

  await tabTo(page, "textbox", "Command");
  await page.keyboard.type("put greeting hello");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("OK");

  await expect(page.locator("[data-panel=keys]")).toContainText("greeting");

  const { id } = await currentLeader(page);
  await tabTo(page, "button", new RegExp(`^${id}: `));
  await page.keyboard.press("Enter");
  await expect(member(page, id)).toHaveAccessibleName(/crashed/);
  await expect(member(page, id)).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(member(page, id)).toHaveAccessibleName(/follower|leader/);
});

test(
  "locks: step a client, and make the resource check fencing tokens",
  variantOf("etcd: type a command"),
  async ({ page }) => {
    await page.goto(`/?seed=${SEED}`);
    await expect(leader(page)).toHaveCount(1);
    await tabTo(page, "link", "Locks");
    await page.keyboard.press("Enter");
    const fencing = page.getByRole("group", { name: "Shared counter" });
    await tabTo(page, "combobox", "Check fencing tokens");
    await page.keyboard.press("ArrowDown");
    await expect(fencing).toHaveAttribute("data-fenced");

    await tabTo(page, "button", "Step through it");
    await page.keyboard.press("Enter");
    await tabTo(page, "button", /^Step A/);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("button", { name: "Play", exact: true })).toBeVisible();
    await page.keyboard.press("2");
    await expect(page.getByRole("complementary", { name: "Settings" })).toBeVisible();
  },
);
