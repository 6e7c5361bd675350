/** Several etcdctl terminals, on the site and in a tutorial's page. */
import { readFileSync } from "node:fs";
import type { FrameLocator, Page } from "@playwright/test";
import { FAST, FEW_FRAMES } from "../clock.ts";
import { shareLink } from "../cluster.ts";
import { expect, test } from "../embed/host.ts";
import { button } from "../harness.ts";
import { expectSeen } from "../layout/seen.ts";
import { variantOf } from "../tiers.ts";

test.use({ viewport: { width: 1366, height: 768 }, frameClock: FAST });

const screen = (root: Page | FrameLocator, name: string) => root.getByRole("log", { name, exact: true });

async function paste(page: Page, text: string): Promise<void> {
  await page.locator("#console-line").evaluate((input, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text", pasted);
    input.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}

for (const [view, tag] of [
  ["&stack", []],
  ["", ["@long"]],
] as [string, string[]][])
  test(`terminals contend for a lock, and a link and an image keep them: etcd${view}`, { tag }, async ({ page }) => {
    await page.goto(`/?sandbox=etcd&services=0&speed=10${view}`);
    await expect(page.locator("[data-look=leader]").first()).toBeVisible();
    await paste(page, "lock m\nlock m");
    await expect(page.getByRole("heading", { name: "t1 holds the lock m." })).toBeVisible();
    await expect(screen(page, "t2")).toContainText("Continued here, because t1 is busy.");
    const isPicture = view !== "";
    await button(page, isPicture ? "+ Terminal" : "New terminal").click();
    await expect(screen(page, "t3")).toBeAttached();
    await expect(page.locator("#console-line")).toBeFocused();
    await page.keyboard.type("lock m\n");
    await expect(page.locator("[data-panel=keys]")).toContainText(
      isPicture ? /the lock m.*t1: holder.*t2: 2nd.*t3: 3rd/ : /m holder.*t1 revision 2.*t2 revision 3.*t3 revision 4/,
    );
    await button(page.locator("[data-panel=console]"), "t1").click();
    await page.locator("#console-line").press("Control+c");
    await expect(page.getByRole("heading", { name: "t2 holds the lock m." })).toBeVisible();
    // A pause in the middle of t1's expiry would keep that in the headline.
    await expect(page.locator("[data-row=lease]")).toHaveCount(0);
    await button(page, "Pause").click();
    await button(page.locator("[data-panel=console]"), "t2").click();
    await button(page, isPicture ? "Menu of t2" : "Faults of t2").click();
    await page.getByRole("menuitem", { name: "Crash" }).click();
    await expect(page.getByRole("heading", { name: "t2’s key still blocks the lock m." })).toBeVisible();
    await button(page, "Play").click();
    await expect(page.getByRole("heading", { name: "t3 holds the lock m." })).toBeVisible();
    const link = await shareLink(page);
    await page.goto("about:blank");
    await page.goto(link);
    await expect(screen(page, "t3")).toContainText(/lock m.*m\//);
    await button(page, "Share").click();
    const [image] = await Promise.all([page.waitForEvent("download"), button(page, "SVG").first().click()]);
    expect(readFileSync(await image.path(), "utf8")).toMatch(/t3 holds the lock m.*data-member="n3".*>m\//s);
  });

test("a fifth command waits, and one click stops the oldest and runs it", async ({ page }) => {
  await page.goto("/?sandbox=etcd&stack&services=0&speed=1");
  const prompt = page.locator("#console-line");
  for (const key of "abcd") {
    await prompt.fill(`watch ${key}`);
    await prompt.press("Enter");
    await expect(page.getByRole("log").filter({ hasText: `watch ${key}` })).toBeVisible();
  }
  await prompt.fill("put d $(echo one two | cut -d' ' -f2)");
  await prompt.press("Enter");
  await expect(page.getByText("All 4 terminals are busy")).toBeVisible();
  await button(page, "Stop t1’s command, and run them").click();
  await expect(page.getByRole("log").filter({ hasText: /PUT\s*d\s*two/ })).toBeVisible();
});

test("a tutorial's Run buttons drive the cluster beside it, and the reader can type", async ({ page, hosts }) => {
  await page.goto(`${hosts.site}examples/tutorial/index.html`);
  const frame = page.frameLocator("iframe");
  await expect(button(page, "Run")).toHaveCount(4);
  for (const run of await button(page, "Run").all()) await run.click();
  await expect(frame.locator("[data-panel=keys]")).toContainText(/the lock printer.*t2: holder.*t3: 2nd/);
  await button(frame, "+ Terminal").click();
  await expect(frame.locator("[data-terminal=t4] input")).toBeFocused();
  await page.keyboard.type("put colour '<b>green</b>'\n");
  await expect(screen(frame, "t4")).toContainText("OK");
  await button(frame, "t1").click();
  await expect(screen(frame, "t1")).toContainText(/visitor here.*OK.*PUTcolourblue.*<b>green<\/b>/);
  const refusals = await page
    .locator("lockstep-story")
    .evaluate(async (cluster: HTMLElementTagNameMap["lockstep-story"]) => {
      const why = ({ rule, figures }: { rule: string; figures: { field?: string } }) => figures.field ?? rule;
      return [
        await cluster.run("get k", { terminal: 5 }).catch(why),
        await cluster.run("x".repeat(4_000_001)).catch(why),
        await cluster
          .open({ story: "lock-queue" })
          .then(() => cluster.run("get k"))
          .catch(why),
        await cluster
          .open({ story: "one-put" })
          .then(() => cluster.run("get k"))
          .catch(why),
      ];
    });
  expect(refusals).toEqual(["terminal", "text", "no-console", "no-console"]);
});

const SCRIPT = `COLOR=red
COLOR="dark blue"
etcdctl user add dana
for i in 1 2; do
  COUNT=$i
done
etcdctl put c $COUNT
etcdctl put c "$COLOR"
timeout 0.2 etcdctl watch c
echo "code $? for $(etcdctl get c --print-value-only)"`;
const SCRIPT_RESULT = /entered this one.*User dana created.*skipped whole.*\$COUNT comes from.*code 124 for dark blue/s;

test("a pasted script goes on after a password prompt, a loop and a timeout", async ({ page }) => {
  await page.goto("/?sandbox=etcd&stack&services=0&speed=10");
  await paste(page, SCRIPT);
  await expect(page.getByRole("log")).toContainText(SCRIPT_RESULT);
});

test("that script gives the same result through run", variantOf("a pasted script goes on"), async ({ page, hosts }) => {
  await page.goto(`${hosts.site}examples/tutorial/index.html`);
  await expect(page.frameLocator("iframe").getByRole("log")).toBeAttached();
  await page
    .locator("lockstep-story")
    .evaluate((cluster: HTMLElementTagNameMap["lockstep-story"], text) => cluster.run(text), SCRIPT);
  await expect(page.frameLocator("iframe").getByRole("log")).toContainText(SCRIPT_RESULT);
});

test("the menu of endpoints follows the typed variable, and a link keeps it", async ({ page }) => {
  await page.goto("/?sandbox=etcd&services=0&speed=10");
  await paste(page, "ETCDCTL_ENDPOINTS=n2:2379\nput k 1");
  const menu = page.getByRole("combobox", { name: "Endpoint" });
  await expect(menu).toHaveValue("n2:2379");
  await menu.selectOption("n3:2379");
  await expect(menu).toHaveValue("n3:2379");
  await page.goto(await shareLink(page));
  await page.reload();
  await expect(menu).toHaveValue("n3:2379");
});

test.describe(() => {
  // On the fast clock, a token can come and go between two looks.
  test.use({ frameClock: FEW_FRAMES });

  test("two clicks from the home page put a key and show its path, and a second terminal watches it", async ({
    page,
  }) => {
    await page.goto("/");
    await page.getByRole("link", { name: "etcd", exact: true }).click();
    await expect(page.getByRole("heading", { name: "Write a key, and watch it travel." })).toBeVisible();
    await expect(page.locator("[data-row=key]")).toHaveCount(6);
    await button(page, "Run").click();
    // An assertion may look only once a second, and a copy travels for less than that.
    await page.waitForFunction(() => document.querySelector("[data-token][data-kind=copy]") !== null);
    await expect(page.locator("[data-key=greeting][data-changed]")).toContainText("hello");
    await expect(page.locator("[data-step-number]")).toHaveText(["1", "2", "3", "4"]);
    await expect(button(page, "+ watch greeting")).toBeHidden();
    await button(page, "+ Terminal").click();
    await page.locator("[data-terminal=t2] input").press("Enter");
    await expect(page.locator("[data-key=greeting]")).toHaveAccessibleName(/watched by t2/);
    await page.locator("[data-terminal=t1] input").fill("put greeting again");
    await page.locator("[data-terminal=t1] input").press("Enter");
    await expect(page.getByRole("list", { name: "Steps" })).toContainText("t2’s watch fires");
    await expect(screen(page, "t2")).toContainText("PUTgreetingagain");
  });
});

test("without a leader, a put says whom it has asked, and the steps say why", async ({ page }) => {
  await page.goto("/?sandbox=etcd&stack");
  await expect(page.locator("[data-row=key]")).toHaveCount(6);
  await button(page, "Crash the leader").click();
  await button(page, "Run").click();
  await expect(page.locator("[data-terminal] input")).toHaveAttribute("placeholder", /^asks n\d$/);
  await expect(page.getByRole("list", { name: "Steps" })).toContainText("asks for votes");
});

test("a thousand keys scroll, and a long value can be read whole", async ({ page }) => {
  const long = "0123456789".repeat(30);
  const puts = Array.from({ length: 1_000 }, (_, i) => `put k${String(i).padStart(3, "0")} ${i === 0 ? long : i}`);
  await page.goto("/?sandbox=etcd&stack&services=0");
  await paste(page, puts.join("\n"));
  await expect(page.locator("[data-key=k999]")).toHaveAttribute("aria-setsize", "1000");
  await page.locator("[data-key=k999]").hover();
  await page.mouse.wheel(0, -30_000);
  await button(page, "Read k000 whole").click();
  await expect(page.getByRole("dialog")).toContainText(long);
  await page.keyboard.press("Escape");
  await button(page, "Find a key").click();
  await page.keyboard.type("k42");
  await expect(page.locator("[data-row=key]").first()).toHaveAttribute("aria-setsize", "10");
});

test("an embed that takes commands shows the prompt, the output, the key and the log at once", async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 700 });
  await page.goto("/player.html#start=now&sandbox=etcd&terminal=1&services=0&speed=10");
  await paste(page, ["a", "b", "c", "d", "e", "z"].map((key) => `put ${key} 1`).join("\n"));
  await expect(page.locator("[data-key=z]")).toBeAttached();
  await expect(button(page, "Stop")).toHaveCount(0);
  await expectSeen(page.locator("#console-line, [data-latest], [data-key=z], [data-member]"), "700 px");
  await page.setViewportSize({ width: 688, height: 600 });
  await expectSeen(page.locator("#console-line, [data-key=z], [data-member]"), "600 px");
  await page.setViewportSize({ width: 560, height: 520 });
  await expect(page.locator("[data-scrolls]")).toBeVisible();
  await expectSeen(page.locator("#console-line"), "520 px");
});
