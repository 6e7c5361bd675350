/** A slow disk, a slow link, and whom a write through the leader goes to. */
import { leader, member, openCluster, openPanel, pause, progressOf, currentLeader, write } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("a leader with a slow disk loses leadership on the next write, and catches up once the disk is fast again", async ({
  page,
}) => {
  await openCluster(page);
  const { id } = await currentLeader(page);
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: "Slow down its disk" }).click();
  await expect(page.getByText("slow disk: 4 s")).toBeVisible();
  await write(page, "x");
  await expect(member(page, id)).toHaveAccessibleName(/follower.*waits for an fsync of 4\ss/);
  await expect(page.locator("[data-fault-tag]")).toContainText("fsync");
  await expect(leader(page)).toHaveCount(1);
  await openPanel(page, "Network");
  await page.getByLabel("Fsync latency").selectOption({ label: "normal" });
  await expect(page.locator("[data-fault-tag]")).toBeHidden();
  await expect(page.getByText("slow disk: 4 s")).toBeHidden();
  await expect.poll(async () => (await progressOf(page, "x"))[id]).toBe("applied");
});

test("a slow link is labelled on the stage", async ({ page }) => {
  await openCluster(page);
  await openPanel(page, "Network");
  await page.getByLabel("Link latency").selectOption({ label: "100 ms" });
  await expect(page.getByText(/^n\d ↔ n\d: 100\sms$/)).toBeVisible();
  await page.getByLabel("Link latency").selectOption({ label: "normal" });
  await expect(page.getByText(/^n\d ↔ n\d: 100\sms$/)).toBeHidden();
});

test("a write through the leader goes to the displayed leader, even when it is isolated", async ({ page }) => {
  await openCluster(page);
  await pause(page);
  const { id } = await currentLeader(page);
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: "Isolate" }).click();
  await write(page, "x");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(async () => (await progressOf(page, "x"))[id]).toBe("uncommitted");
});

test("with two leaders the form says which one it targets", async ({ page }) => {
  await openCluster(page);
  const { id } = await currentLeader(page);
  await member(page, id).click({ button: "right" });
  await page.getByRole("menuitem", { name: "Pause" }).click();
  await openPanel(page, "Write");
  await expect(page.getByLabel("Send to")).toContainText(new RegExp(`(?!${id})n\\d, the newest leader`));
});
