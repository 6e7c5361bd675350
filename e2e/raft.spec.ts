/** The Raft view: the vote tally, the log grid, and the faults that its controls inject. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { member, openCluster, openPanel, pause } from "./cluster.ts";
import { expect, test } from "./harness.ts";

const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function choose(page: Page, id: string, entry: string): Promise<void> {
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: entry }).click();
}

test("one click writes, and the page explains why a vote was denied", async ({ page }) => {
  await openCluster(page);
  await member(page, "n1").click();
  await expect(page.getByText("Goes to n5, the leader")).toBeVisible();
  await press(page, "Write x=1");
  await expect(page.locator("[data-is=committed]", { hasText: "x=1" })).toHaveCount(4);
  await expect(page.locator("[data-row=n2] [data-field]")).toHaveText(["2", "3"]);
  await expect(page.getByRole("button", { name: "Write x=2" })).toBeVisible();

  await expect(page.locator("[data-row=n1]").getByRole("button", { name: "Restart n1" })).toBeVisible();

  await pause(page);
  await choose(page, "n2", "Time out now");
  await choose(page, "n3", "Time out now");
  await page.getByLabel("Speed").selectOption("0.01");
  await press(page, "Play");
  const votes = page.getByRole("region", { name: "Votes" });
  await expect(votes).toContainText("n3 voted no: already voted for n3 in this term");
  await pause(page);
  await votes.getByRole("button", { name: "n3" }).click();
  await expect(votes).toContainText("Votes for n3, term 2");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("Time out now elects a follower, and a second partition adds a third side", async ({ page }) => {
  await openCluster(page);
  // With CheckQuorum, the voters would ignore a request that comes while the leader is alive.
  await openPanel(page, "Cluster");
  const checkQuorum = page.getByRole("checkbox", { name: "CheckQuorum" });
  await checkQuorum.click();
  await expect(checkQuorum).not.toBeChecked();
  await choose(page, "n2", "Time out now");
  await expect(page.getByRole("heading", { name: "n2 leads term 2." })).toBeVisible();
  await expect(page.getByRole("region", { name: "Votes" })).toContainText("5 of 5 · elected");
  await expect(member(page, "n3")).toContainText("voted n2");

  await pause(page);
  await press(page, "Partition…");
  await press(page, "Partition");
  const sides = page.getByRole("group", { name: /^n\d/ });
  await expect(sides).toHaveCount(2);
  await press(page, "Partition…");
  await page.getByRole("dialog").getByLabel("n5").selectOption({ label: "New side" });
  await press(page, "Partition");
  await expect(sides).toHaveText(["1 of 5: no quorum", "2 of 5: no quorum", "2 of 5: no quorum"]);
});

test("a write to the new leader does not wait for one to the old leader", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  await choose(page, "n5", "Isolate");
  await press(page, "Write x=1");
  await openPanel(page, "Write");
  await page.getByLabel("Speed").selectOption("0.1");
  await press(page, "Play");
  await expect(page.getByText(/Goes to n[1-4], the leader/)).toBeVisible();
  await press(page, "Write x=2");
  const outcomeOf = (value: string) => page.getByRole("rowheader", { name: value }).locator("[data-outcome]");
  await expect(outcomeOf("x=2")).toHaveAttribute("data-outcome", "done");
  await expect(outcomeOf("x=1")).toHaveAttribute("data-outcome", "pending");
});
