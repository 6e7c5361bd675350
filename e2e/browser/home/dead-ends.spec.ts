/** From the home page, every lock can be reached and left again, and the keyboard never loses its place. */
import type { Page } from "@playwright/test";
import { member, openPanel } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { pickLock } from "../lock-picker.ts";
import { expectKeys } from "../picture.ts";
import { variantOf } from "../tiers.ts";

test.use({ viewport: { width: 1366, height: 700 } });

const introduction = (page: Page) => page.getByText("A simulated etcd cluster");
const picker = (page: Page) => button(page, /^Lock /);

test("a lock without a picture opens in its own view, and Back and the logo lead home", async ({ page }) => {
  await page.goto("/");
  await button(page, "Crash the leader").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await pickLock(page, "Redlock");
  await expect(picker(page)).toContainText("Redlock");
  await expect(picker(page)).toBeFocused();
  await expect(button(page, "Whole stack")).toBeHidden();
  await page.reload();
  await expect(picker(page)).toContainText("Redlock");
  await page.goBack();
  await expect(introduction(page)).toBeVisible();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await pickLock(page, "Kubernetes Lease");
  await expect(picker(page)).toContainText("Kubernetes");
  await pickLock(page, "Lock API");
  await expectKeys(page, /lease [5-8]\.\d s/);
  await page.getByRole("link", { name: "Lockstep" }).click();
  await expect(picker(page)).toContainText("Fair lock");
  await expect(member(page, "n1")).toHaveAccessibleName(/leader/);
});

test(
  "a link that asks for the whole stack of such a lock opens its view, with its servers' faults",
  variantOf("a lock without a picture opens"),
  async ({ page }) => {
    await page.goto(`/#${await linkAfter("run program=redlock-published; at 1; crash n1; at 2")}`);
    await expect(picker(page)).toContainText("Redlock");
    await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
    await member(page, "n2").click();
    await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
    await expect((await openPanel(page, "Servers")).getByRole("row", { name: /crashed/ })).toHaveCount(2);
    await button(page, "More controls").click();
    await expect(button(page, "Partition…")).toBeVisible();
    await pickLock(page, "Fair lock");
    await expectKeys(page, /A’s key/);
  },
);

for (const viewport of [
  { width: 1366, height: 700 },
  { width: 390, height: 800 },
])
  test(
    `each lock can be chosen, stepped and left at ${viewport.width} px`,
    variantOf("a lock without a picture opens in its own view"),
    async ({ page }) => {
      test.slow();
      await page.setViewportSize(viewport);
      const openPicker = async () => {
        await expect(page.getByText("Starting…")).toBeHidden();
        await picker(page).click();
      };
      await page.goto("/");
      await openPicker();
      const locks = page.getByRole("menuitemradio").locator("b");
      await expect(locks).toHaveCount(16);
      for (const name of await locks.allTextContents())
        await test.step(name, async () => {
          await locks.getByText(name, { exact: true }).click();
          await expect(picker(page)).toContainText(name.replace(" own view", ""));
          await button(page, "Step through it").click();
          if (!page.url().endsWith("/")) await button(page, /^Restart and step/).click();
          const untouched = page.getByText(/^(Choose who moves|No client has run a line yet)/).first();
          await expect(untouched).toBeAttached();
          await button(page, /^Step A\b.*/).click();
          await expect(untouched).not.toBeAttached();
          await page.getByRole("link", { name: "Lockstep" }).click();
          await expect(
            page.locator("[data-headline]").getByText("A holds the lock. B and C are queued."),
          ).toBeVisible();
          await openPicker();
        });
    },
  );

test("on a phone, the offer of an earlier run covers no button", async ({ page, context }) => {
  const tab = await context.newPage();
  await tab.goto("/");
  await button(tab, "Crash the leader").click();
  await expect(member(tab, "n1")).toHaveAccessibleName(/crashed/);
  await tab.close();
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto("/");
  await pickLock(page, "Redlock");
  await expect(picker(page)).toContainText("Redlock");
  await expect(button(page, "Continue it")).toBeVisible();
  await button(page, "Step through it").click();
  await expect(button(page, /^Restart and step/)).toBeVisible();
});

test("every dialog returns the focus to the button that opened it", async ({ page }) => {
  await page.goto("/");
  const dialog = page.getByRole("dialog");
  const open = async (name: string) => {
    await button(page, name).press("Enter");
    await expect(dialog).toBeVisible();
  };
  for (const name of ["Share", "Embed", "Partition…"]) {
    await open(name);
    await page.keyboard.press("Escape");
    await expect(button(page, name)).toBeFocused();
  }
  await open("Partition…");
  await dialog.getByRole("button", { name: "Partition", exact: true }).press("Enter");
  await expect(button(page, "Heal")).toBeVisible();
  await expect(button(page, "Partition…")).toBeFocused();
  const menu = page.locator("[data-menu=site] > summary");
  await menu.press("Enter");
  await button(page, /^Help.*/).press("Enter");
  await dialog.getByRole("button", { name: "Close" }).press("Enter");
  await expect(menu).toBeFocused();
});
