/** Each sandbox paints a recorded moment before its engine has arrived, and keeps what the user does meanwhile. */
import type { Page } from "@playwright/test";
import { member } from "../cluster.ts";
import { expect, test } from "../harness.ts";
import { variantOf } from "../tiers.ts";

/** @returns a function that lets the engines arrive, and gives the names of those that were requested */
async function openWithoutEngine(page: Page, query: string) {
  const engines: string[] = [];
  const { promise: late, resolve: arrive } = Promise.withResolvers<void>();
  await page.route(/worker-program/, async (route) => {
    engines.push(/program-(etcd|site)-/.exec(route.request().url())?.[1] ?? "register");
    await late;
    await route.continue();
  });
  await page.goto(`/?sandbox=${query}`, { waitUntil: "commit" });
  await expect(page.locator("#root:not(:has(.still))").getByText("Starting…")).toBeVisible();
  return { arrive, engines };
}

test(
  "Raft keeps an early click, and continues that run after a reload",
  variantOf("Locks keeps an early click"),
  async ({ page }) => {
    const { arrive, engines } = await openWithoutEngine(page, "raft");
    await member(page, "n2").click();
    arrive();
    await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
    expect(engines).toEqual(["register"]);
    // The page can save a command only after its worker has sent the recording, which comes before the election.
    await expect(member(page, "n1")).toHaveAccessibleName(/term [1-9]/);
    await page.reload();
    await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
  },
);

for (const [query, tag] of [
  ["etcd&stack", []],
  ["etcd", ["@long"]],
] as const)
  test(`${query} keeps an early command, and a line that is half typed`, { tag: [...tag] }, async ({ page }) => {
    const { arrive, engines } = await openWithoutEngine(page, query);
    const line = page.locator("#console-line");
    await line.fill("put early bird");
    await line.press("Enter");
    await expect(line).toHaveValue("");
    await line.pressSequentially("get ear");
    arrive();
    await expect(page.getByRole("log").first()).toContainText("OK");
    await page.keyboard.type("ly\n");
    await expect(page.getByRole("log").first()).toContainText(/OK.*get early.*bird/s);
    expect(engines).toEqual(["etcd"]);
  });

test("Locks keeps an early click", async ({ page }) => {
  const { arrive, engines } = await openWithoutEngine(page, "locks");
  await expect(page.getByRole("group", { name: "Client A" })).toContainText("I have the lock.");
  await page.getByRole("button", { name: "Pause A", exact: true }).click();
  arrive();
  await expect(page.getByRole("button", { name: "Resume A", exact: true })).toBeVisible();
  expect(engines).toEqual(["etcd"]);
});

/** What the first motion needs: the engine, the code that starts it, and the tokens with their imports. */
const WITH_ENGINE =
  /\/(?:_virtual_worker-program|connect-program|comlink|overlay|tokens?|messages|guide-button|guided-offer)-/;

for (const query of [
  "",
  "lang=zh",
  "theme=dark",
  "sandbox=raft&lang=zh",
  "sandbox=etcd&stack",
  "sandbox=etcd",
  "sandbox=locks&lang=zh",
])
  test(`nothing is requested beside the engine of ?${query}`, async ({ page }) => {
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url()));
    await page.route(/worker-program/, () => undefined);
    await page.goto(`/?${query}`, { waitUntil: "commit" });
    await expect(page.locator("#root:not(:has(.still))").getByText(/starting…|正在启动…/)).toBeVisible();
    // Requests are reported in order, so this one follows all that the first render has made.
    await page.evaluate(() => document.head.append(Object.assign(new Image(), { src: "icon.svg?last" })));
    await expect.poll(() => requested.at(-1)).toMatch(/\?last$/);
    const scripts = requested.filter((url) => /\/assets\/.*\.js$/.test(url));
    const engine = scripts.findIndex((url) => url.includes("worker-program"));
    expect(engine).toBeGreaterThan(0);
    expect(scripts.slice(engine).filter((url) => !WITH_ENGINE.test(url))).toEqual([]);
    expect(scripts.filter((url) => /\/(?:en|zh|listings|all-cases|picker)-/.test(url))).toEqual([]);
  });

test("Locks shows its listing and its menu after the start, and its drawing stays in place on a phone", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 740 });
  const { arrive } = await openWithoutEngine(page, "locks");
  const queue = page.getByText("Lock queue", { exact: true });
  const before = await queue.boundingBox();
  arrive();
  await expect(page.getByRole("button", { name: /^Lock etcd · Fair lock/ })).toBeVisible();
  await expect(page.locator("[data-panel=code]")).toContainText("lease = grant(ttl)");
  expect(await queue.boundingBox()).toEqual(before);
});

test("a run without a recorded moment says only that it is loading", async ({ page }) => {
  await page.route(/worker-program/, () => undefined);
  await page.goto("/?sandbox=etcd&seed=3", { waitUntil: "commit" });
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeDisabled();
  await expect(page.getByRole("main").getByRole("status").first()).toHaveText("Loading…");
  await expect(page.getByRole("main")).not.toContainText(/follower|leader/);
});
