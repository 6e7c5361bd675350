/** The lock, the store and Raft on one screen. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { leader, pause, shareLink, virtualTime } from "./cluster.ts";
import { expect, openSandboxed, test } from "./harness.ts";
import { expectCleanLayout } from "./layout/check.ts";

test.use({ viewport: { width: 1366, height: 700 } });

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const layer = (page: Page, id: string) => page.locator(`[data-panel=${id}]`);
const speed = (page: Page) => page.getByRole("combobox", { name: "Speed" });
const boxes = (page: Page) =>
  page.locator("main section[data-panel]").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
const scrolling = (page: Page) =>
  page
    .locator("main, main *")
    .evaluateAll((all) =>
      all
        .filter((one) => getComputedStyle(one).overflowY === "auto" && one.scrollHeight > one.clientHeight + 1)
        .map((one) => `${one.className} ${one.scrollHeight - one.clientHeight}`),
    );

test("the lock survives the leader's crash, and nothing scrolls or moves", { tag: "@quick" }, async ({ page }) => {
  await page.goto("/?sandbox=locks&stack&autoplay=0");
  await expect(speed(page)).toHaveValue("auto");
  await expect(layer(page, "log")).toBeVisible();
  const before = await boxes(page);
  await speed(page).selectOption("1");
  await button(page, "Play").click();
  await expect(layer(page, "keys")).toContainText(/A’s key.*holder.*B’s key.*C’s key/);
  await leader(page).click();
  await expect(page.getByText(/is elected for term \d\. A still holds the lock/)).toBeVisible();
  await expect(page.getByText("restarts the leases’ timers")).toBeVisible();
  await expect(layer(page, "log")).toContainText(/grant\sA’s lease.*put\sA’s key.*no-op/s);
  expect(await boxes(page)).toEqual(before);
  expect(await scrolling(page)).toEqual([]);
});

test("an entry is followed by keyboard through its stages, and the view travels", async ({ page }) => {
  await page.goto("/?sandbox=locks&stack");
  await expect(layer(page, "keys")).toContainText("A’s key");
  await pause(page);
  await button(page, "Follow A").press("Enter");
  await expect(layer(page, "keys").locator("[data-marked]")).toContainText("A’s key");
  await expect(page.locator("tr[data-role=leader] [data-marked]")).toHaveText([/A’s lease/, /A’s key/]);
  await button(page, "Follow A").press("Enter");
  const stage = layer(page, "log").locator("[aria-current=step]");
  await expect(async () => {
    await page.keyboard.press("ArrowRight");
    await expect(stage).toHaveText("proposed", { timeout: 300 });
  }).toPass({ intervals: [0] });
  for (const next of [/stored on 1 of 3/, /applied/]) {
    await button(page, "Next stage").press("Enter");
    await expect(stage).toHaveText(next);
  }

  const at = await virtualTime(page);
  const link = await shareLink(page);
  await page.keyboard.press("Escape");
  await button(page, "Whole stack").click();
  await page.reload();
  await expect(button(page, "Whole stack")).toHaveAttribute("aria-pressed", "false");
  await expect.poll(() => virtualTime(page)).toBe(at);
  await page.goto(link);
  await expect(layer(page, "log")).toBeVisible();
  const frame = await openSandboxed(page, `?size=talk&start=still${new URL(link).hash}`, 1200);
  await expect(frame.getByRole("region", { name: "Raft log" })).toBeVisible();
});

test("a user's own lock has the layers, and ZooKeeper is not said to use Raft", async ({ page }) => {
  await page.goto("/?sandbox=locks&edit=etcd-fixed&stack");
  await expect(layer(page, "keys")).toContainText(/A’s key.*holder/, { timeout: 45_000 });
  await page.goto("/?sandbox&story=three-clients-zookeeper&stack");
  await expect(layer(page, "log")).toContainText("ZooKeeper replicates with ZAB");
});

for (const [query, width, colorScheme, tag] of [
  ["locks", 1366, "dark", []],
  ["etcd", 1366, "light", []],
  ["locks&lang=zh", 360, "light", []],
  ["etcd&lang=zh", 360, "dark", ["@long"]],
  ["etcd&members=9", 1024, "dark", ["@long"]],
] as const)
  test(`${query} is clean and accessible at ${width} px`, { tag: [...tag] }, async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ colorScheme });
    await page.goto(`/?sandbox=${query}&stack&speed=1`);
    await expect(layer(page, "keys")).toContainText(/C’s key|C 的键|backup/);
    await page.keyboard.press("Space");
    await expectCleanLayout(page, "the whole stack");
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    expect(width === 1366 ? await scrolling(page) : []).toEqual([]);
  });
