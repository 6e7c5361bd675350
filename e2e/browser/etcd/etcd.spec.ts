/** The etcd sandbox as a new user meets it: leases that expire, and keys of any content. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { leader, pause } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";

const keys = (page: Page) => page.getByRole("table", { name: "Keys", exact: true });
const keyRow = (page: Page, key: string) =>
  keys(page)
    .getByRole("row")
    .filter({ has: page.getByRole("button", { name: key, exact: true }) });

async function type(page: Page, line: string): Promise<void> {
  await page.locator("#console-line").fill(line);
  await page.keyboard.press("Enter");
}

test("a lease expires without a click, and the watcher receives the deletion", async ({ page }) => {
  await page.goto("/?sandbox=etcd&speed=10");
  await expect(page.getByRole("heading", { name: "api-3’s lease expired." })).toBeVisible();
  await pause(page);
  for (const key of ["/jobs/backup", "/services/api-3"])
    await expect(keyRow(page, key)).toContainText("deleted at revision 8");
  await expect(keyRow(page, "/services/api-1")).toContainText(/10\.0\.0\.11:8080.*api-1.*s left/);
  await expect(page.getByRole("img", { name: "DELETE /services/api-3 (revision 8)", exact: true })).toBeVisible();
  expect((await new AxeBuilder({ page }).include("main").analyze()).violations).toEqual([]);
  await keys(page)
    .getByRole("button", { name: /^api-1 / })
    .click();
  await page.getByRole("menuitem", { name: "Show details" }).click();
  await expect(page.locator("[data-panel=leases]")).toContainText(/granted to api-1 · renewed/);
});

test("HTML-like, binary and long keys stay inert text, fit the page, and can be found", async ({ page }) => {
  await page.setViewportSize({ width: 1_366, height: 700 });
  await page.goto("/?sandbox=etcd&speed=10");
  await expect(leader(page)).toHaveCount(1);
  const html = "<img src=x onerror=alert(1)>";
  await type(page, `put '${html}' '<b>${html}</b>'; put ${"k".repeat(5_000)} ${"v".repeat(5_000)}`);
  await expect(keyRow(page, html)).toContainText(`<b>${html}</b>`);
  await expect(keys(page).getByRole("button", { name: /^k+…\(5000 B/ })).toBeVisible();
  for (const line of ["txn", "", String.raw`put "\x1b\x00" "\x01\x7f"`, "", ""]) await type(page, line);
  await expect(keyRow(page, String.raw`\x1b\x00`)).toContainText(String.raw`\x01\x7f`);
  await expect(page.locator("main :is(img, code b)")).toHaveCount(0);
  const overflow = await page
    .getByRole("main")
    .evaluate((main) => [main.scrollWidth - main.clientWidth, main.scrollHeight - main.clientHeight]);
  expect(overflow).toEqual([0, 0]);

  // The store has more keys than fit at a glance by now.
  await page.getByRole("searchbox", { name: "Find a key" }).fill("<img");
  await expect(keys(page).getByRole("rowheader")).toHaveText([html]);
  await keys(page).getByRole("button", { name: html }).click();
  await expect(page.getByRole("table", { name: `Changes of ${html}` })).toContainText(`PUT<b>${html}</b>`);
});

test(
  "the keys that go with a lease are scrolled into view",
  variantOf("a lease expires without a click"),
  async ({ page }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto("/?sandbox=etcd");
    await type(page, "put /a 1; put /b 2; put /c 3");
    await expect(page.getByRole("heading", { name: "api-3’s lease expired." })).toBeVisible();
    await expect(keyRow(page, "/services/api-3")).toBeInViewport({ ratio: 0.9 });
  },
);
