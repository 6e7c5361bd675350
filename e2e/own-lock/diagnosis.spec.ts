/** The editor and the card show the diagnosis of `lockstep check`. */
import { AxeBuilder } from "@axe-core/playwright";
import { shape } from "../../engine/harness/own-locks/samples.ts";
import { expect, test } from "../harness.ts";
import { editor, openEditor, press, replaceText, SEARCH, verdicts } from "./editor.ts";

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
