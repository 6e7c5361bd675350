/** What the picture shows of things that are missing, how it explains itself, and how it uses a window. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import { button, expect, test } from "../harness.ts";
import { atEachSize } from "../layout/check.ts";
import { expectSeen } from "../layout/seen.ts";
import { linkAfter, linkTo } from "../../fixtures/states.ts";

test.use({ frameClock: FAST });

const sizes = (...all: [number, number][]) => all.map(([width, height]) => ({ width, height }));

async function openPaused(page: Page, link: Promise<string>): Promise<void> {
  await page.goto(`/#${await link}`);
  await expect(page.locator("[data-band]").first()).toBeAttached();
  await expect(page.locator("main progress")).toHaveCount(0);
}

test("a crash breaks a wire and moves no button, and the next leader can be crashed too", async ({ page }) => {
  await openPaused(page, linkTo("rest"));
  const places = () =>
    button(page, /^(Crash the leader|Pause the holder|Partition…|Step through it|Play)$/).evaluateAll((all) =>
      all.map((one) => one.getBoundingClientRect().x),
    );
  const before = await places();
  expect(before).toHaveLength(5);
  await button(page, "Crash the leader").click();
  await expect(page.locator("[data-link='c1 n1']")).toHaveAttribute("data-look", "broken");
  await expect(button(page, "Restart n1")).toBeVisible();
  expect(await places()).toEqual(before);
  await button(page, "Play").click();
  await button(page, "Crash the leader").click();
  await expect(page.locator("[data-member][data-look=down]")).toHaveCount(2);
  await button(page, "Restart n1").press("Enter");
  await button(page, /^Restart n[23]$/).press("Enter");
  await expect(button(page, "Crash the leader")).toBeFocused();
});

test("a deleted key, every member and the steps' words are in sight, and one click explains the marks", async ({
  page,
}) => {
  await openPaused(page, linkTo("expiry"));
  await expect(page.locator("[data-deleted=A]")).toContainText("deleted");
  await atEachSize(page, sizes([1024, 768], [820, 1180]), async () => {
    await expect(page.locator("[data-chain] li > [data-text]")).toHaveCount(5);
  });
  await atEachSize(page, sizes([844, 390], [720, 400]), async () => {
    await expectSeen(page.locator("[data-member], [data-key], [data-deleted], [data-fault]"), "a short window");
  });
  await button(page, "How to read this").click();
  await expect(page.getByRole("dialog")).toContainText(/shared counter.*ring.*dashed.*commit bar.*band.*index.*token/);
  await expect(page.getByRole("dialog")).not.toContainText("api-3");
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("the counter's card leaves the members in reach, and a fault closes it even if the user opened it", async ({
  page,
}) => {
  await openPaused(page, linkTo("txn-lost"));
  const counter = page.locator("[data-incident]");
  await expect(counter).toContainText("after this write");
  await atEachSize(page, sizes([360, 720], [640, 600], [1024, 650]), async () => {
    await expectSeen(page.locator("[data-guide]"), "the offers");
  });
  await counter.getByRole("button", { name: "Close" }).click();
  await button(page, "1 lost").click();
  await expect(counter).toBeVisible();
  await page.locator("[data-member=n3]").click();
  await expect(counter).toBeHidden();
});

test("on the etcd page, a phone shows a put's key, a watch has a wire, and the services are explained", async ({
  page,
}) => {
  await openPaused(page, linkAfter("run etcd; at 6; type put greeting hello; at 6.3"));
  await atEachSize(page, sizes([1440, 800], [844, 390], [360, 720]), async () => {
    await expectSeen(page.locator("[data-key=greeting], [data-entry]"), "the new key");
  });
  await button(page, "+ Terminal").click();
  await page.locator("[data-terminal=t2] input").press("Enter");
  await expect(page.locator("[data-link^='t2 ']")).toHaveAttribute("data-look", "wire");
  await expect(page.getByText(/^on n\d$/).filter({ visible: true })).toHaveCount(1);
  await button(page, "How to read this").click();
  await expect(page.getByRole("dialog")).toContainText("api-3 never renews its lease");
});
