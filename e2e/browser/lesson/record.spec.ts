/** The record card, the requests and the timers of the production lessons, on the page. */
import { expect, test } from "../harness.ts";
import { expectCleanLayout } from "../layout/check.ts";
import { nextButton } from "../lesson.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("the Lease names B while A, whom the reader has paused, still believes that it leads", async ({ page }) => {
  await page.goto("/?story=kubernetes-lease&scene=3");
  const record = page.getByRole("figure", { name: "Lease “leader”, in etcd" });
  await expect(record).toContainText("holderIdentityA");
  await expect(page.getByRole("group", { name: "client B" })).toContainText("no change for 1 of 15 s");
  await page.getByRole("button", { name: "Pause A", exact: true }).click();
  await expect(record.locator("[data-named]")).toHaveText("resourceVersion5 → 6");
  await expect(record).toContainText("holderIdentityA → B");
  await expect(page.getByRole("group", { name: "client A" })).toContainText("I am in charge.");
  await expect(page.getByRole("list", { name: "B’s latest requests" })).toContainText("PUT resourceVersion 5");
});

test("each server has its own copy of the hash, also on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto("/?story=redisson-replica&scene=6");
  const copies = page.getByRole("figure").getByRole("row");
  await expect(copies).toHaveText(["fieldholdsTTLtoken", "n1A’s thread130 s1", "n2is down"]);
  await nextButton(page).click();
  await expect(copies).toHaveText(["fieldholdsTTLtoken", "n1is down", "n2B’s thread130 s1"]);
  await expectCleanLayout(page, "after the failover");
});

test("the challenge two-pods has the Lease", async ({ page }) => {
  await page.goto("/?challenge=two-pods");
  await expect(page.getByRole("figure")).toContainText("Lease “leader”, in etcd: none");
  await page.getByRole("slider").press("End");
  await expect(page.getByRole("figure")).toContainText("leaseDurationSeconds15");
  await expect(page.getByRole("group", { name: "client B" })).toContainText(/no change for \d of 15 s/);
});
