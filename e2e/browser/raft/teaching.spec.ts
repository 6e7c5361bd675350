/** A teacher's exercises on the Raft page. Each journey makes at most five clicks. */
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import { member } from "../cluster.ts";
import { button, expect, headline, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";

test.use({ frameClock: FAST });

const written = (page: Page, id: string) => page.locator(`[data-log=${id}] [data-entry]`, { hasText: "x=1" });

async function open(page: Page, query: string): Promise<string> {
  await page.goto(`/?sandbox=raft&${query}`);
  await expect(headline(page)).toContainText(/n\d leads term/);
  return /n\d/.exec(await headline(page).innerText())![0];
}

for (const members of [3, 5]) {
  // Unit tests stage both moments with two to nine members.
  const tier = members === 3 ? {} : { tag: "@long" };

  test(`${members} members split the vote, and the page stops there`, tier, async ({ page }) => {
    test.slow();
    const leader = await open(page, `members=${members}`);
    await button(page, "More controls").click();
    await expect(button(page, "Crash before the copy")).toHaveAccessibleDescription("Write a value first.");
    await button(page, "Split the vote").click();
    await expect(page.getByText(`Staged: The leader, ${leader}, crashes.`)).toBeVisible();
    await expect(button(page, "Play")).toBeVisible();
    await expect(headline(page)).toContainText(/A split vote|The vote was split/);
  });

  test(`${members} members lose a write with its leader`, tier, async ({ page }) => {
    test.slow();
    const leader = await open(page, `members=${members}`);
    await page.keyboard.press("w");
    const announced = page.locator("[data-announcements]");
    await expect(announced).toContainText("“x=1” is committed.");
    await button(page, "More controls").click();
    await button(page, "Crash before the copy").click();
    await expect(page.getByText(`Staged: ${leader} appends “x=1”`)).toBeVisible();
    // A retry would wait until the next announcement has replaced it.
    expect(await announced.textContent()).not.toContain("is committed");
    const noticeTop = (await page.getByText("Staged:").boundingBox())!.y;
    const pictureBottom = () => page.locator("[data-picture]").evaluate((one) => one.getBoundingClientRect().bottom);
    await expect.poll(pictureBottom).toBeLessThanOrEqual(noticeTop);
    await expect(button(page, "Play")).toBeVisible();
    await expect(page.locator("[data-entry]", { hasText: "x=1" })).toHaveCount(1);
    await expect(written(page, leader)).toHaveCount(1);
    await page.keyboard.press("r");
    await expect(member(page, leader)).not.toHaveAccessibleName(/crashed/);
    await expect(written(page, leader)).toHaveCount(0);
  });

  test(
    `a stale leader of ${members} members accepts a write, which is overwritten`,
    variantOf("3 members lose a write"),
    async ({ page }) => {
      test.slow();
      // The switch is the first click.
      const leader = await open(page, `members=${members}&rules=paper`);
      await button(page, "Partition…").click();
      await button(page, "Partition").click();
      await button(page, `Write to ${leader}`).click();
      await expect(written(page, leader)).toHaveCount(1);
      await button(page, "Heal").click();
      await expect(written(page, leader)).toHaveCount(0);
    },
  );
}

test("a member's menu has its timer, and the help lists the keys", async ({ page }) => {
  await open(page, "members=5");
  await member(page, "n2").click({ button: "right" });
  await expect(page.getByRole("menu")).toContainText(/times out in \d+ ms/);
  await page.keyboard.press("Escape");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog")).toContainText(/Wwrite the next value.*Rrestart or resume all members/);
});
