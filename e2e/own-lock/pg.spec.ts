/** The editor runs and diagnoses advisory locks on `pg`. */
import { sample } from "../../engine/harness/own-locks/samples.ts";
import { expect, test } from "../harness.ts";
import { editor, openEditor, replaceText, SEARCH, verdicts } from "./editor.ts";

test("a sound advisory lock has only limits, and one taken with pool.query() has a mistake", async ({ page }) => {
  test.slow();
  await openEditor(page, "pg");
  await verdicts(page).getByText("No mistake found").click(SEARCH);
  await expect(page.getByText("keeps the lock until the server closes its connection")).toBeVisible();
  await replaceText(page, sample("pg-pool.ts"));
  await expect(editor(page)).toContainText(/sleep\(500\);The lock’s connection closes.*Fix: Keep one client/, SEARCH);
});
