/** The network goes while the page is open. Its errors on the console are the browser's own, so this page is not watched. */
import { leader, openCluster, openPanel } from "../cluster.ts";
import { expect, test } from "../harness.ts";

test("a panel that fails to load shows an error and can be retried, and the run continues", async ({ context }) => {
  const page = await context.newPage();
  await openCluster(page);
  await openPanel(page, "Scenes");
  await expect(page.getByRole("list", { name: "This run" })).toBeVisible();
  await expect(page.getByRole("slider")).toBeVisible();
  await expect(page.getByRole("button", { name: "Write x=1" })).toBeVisible();
  await context.setOffline(true);
  const panel = await openPanel(page, "Cases");
  const again = panel.getByRole("button", { name: "Load it again" });
  await expect(again).toBeVisible();
  await expect(leader(page)).toHaveCount(1);
  await context.setOffline(false);
  await again.click();
  await expect(page.getByRole("region", { name: "Stories" })).toBeVisible();
});
