/** Faults that are not crashes, as the etcd page draws them. */
import { linkAfter, linkTo } from "../../fixtures/states.ts";
import { member } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("a bad link has its tag and its words for a screen reader, and the legend explains it", async ({ page }) => {
  await page.goto(`/#${await linkTo("bad-links")}`);
  await expect(page.locator("[data-fault-tag]")).toHaveText([/n1 can’t hear n2/, /From n2 to n3: 300\sms/, /30% lost/]);
  await expect(page.getByText("2 of 3 voters answer, 2 needed").last()).toBeVisible();
  await page.getByRole("button", { name: "How to read this" }).click();
  await expect(page.getByRole("dialog")).toContainText("An arrowhead means that messages get through.");
});

test("a member that was added has a lane, but nothing to crash or restart", async ({ page }) => {
  await page.goto(`/#${await linkTo("replacing")}`);
  await expect(member(page, "n3")).toHaveAccessibleName("n3: removed");
  await expect(member(page, "n4")).toHaveAccessibleName("n4: not started");
  await expect(member(page, "n4")).toBeDisabled();
  await expect(page.getByRole("button", { name: /^Restart n/ })).toHaveCount(0);
});

test("the panels give way to a fault, but only once the pointer has left the picture", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`/#${await linkAfter("run etcd services=off; at 6")}`);
  const topOfLanes = async () => (await member(page, "n1").boundingBox())!.y;
  await member(page, "n3").hover();
  const before = await topOfLanes();
  await member(page, "n3").click();
  await expect(member(page, "n3")).toHaveAccessibleName(/crashed/);
  expect(await topOfLanes()).toBe(before);
  await page.mouse.move(0, 0);
  await expect.poll(topOfLanes).toBeLessThan(before - 40);
});
