/** An opened etcd member, in a story and in the sandbox. */
import type { Locator, Page } from "@playwright/test";
import { member, openPanel } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

const inside = (page: Page, id: string): Locator => page.getByRole("group", { name: `Inside ${id}` });
const part = (page: Page, id: string, name: string): Locator => inside(page, id).getByRole("group", { name });

test("a crash in the story empties Raft's memory and spares the WAL; a phone opens one member", async ({ page }) => {
  await page.goto("/?story=one-put&scene=6&autoplay=0");
  await expect(part(page, "n2", "MVCC store")).toContainText("create 2, mod 2, version 1");
  await member(page, "n2").click();
  await expect(part(page, "n2", "Raft")).toContainText("lost in the crash");
  await expect(part(page, "n2", "WAL")).toContainText("2 ✓ durable");
  await page.setViewportSize({ width: 360, height: 740 });
  await expect(page.getByRole("group", { name: /^Inside/ })).toHaveCount(1);
});

test("a member in the sandbox gets its store back when it restarts", async ({ page }) => {
  await page.goto("/?sandbox=etcd&autoplay=1");
  await openPanel(page, "Members");
  await expect(part(page, "n1", "MVCC store")).toContainText("version");
  await inside(page, "n1").getByRole("button", { name: "Crash" }).click();
  await expect(part(page, "n1", "Raft")).toContainText("lost in the crash");
  await inside(page, "n1").getByRole("button", { name: "Restart" }).click();
  await expect(part(page, "n1", "MVCC store")).toContainText("version");
});
