/** The Raft page's switch between CheckQuorum and the paper's rules. */
import type { Locator, Page } from "@playwright/test";
import { currentLeader, leader, member, openCluster } from "../cluster.ts";
import { expect, test } from "../harness.ts";

const rules = (page: Page, name: string): Locator => page.getByRole("button", { name: new RegExp(`^${name}`) });

async function timeOut(page: Page, id: string): Promise<void> {
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: "Time out now" }).click();
}

test("one click switches the rules, and Back, Forward and a reload keep each run", async ({ page }) => {
  const written = page.locator("[data-entry][data-committed]", { hasText: "x=1" });
  await openCluster(page, { sandbox: "raft" });
  await page.getByRole("button", { name: "Write x=1", exact: true }).click();
  await expect(written).toHaveCount(5);

  await rules(page, "With CheckQuorum").click();
  await expect(rules(page, "As in the paper")).toBeVisible();
  await expect(page).toHaveURL(/rules=paper/);
  await expect(leader(page)).toHaveCount(1);
  await expect(written).toHaveCount(0);
  await member(page, "n1").click();
  const restart = page.getByRole("button", { name: "Restart n1", exact: true });
  await expect(restart).toBeVisible();

  await page.goBack();
  await expect(rules(page, "With CheckQuorum")).toBeVisible();
  await expect(written).toHaveCount(5);
  await page.reload();
  await expect(written).toHaveCount(5);

  await page.goForward();
  await expect(rules(page, "As in the paper")).toBeVisible();
  await expect(restart).toBeVisible();
});

test("a request that CheckQuorum ignores offers the paper's rules, under which it wins", async ({ page }) => {
  const votes = page.getByRole("region", { name: "Votes" });
  await openCluster(page, { sandbox: "raft" });
  await timeOut(page, "n2");
  await expect(votes).toContainText("(CheckQuorum)");
  await votes.getByRole("button", { name: "Use the paper’s rules" }).click();
  await expect(rules(page, "As in the paper")).toBeVisible();
  await expect(page.locator("[data-entry][data-committed]")).toHaveCount(5);
  await timeOut(page, "n2");
  await expect.poll(() => currentLeader(page).catch(() => null)).toEqual({ id: "n2", term: 2 });
  await expect(votes).not.toContainText("CheckQuorum");
});
