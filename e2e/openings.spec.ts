/** Each sandbox paints a recorded moment before its engine has arrived, and keeps what the user does meanwhile. */
import type { Page } from "@playwright/test";
import { member } from "./cluster.ts";
import { expect, test } from "./harness.ts";

/** @returns a function that lets the engines arrive, and gives the names of those that were requested */
async function openWithoutEngine(page: Page, query: string) {
  const engines: string[] = [];
  let arrive = (): void => undefined;
  const late = new Promise<void>((resolve) => (arrive = resolve));
  await page.route(/worker-program/, async (route) => {
    engines.push(/program-(etcd|site)-/.exec(route.request().url())?.[1] ?? "register");
    await late;
    await route.continue();
  });
  await page.goto(`/?sandbox=${query}`, { waitUntil: "commit" });
  await expect(page.getByText("Starting…")).toBeVisible();
  return { arrive, engines };
}

test("Raft keeps an early click, and continues that run after a reload", async ({ page }) => {
  const { arrive, engines } = await openWithoutEngine(page, "raft");
  await member(page, "n2").click();
  arrive();
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
  expect(engines).toEqual(["register"]);
  // The page can save a command only after its worker has sent the recording, which comes before the election.
  await expect(member(page, "n1")).toHaveAccessibleName(/term [1-9]/);
  await page.reload();
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
});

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

test("a run without a recorded moment says only that it is loading", async ({ page }) => {
  await page.route(/worker-program/, () => undefined);
  await page.goto("/?sandbox=etcd&seed=3", { waitUntil: "commit" });
  await expect(page.getByRole("button", { name: "Play", exact: true })).toBeDisabled();
  await expect(page.getByRole("main").getByRole("status").first()).toHaveText("Loading…");
  await expect(page.getByRole("main")).not.toContainText(/follower|leader/);
});
