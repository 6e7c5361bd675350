import { expect, test } from "../harness.ts";

test("a reader's fault survives the tab, and a new tab offers to continue with it", async ({ page, context }) => {
  const lesson = "/?story=log-replication&autoplay=0";
  const crashed = { name: /^n\d: crashed/ };
  await page.goto(`${lesson}&scene=3`);
  await page.getByRole("button", { name: /^n2: / }).click();
  await expect(page.getByRole("button", crashed)).toBeVisible();
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.startsWith("lockstep-actions")));
  await page.close();

  const second = await context.newPage();
  await second.goto(`${lesson}&scene=3`);
  await second.getByRole("button", { name: /^n3: / }).click();
  await expect.poll(() => second.evaluate(() => JSON.stringify(localStorage))).toMatch(/process\W+n3/);
  await second.close();

  const next = await context.newPage();
  await next.goto(lesson);
  const offer = next.getByRole("button", { name: "Continue with them" });
  await expect(offer).toBeVisible();
  await expect(next.getByRole("button", crashed)).toHaveCount(0);
  await next.getByRole("button", { name: "Discard them" }).click();
  await offer.click();
  await expect(next.getByRole("button", crashed)).toHaveAccessibleName(/^n2/);
  await expect(offer).toHaveCount(0);
});
