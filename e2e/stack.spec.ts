/** The lock, the store and Raft on one screen. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { leader, pause, shareLink, virtualTime } from "./cluster.ts";
import { expect, openSandboxed, test } from "./harness.ts";
import { expectCleanLayout } from "./layout/check.ts";
import { expectSeen } from "./layout/seen.ts";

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

test("stepping lets C win although A started first", { tag: "@quick" }, async ({ page }) => {
  await page.goto("/?story=lock-queue&stack");
  await expect(layer(page, "keys")).toContainText(/A’s key.*holder.*B’s key.*C’s key/);
  await button(page, "Step through it").click();
  await button(page, "Step A").click();
  await expect(page.getByText("next: put my key")).toBeVisible();
  for (const name of "CCC") await button(page, `Step ${name}`).press("Enter");
  await expect(page.getByRole("heading", { name: "C holds the lock" })).toBeVisible();
  await expect(layer(page, "log")).toContainText(/grant\sA’s lease.*grant\sC’s lease.*put\sC’s key/s);
  await button(page, "Code").click();
  await expect(page.getByRole("region", { name: "Code" }).first()).toContainText("while True");
  expect(await scrolling(page)).toEqual([]);
  await button(page, "Step back").click();
  await expect(page.getByText("next: check who is first")).toBeVisible();
  await button(page, "Play").click();
  await expect(button(page, "Pause A")).toBeVisible();
  await expect(layer(page, "keys")).toContainText("B’s key");
});

test("a client is put on a side of a partition, and a notice names the missing quorum", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&debug");
  await button(page, "Step A").click();
  await expect(page.getByText("next: put my key")).toBeVisible();
  await button(page, "Partition…").click();
  await page.getByRole("combobox", { name: "B", exact: true }).selectOption("Side 1");
  await page.getByRole("combobox", { name: "n3" }).selectOption("New side");
  await expect(page.getByText("3 sides: n1 B | n2 | n3")).toBeVisible();
  await button(page, "Partition").click();
  await button(page, "Step A").click();
  await expect(page.getByText("next: unlock")).toBeVisible();
  await button(page, "Next stage").click();
  await expectSeen(page.getByText(/There is no next stage.*no quorum/), "the notice");
});

test("a crash resumes a run that has ended", async ({ page }) => {
  await page.goto("/?sandbox=locks&stack&speed=10");
  await expect(button(page, "Run again")).toBeVisible();
  await button(page, "Crash the leader").click();
  await expect(page.getByRole("button", { name: /^n[23]: leader/ })).toBeVisible();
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

test("a user's own lock has the layers, and ZooKeeper is not said to use Raft", { tag: "@long" }, async ({ page }) => {
  await page.goto("/?sandbox=locks&edit=etcd-fixed&stack");
  await expect(layer(page, "keys")).toContainText(/job held by/, { timeout: 45_000 });
  await button(page, "Step through it").click();
  await button(page, "Step B").click();
  await expect(layer(page, "lock")).toContainText(/next: .*await/);
  await button(page, "Code").click();
  await expect(page.getByRole("region", { name: "Code" }).first()).toContainText("etcd3");
  await page.goto("/?sandbox&story=three-clients-zookeeper&stack");
  await expect(layer(page, "log")).toContainText("ZooKeeper replicates with ZAB");
});

for (const [query, width, colorScheme, tag, wait] of [
  ["locks", 1366, "dark", []],
  ["etcd", 1366, "light", ["@long"]],
  ["locks&lang=zh", 360, "light", []],
  ["etcd&lang=zh", 360, "dark", ["@long"]],
  // Nine members' workers run well below normal speed on two cores.
  ["etcd&members=9", 1024, "dark", ["@long"], { timeout: 45_000 }],
] as const)
  test(`${query} is clean and accessible at ${width} px`, { tag: [...tag] }, async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ colorScheme });
    await page.goto(`/?sandbox=${query}&stack&speed=1`);
    await expect(layer(page, "log")).toContainText(/C’s key|C 的键|backup/, wait);
    await page.keyboard.press("Space");
    await expectCleanLayout(page, "the whole stack");
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    expect(width === 1366 ? await scrolling(page) : []).toEqual([]);
  });
