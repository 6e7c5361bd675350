/** The lessons that show etcd's own names and numbers: a key's revisions, a transaction and the keys of a queue. */
import { expect, test } from "../harness.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("the stage shows a key's three numbers, a comparison's actual value and the queue's keys", async ({ page }) => {
  await page.goto("/story/revisions/?scene=5");
  const store = page.locator("[data-panel=keys]");
  await expect(store).toContainText(/create_revision 2 2 2 6 mod_revision 2 3 4 6 version 1 2 3 1/);

  await page.goto("/story/transaction-lock/?scene=3");
  await expect(store).toContainText(
    /If create_revision\("lock"\) = 0.*is 2.*Then put "lock".*for A.*Else get "lock".*for B/,
  );
  await page.goto("/story/transaction-lock/?scene=7");
  await expect(store).toContainText(/Then.*ran for B.*Else/);

  await page.goto("/story/fair-lock/?scene=1");
  await expect(page.locator("[data-card]")).toContainText(["lock/‹A›", "lock/‹B›", "lock/‹C›"]);
  await page.goto("/story/fair-lock/?scene=4");
  await expect(store.locator("[data-key]")).toContainText([/revision 2/, /revision 3/, /revision 4/]);
});
