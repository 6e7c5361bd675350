/** The stories of Raft and of etcd's store, on their stage. */
import { AxeBuilder } from "@axe-core/playwright";
import { COURSE } from "../engine/story/catalog.ts";
import { expect, test } from "./harness.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("a split has two sides; the reader joins them, and the minority's entry goes", async ({ page }) => {
  await page.goto("/?story=minority");
  await expect(page.getByText("2 of 5: too few")).toBeVisible();
  const copies = page.getByRole("table").getByText("b", { exact: true });
  await expect(copies).toHaveCount(2);
  await page
    .getByRole("button", { name: /Join the two sides/ })
    .first()
    .click();
  await page.getByRole("button", { name: "Show me" }).click();
  await page
    .getByRole("button", { name: /No promise was broken/ })
    .first()
    .click();
  await expect(copies).toHaveCount(0);
  await expect(page.getByRole("link", { name: /two majorities/ })).toHaveAttribute("href", /story=two-majorities/);
});

test("the console waits until the put is in a store", async ({ page }) => {
  await page.goto("/?story=one-put");
  const shell = page.getByRole("group", { name: "Console" });
  await expect(shell).toHaveText("$ etcdctl put shop/open yes");
  await page.getByRole("slider").press("End");
  await expect(shell).toContainText("OK");
  await expect(page.getByRole("cell", { name: "yes" })).toHaveCount(9);
});

const SAMPLE = ["minority", "watch"];

for (const { id } of COURSE)
  test(`${id}: axe finds nothing, and nothing is wider than the window`, {
    tag: SAMPLE.includes(id) ? [] : ["@long"],
  }, async ({ page }) => {
    for (const [width, looks] of [
      [1280, "theme=light"],
      [320, "theme=dark&lang=zh-CN"],
    ] as const) {
      await page.setViewportSize({ width, height: 800 });
      await page.goto(`/?story=${id}&${looks}`);
      await expect(page.locator("[aria-current=step]")).toBeVisible();
      const { violations } = await new AxeBuilder({ page }).analyze();
      expect(violations.flatMap(({ id: rule, nodes }) => nodes.map(({ html }) => `${rule}: ${html}`))).toEqual([]);
      expect(await page.locator("#root > *").evaluate((root) => root.scrollWidth)).toBeLessThanOrEqual(width);
    }
  });
