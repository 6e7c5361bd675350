/** Several etcdctl terminals, on the site and in a tutorial's page. */
import { readFileSync } from "node:fs";
import type { FrameLocator, Page } from "@playwright/test";
import { shareLink } from "./cluster.ts";
import { expect, test } from "./embed/host.ts";

test.use({ viewport: { width: 1366, height: 768 } });

const button = (root: Page | FrameLocator, name: string) => root.getByRole("button", { name, exact: true });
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
    await button(page, "New terminal").click();
    await expect(button(page, "t3")).toHaveAttribute("aria-pressed", "true");
    await page.keyboard.type("lock m\n");
    await expect(page.getByRole("group", { name: "the lock m" })).toContainText(/t1’s key holder.*t2’s key.*t3’s key/);
    await button(page, "t1").click();
    await page.keyboard.press("Control+c");
    await expect(page.getByRole("heading", { name: "t2 holds the lock m." })).toBeVisible();
    await button(page, "Pause").click();
    await button(page, "t2").click();
    await button(page, "Faults of t2").click();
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
    expect(readFileSync(await image.path(), "utf8")).toMatch(/t2\| m\/.*t3\| m\//s);
  });

test("a tutorial's Run buttons drive the cluster beside it, and the reader can type", async ({ page, hosts }) => {
  await page.goto(`${hosts.site}examples/tutorial/index.html`);
  const frame = page.frameLocator("iframe");
  await expect(button(page, "Run")).toHaveCount(4);
  for (const run of await button(page, "Run").all()) await run.click();
  await expect(frame.getByRole("group", { name: "the lock printer" })).toContainText(/t2’s key holder.*t3’s key/);
  await button(frame, "New terminal").click();
  await expect(button(frame, "t4")).toHaveAttribute("aria-pressed", "true");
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
