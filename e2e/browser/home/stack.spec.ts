/** The lock, the store and Raft on one screen. */
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { leader, member, pause, shareLink, virtualTime } from "../cluster.ts";
import { button, expect, openSandboxed, test } from "../harness.ts";
import { expectCleanLayout } from "../layout/check.ts";
import { expectSeen } from "../layout/seen.ts";
import { card, expectEntries, expectKeys, scrolling } from "../picture.ts";
import { variantOf } from "../tiers.ts";

test.use({ viewport: { width: 1366, height: 700 } });

const layer = (page: Page, id: string) => page.locator(`[data-panel=${id}]`);
const speed = (page: Page) => page.getByRole("combobox", { name: "Speed" });
const boxes = (page: Page) =>
  page
    .locator("[data-card], [data-member], [data-bay]")
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

test("the lock survives the leader's crash, and nothing scrolls or moves", { tag: "@quick" }, async ({ page }) => {
  await page.goto("/?sandbox=locks&stack&autoplay=0");
  await expect(speed(page)).toHaveValue("auto");
  await expect(page.locator("[data-member]")).toHaveCount(3);
  const before = await boxes(page);
  await speed(page).selectOption("1");
  await button(page, "Play").click();
  await expectKeys(page, /A’s key: holder.*B’s key.*C’s key/);
  await leader(page).click();
  await expect(
    page.locator("[data-headline]").getByText(/is elected for term \d\. A still holds the lock/),
  ).toBeVisible();
  await expect(page.locator("[data-headline]").getByText("restarts the leases’ timers")).toBeVisible();
  await expectEntries(page, /put A’s key.*grant C’s lease.*no-op/);
  expect(await boxes(page)).toEqual(before);
  expect(await scrolling(page)).toEqual([]);
});

test("stepping lets C win although A started first", async ({ page }) => {
  // At Auto speed, each step would travel for seconds.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?story=lock-queue&stack&autoplay=1");
  await expectKeys(page, /A’s key: holder.*B’s key.*C’s key/);
  await button(page, "Step through it").click();
  await button(page, "Step A").click();
  await expect(page.getByRole("heading", { name: "A has a lease, but no key yet." })).toBeVisible();
  await expect(button(page, "Step A")).toContainText("put my key");
  for (const name of "CCC") await button(page, `Step ${name}`).press("Enter");
  await expect(page.getByRole("heading", { name: "C has the lock." })).toBeVisible();
  await expectEntries(page, /grant A’s lease.*grant C’s lease.*put C’s key/);
  await expect(page.getByRole("region", { name: "Code" }).first()).toContainText("while True");
  expect(await scrolling(page)).toEqual([]);
  await button(page, "Step back").click();
  await expect(button(page, "Step C")).toContainText("check who is first");
  await expect(page.locator("[data-step-number]")).toHaveCount(0);
  await button(page, "Play").click();
  await expect(button(page, "Step A")).toBeHidden();
  await expectKeys(page, /B’s key/);
});

test("a client is put on a side of a partition, and a notice names the missing quorum", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&debug");
  await button(page, "Step A").click();
  await expect(button(page, "Step A")).toContainText("put my key");
  await button(page, "Partition…").click();
  await page.getByRole("combobox", { name: "B", exact: true }).selectOption("Side 1");
  await page.getByRole("combobox", { name: "n3" }).selectOption("New side");
  await expect(page.getByText("3 sides: n1, B | n2 | n3")).toBeVisible();
  await button(page, "Partition").click();
  await button(page, "Step A").click();
  await expect(button(page, "Step A")).toContainText("unlock");
  await page.locator("[data-log=n1] [data-entry]").last().click();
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
  await expectKeys(page, /A’s key/);
  await pause(page);
  await button(page, "Follow A").press("Enter");
  await expect(page.locator("[data-key][data-marked]")).toHaveAccessibleName(/^A’s key/);
  await expectEntries(page, /^[^;]*A’s lease[^;]*; [^;]*A’s key[^;]*$/, "[data-log=n1] [data-ring=marked]");
  await button(page, "Follow A").press("Enter");
  const stage = page.getByRole("list", { name: /^Entry \d/ }).locator("[aria-current=step] > span:last-of-type");
  await expect(async () => {
    await page.keyboard.press("ArrowRight");
    await expect(page.locator("[data-entry]:not([data-committed])")).toHaveCount(1, { timeout: 300 });
  }).toPass({ intervals: [0] });
  for (const key of ["End", "Enter"]) await page.getByRole("application").press(key);
  await expect(stage).toHaveText("proposed");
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
  await expect(stage).toHaveText(/applied/);
  const frame = await openSandboxed(page, `?size=talk&start=still${new URL(link).hash}`, 1200);
  await expect(frame.locator("[data-entry]").first()).toBeVisible();
});

