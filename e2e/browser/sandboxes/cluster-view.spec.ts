/** The etcd and lock pages keep their cluster in view, and embeds show the same views as the sandboxes. */
import type { Page, Worker } from "@playwright/test";
import { currentLeader, leader, member } from "../cluster.ts";
import { expect, openSandboxed, test } from "../harness.ts";

const SUBJECTS = [
  ["etcd", "Key-value store", "Raft"],
  ["locks", "Lock queue", "Raft"],
] as const;

/** Members run in the coordinator until their workers have started, so a worker may exist and still be idle. */
async function membersRunInWorkers(page: Page): Promise<void> {
  const firstStep = (worker: Worker) =>
    worker.evaluate(
      () => new Promise((resolve) => addEventListener("message", ({ data }) => data.type === "step" && resolve(null))),
    );
  await Promise.any(page.workers().map(firstStep));
}

for (const [sandbox, subject, raft] of SUBJECTS) {
  test(`${sandbox}: the whole stack has the log, and a crash terminates the member's worker`, {
    tag: sandbox === "etcd" ? [] : ["@long"],
  }, async ({ page, browser }) => {
    await page.goto(`?sandbox=${sandbox}`);
    await page.getByRole("button", { name: "Whole stack" }).click();
    await expect(page.getByRole("region", { name: raft, exact: true }).locator(":visible").first()).toBeVisible();
    const cdp = await browser.newBrowserCDPSession();
    const processes = async () =>
      (await cdp.send("Target.getTargets")).targetInfos.filter(({ title }) => title === "process").length;
    await expect.poll(processes).toBeGreaterThanOrEqual(3);
    await expect(leader(page)).toHaveCount(1);
    await membersRunInWorkers(page);
    const before = await processes();
    await member(page, (await currentLeader(page)).id).click();
    await expect.poll(processes).toBe(before - 1);
    await page.getByRole("button", { name: "Whole stack" }).click();
    await expect(page.getByRole("region", { name: subject, exact: true })).toBeVisible();
  });

  test(`${sandbox}: an embed shows the sandbox's subject and its cluster`, {
    tag: sandbox === "etcd" ? [] : "@long",
  }, async ({ page }) => {
    const frame = await openSandboxed(page, `?sandbox=${sandbox}&autoplay=1`, 760);
    await expect(frame.getByRole("region", { name: subject, exact: true })).toBeVisible();
    await frame.getByRole("button", { name: "More controls" }).click();
    await frame.getByRole("button", { name: "Whole stack" }).click();
    await expect(frame.getByRole("region", { name: raft, exact: true }).locator(":visible").first()).toBeVisible();
    await frame.getByRole("button", { name: "Whole stack" }).click();
    await expect(frame.getByRole("region", { name: subject, exact: true })).toBeVisible();
  });
}
