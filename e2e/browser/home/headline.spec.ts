/** The headline, the steps and the picture tell the same event, in both languages and in an exported image. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { leader } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";
import { linkAfter, STATES } from "../../fixtures/states.ts";
import { card } from "../picture.ts";

test.use({ viewport: { width: 1440, height: 800 }, contextOptions: { reducedMotion: "reduce" } });

const title = (page: Page) => page.locator("main [data-headline] h2");
const detail = (page: Page) => page.locator("main [data-headline] h2 + p");
const steps = (page: Page) => page.locator("[data-chain] li");

const WATCHED = "run etcd services=off; at 4; type watch greeting; at 5; type put greeting hello; at 6";

for (const [lang, tag] of [
  ["en", []],
  ["zh", ["@long"]],
] as [string, string[]][]) {
  const words = (en: string | RegExp, zh: string | RegExp) => (lang === "en" ? en : zh);
  const open = async (page: Page, script: string) => page.goto(`/?lang=${lang}#${await linkAfter(script)}`);

  test(`a command that changes nothing has its own headline, and tells no watcher: ${lang}`, { tag }, async ({
    page,
  }) => {
    await open(page, `${WATCHED}; type put a b --lease=1234; at 6.5`);
    await expect(title(page)).toHaveText(words("t2’s “put a=b” had no effect.", "t2 的“put a=b”没有生效。"));
    await expect(detail(page)).toHaveText("etcdserver: requested lease not found");
    await expect(detail(page)).not.toHaveClass("sr-only");
    await expect(page.locator("[data-outcome=cross]")).toHaveCount(3);
    await open(page, `${WATCHED}; type lease grant 2; at 9`);
    await expect(detail(page)).toHaveText(words("It had no keys.", "它没有绑定任何键。"));
  });

  test(`a transaction has one name, and an outcome where it is applied: ${lang}`, { tag }, async ({ page }) => {
    await open(page, STATES.txn);
    const name = words("try to put B", "尝试写入 B");
    await expect(page.locator("[data-entry='5']")).toHaveText([name, name, name]);
    await expect(page.locator("[data-entry='5'] [data-outcome=cross]")).toHaveCount(1);
  });

  test(`every believer, an old key and the newest store are named: ${lang}`, { tag }, async ({ page }) => {
    await open(page, STATES["three-believers"]);
    await expect(title(page)).toHaveText(
      words("The cluster has no leader. A, B and C all think they hold the lock.", /^集群没有领导者。A、B 和 C 都认为/),
    );
    await open(page, STATES.orphan);
    await expect(card(page, "B")).toContainText(words("A’s old key", "A 的旧键"));
    await expect(page.locator("[data-key]")).toHaveCount(4);
    await open(page, "run; at 0.5; pause n1; at 13.5; pause n2; at 16");
    await expect(title(page)).toContainText(words("B still holds the lock", "B 仍然持有锁"));
    await expect(page.locator("[data-key]").first()).toHaveAttribute("data-key", "B");
  });

  test(`a stuck request shows its reason in place of the steps to come: ${lang}`, { tag }, async ({ page }) => {
    await open(page, STATES.stuck);
    await expect(detail(page)).toHaveText(
      words("A’s unlock went to n1, which has no quorum.", /^A 的解锁请求发给了 n1/),
    );
    await expect(detail(page)).not.toHaveClass("sr-only");
    await expect(steps(page)).toHaveCount(1);
    await page.getByRole("button", { name: words("Why?", "为什么？"), exact: true }).click();
    await expect(page.getByRole("dialog")).toContainText("n1");
  });
}

test("an image has the headline of the last step, and a crash then takes the headline", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&debug");
  await button(page, "Step A").click();
  await expect(title(page)).toHaveText(/^A has a lease, but no key yet\./);
  const shown = await title(page).innerText();
  await button(page, "Share").click();
  const [image] = await Promise.all([page.waitForEvent("download"), button(page, "SVG").first().click()]);
  const exported = readFileSync(await image.path(), "utf8");
  expect(exported).toContain(shown);
  expect(exported).toContain("A gets a lease");
  await page.keyboard.press("Escape");
  await leader(page).click();
  await expect(title(page)).toHaveText(/^The cluster has no leader/);
  await expect(steps(page).first()).toContainText("n1 crashes");
});

test("a crash closes the counter's card, and takes the headline", async ({ page }) => {
  await page.goto(`/#${await linkAfter(STATES["txn-refused"])}`);
  await expect(title(page)).toHaveText("Fencing refused A’s write.");
  await expect(page.getByText("This write changed nothing.")).toBeVisible();
  await button(page, "Crash the leader").click();
  await expect(title(page)).toHaveText(/^The cluster has no leader/);
  await expect(page.getByText("This write changed nothing.")).toBeHidden();
});
