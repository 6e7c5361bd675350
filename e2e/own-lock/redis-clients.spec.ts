/** node-redis and both versions of `redlock` in the editor. */
import { sample } from "../../engine/harness/own-locks/samples.ts";
import { shareLink } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { editor, openEditor, replaceText, SEARCH, verdicts } from "./editor.ts";

test("node-redis locks get their diagnoses, and a link keeps the version of redlock", async ({ page }) => {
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
});