test(
  "a user's own lock has the layers, and ZooKeeper is not said to use Raft",
  variantOf("the lock survives the leader"),
  async ({ page }) => {
    await page.goto("/?sandbox=locks&edit=etcd-fixed&stack");
    await expectKeys(page, /job: held by/, 45_000);
    await button(page, "Step through it").click();
    await button(page, "Step B").click();
    await expect(card(page, "B")).toContainText(/await/);
    await expect(page.getByRole("region", { name: "Code" }).first()).toContainText("etcd3");
    await page.goto("/?sandbox&story=three-clients-zookeeper&stack");
    await expect(layer(page, "log")).toContainText("Raft stands in for ZooKeeper’s ZAB");
  },
);

for (const [query, width, colorScheme, tag] of [
  ["locks", 1366, "dark", ["@long"]],
  ["etcd", 1366, "light", ["@long"]],
  ["locks&lang=zh", 360, "light", []],
  ["etcd&lang=zh", 360, "dark", ["@long"]],
  ["etcd&members=9", 1024, "dark", ["@long"]],
] as const)
  test(`${query} is clean and accessible at ${width} px`, { tag: [...tag] }, async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await page.emulateMedia({ colorScheme });
    await page.goto(`/?sandbox=${query}&stack&speed=1`);
    await expect(page.locator("[data-key=C]").or(layer(page, "log").getByText("backup")).first()).toBeVisible();
    await page.keyboard.press("Space");
    await expectCleanLayout(page, "the whole stack");
    expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
    expect(width === 1366 ? await scrolling(page) : []).toEqual([]);
  });

test("a click cuts a link, a click on its break reconnects it, and the keyboard does both", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&speed=1");
  await expect(page.locator("[data-heartbeat]")).toHaveCount(2);
  const wire = (await page.locator("[data-link='c3 n3'] path").first().boundingBox())!;
  await page.mouse.click(wire.x + wire.width / 2 + 8, wire.y + wire.height / 2);
  await button(page, "Reconnect C and n3").click();
  await expect(button(page, "Partition…")).toBeVisible();
  await button(page, "Cut n1 and n2").press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(button(page, "Reconnect n1 and n3")).toBeFocused();
  await expect(page.locator("[data-heartbeat]")).toHaveCount(1);
  await button(page, "Heal").click();
  await expect(page.locator("[data-cut]")).toHaveCount(0);
});

test("a member's panel isolates it and shows its store, and a click resumes a paused member", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&speed=1");
  const choose = async (id: string, item: string) => {
    await page.getByRole("button", { name: `Actions for ${id}` }).click();
    await page.getByRole("menuitem", { name: item, exact: true }).click();
  };
  await choose("n2", "Pause");
  await expect(member(page, "n2")).toHaveAccessibleName(/paused/);
  await member(page, "n2").click();
  await expect(member(page, "n2")).toHaveAccessibleName("n2: follower, term 1");
  await member(page, "n2").press("m");
  await expect(page.getByRole("menu")).toContainText(/n2 follows n1 in term 1.*last entry \d+.*Serves B/);
  await page.keyboard.press("Escape");
  await choose("n1", "Isolate");
  await expect(member(page, "n1")).toHaveAccessibleName(/no quorum/);
  await expect(layer(page, "keys")).toContainText(/n[23]’s store/);
  await choose("n1", "View its store");
  await expect(layer(page, "keys")).toContainText("n1’s store");
  await button(page, "Heal").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/^n1: follower, term 2/);
});

test.describe(() => {
  test.use({ viewport: { width: 390, height: 800 }, hasTouch: true });

  test("on a phone, a tap mends a link but does not cut one, and the panel is a sheet", async ({ page }) => {
    await page.goto("/?story=lock-queue&stack&speed=1");
    await button(page, "Cut n1 and n3").tap();
    await page.getByRole("button", { name: "Actions for n1" }).tap();
    await expect.poll(() => page.getByRole("menu").boundingBox()).toMatchObject({ x: 0, width: 390 });
    await expect(page.locator("[data-cut]")).toHaveCount(0);
    await page.getByRole("menuitem", { name: "Isolate" }).tap();
    await button(page, "Reconnect n1 and n3").tap();
    await expect(page.locator("[data-cut]")).toHaveCount(1);
    await button(page, "Heal").tap();
    await expect(page.locator("[data-cut]")).toHaveCount(0);
  });
});

test("a link's menu cuts one direction, and a timed cut ends by itself", async ({ page }) => {
  await page.goto("/?story=lock-queue&stack&speed=1");
  await button(page, "Cut n1 and n2").click({ button: "right" });
  await page.getByRole("menuitem", { name: "n1 can’t hear n2" }).click();
  await button(page, "Reconnect n2 to n1").press("m");
  await page.getByRole("menuitemradio", { name: "for 5 s", exact: true }).click();
  await page.getByRole("menuitem", { name: "Cut both ways" }).click();
  await expect(button(page, "Reconnect n1 and n2")).toBeFocused();
  await expect(button(page, "Reconnect n2 to n1")).toBeVisible();
});
