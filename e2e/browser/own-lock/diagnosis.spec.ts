/** The editor and the card show the diagnosis of `lockstep check`, for each client library. */
import { AxeBuilder } from "@axe-core/playwright";
import { sample, shape } from "../../fixtures/own-locks/samples.ts";
import { shareLink } from "../cluster.ts";
import { expect, press, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";
import { editor, openEditor, replaceText, SEARCH, verdicts } from "./editor.ts";

test("a sound lock has only limits, and a mistake has its line and remedy in both languages", async ({ page }) => {
  test.slow();
  await openEditor(page, "redis-buggy", shape("try-once.js"));
  await verdicts(page).getByText("No mistake found, 3 limits").click(SEARCH);
  await expect(page.getByText("can forget the lock")).toBeVisible();
  await replaceText(page, shape("blind-delete-try-once.js"));
  await expect(editor(page)).toContainText(/redis.del\("job"\);The release can delete.*Fix: Give each holder/, SEARCH);
  await verdicts(page).getByText("1 mistake").click();
  await press(page, "Report card");
  const mistake = page.locator("[data-mistake]");
  await expect(mistake).toContainText(/deletes-other.*line 13.*Watch it/, SEARCH);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await page.getByText("中文").click();
  await expect(mistake).toContainText(/删掉别人的锁.*第 13 行/);
});

test(
  "node-redis locks get their diagnoses, and a link keeps the version of redlock",
  variantOf("a sound lock has only limits"),
  async ({ page }) => {
    test.slow();
    await openEditor(page, "node-redis");
    await expect(verdicts(page)).toContainText("No mistake found, 3 limits", SEARCH);
    await replaceText(page, sample("node-redis.ts"));
    await expect(editor(page)).toContainText(/redis.del\("job"\);The release can delete/, SEARCH);

    const version = page.getByLabel("Version of redlock");
    await expect(version).toBeHidden();
    const unmarked = sample("redlock4.ts").replace("// lockstep: redlock 4", "");
    await replaceText(page, unmarked.replace("Redis()", 'Redis({ password: "example" })'));
    await expect(version).toHaveValue("5");
    await version.selectOption("4");
    await expect(page.getByText(/redlock 4\.2\.0 ·.* simulated transport/)).toBeVisible(SEARCH);

    const link = await shareLink(page);
    await page.goto("about:blank");
    await page.goto(link);
    await expect(version).toHaveValue("4", SEARCH);
    await expect(editor(page)).toContainText('password: "masked-1"');
  },
);

test(
  "a sound advisory lock has only limits, and one taken with pool.query() has a mistake",
  variantOf("a sound lock has only limits"),
  async ({ page }) => {
    test.slow();
    await openEditor(page, "pg");
    await verdicts(page).getByText("No mistake found").click(SEARCH);
    await expect(page.getByText("keeps the lock until the server closes its connection")).toBeVisible();
    await replaceText(page, sample("pg-pool.ts"));
    await expect(editor(page)).toContainText(/sleep\(500\);The lock’s connection closes.*Fix: Keep one client/, SEARCH);
  },
);
