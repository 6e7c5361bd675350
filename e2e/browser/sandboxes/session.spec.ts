/** A run survives reload, Back, Forward and switching sandboxes. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { jsonIn, leader, member, openPanel, pause, shareLink, virtualTime } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";
import { chooseInMenu, section } from "../header.ts";
import { variantOf } from "../tiers.ts";

const alerts = (page: Page) => page.getByRole("alert").filter({ hasText: /\S/ });

async function crashN1(page: Page): Promise<void> {
  await expect(leader(page)).toHaveCount(1);
  await member(page, "n1").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
}

test("a run survives reload, other sandboxes, Back and Forward, until Reset", async ({ page }) => {
  await page.goto("/?sandbox=raft&seed=3&speed=1");
  await crashN1(page);
  await pause(page);
  await chooseInMenu(page, "Space-time");
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.goBack();
  await expect(page.getByRole("dialog")).toHaveCount(0);
  const at = await virtualTime(page);
  const expectKept = async (): Promise<void> => {
    await expect(member(page, "n5")).toBeVisible();
    await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
    await expect.poll(() => virtualTime(page)).toBe(at);
    await expect(alerts(page)).toHaveCount(0);
  };
  await page.reload();
  await expectKept();

  await section(page, "Locks").click();
  await button(page, "Whole stack").click();
  await expect(page.locator("[data-panel=log] [data-member=n1]")).toBeVisible();
  await page.goBack();
  await expect(page.locator("[data-panel=log] [data-member=n1]")).toBeHidden();
  await expect(page.locator("[data-panel=lock]")).toBeVisible();
  await page.goBack();
  await expectKept();
  await page.goForward();
  await expect(page.locator("[data-panel=lock]")).toBeVisible();
  await section(page, "Raft").click();
  await expectKept();

  await chooseInMenu(page, "Reset");
  await expect(member(page, "n1")).toHaveAccessibleName(/follower/);
});

for (const [name, url] of [
  ["the Raft sandbox", "/?sandbox=raft"],
  ["the home page", "/"],
  ["a story", "/story/crash-the-leader/?scene=2"],
] as const)
  test(`${name} keeps a command through a reload in the very frame that shows it`, {
    tag: name !== "the Raft sandbox" ? [] : "@long",
  }, async ({ page }) => {
    // The engine's answers arrive late, as on a busy machine.
    await page.addInitScript(() => {
      globalThis.Worker = class extends Worker {
        override postMessage(message: unknown) {
          setTimeout(() => super.postMessage(message), 150);
        }
      };
    });
    await page.goto(url);
    const crashed = await leader(page).getAttribute("data-member");
    await page.evaluate(() => {
      const observer = new MutationObserver(() => {
        if (document.querySelector("[data-look=down]") === null) return;
        observer.disconnect();
        location.reload();
      });
      observer.observe(document.body, { subtree: true, attributes: true, childList: true });
    });
    await Promise.all([page.waitForEvent("load"), leader(page).click()]);
    await expect(member(page, crashed!)).toHaveAccessibleName(/crashed/);
  });

test("a damaged saved run gives a notice and a fresh start", async ({ page }) => {
  await page.addInitScript(() =>
    sessionStorage.setItem("lockstep-run-raft", '{"key":"k","file":"{\\"lockstep\\":1,"}'),
  );
  await page.goto("/?sandbox=raft");
  await expect(alerts(page)).toHaveText("The saved run is damaged, so a new run has started.");
  await expect(leader(page)).toHaveCount(1);
});

test(
  "without storage, switching sandboxes still keeps the run",
  variantOf("a run survives reload"),
  async ({ page }) => {
    await page.addInitScript(() =>
      Object.defineProperty(window, "sessionStorage", {
        get() {
          throw new Error("denied");
        },
      }),
    );
    await page.goto("/?sandbox=raft");
    await crashN1(page);
    await section(page, "etcd").click();
    await expect(page.locator("#console-line")).toBeVisible();
    await section(page, "Raft").click();
    await expect(member(page, "n5")).toBeVisible();
    await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  },
);

async function enter(page: Page, line: string, answer: string | RegExp): Promise<void> {
  await (await openPanel(page, "Console")).getByRole("textbox", { name: "Command" }).fill(line);
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText(answer);
}

const storedText = (page: Page) => page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state]));

test("a run with a password is stored masked, and its terminal has the mask to log in with", async ({ page }) => {
  await page.goto("/?sandbox=etcd&services=0&speed=10");
  await expect(leader(page)).toHaveCount(1);
  await enter(page, "put user alice", "OK");
  await page.reload();
  await expect(page.getByRole("log")).toContainText("put user alice");
  await expect(alerts(page)).toHaveCount(0);

  await enter(page, "user add root", "Password of root");
  await enter(page, "hunter2", "again");
  await enter(page, "hunter2", "User root created");
  await enter(page, "auth enable", "Authentication Enabled");
  await expect.poll(() => storedText(page)).toContain("auth enable");
  await page.reload();
  await expect(alerts(page)).toHaveText(/saved with its passwords masked/);
  await expect(page.getByRole("log")).toContainText(/Password of root:\s*masked-1/);
  expect(await storedText(page)).not.toContain("hunter2");
  await enter(page, "get user --user root:masked-1 --print-value-only", /only\s*alice/);
});

test("a rewound run keeps its timeline, and a line that is not entered makes the page ask", async ({ page }) => {
  await page.goto("/?sandbox=etcd&services=0&speed=10");
  await expect(leader(page)).toHaveCount(1);
  await enter(page, "put user alice", "OK");
  await pause(page);
  const timeline = page.getByRole("slider").first();
  await timeline.press("Home");
  await expect(page.getByRole("log")).not.toContainText("alice");
  await page.reload();
  await timeline.press("End");
  await expect(page.getByRole("log")).toContainText("put user alice");

  const asks = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  expect(await asks()).toBe(false);
  await page.locator("#console-line").fill("put half");
  await expect.poll(asks).toBe(true);
  await enter(page, "put half typed", "put half typed");
  await expect.poll(asks).toBe(false);
});

test("the runs of two closed tabs are offered in a new one, which opens as usual", async ({ page, context }) => {
  for (const id of ["n1", "n2"]) {
    const tab = await context.newPage();
    await tab.goto("/?sandbox=raft");
    await member(tab, id).click();
    await expect(member(tab, id)).toHaveAccessibleName(/crashed/);
    await tab.close();
  }
  // The page's own run starts only after the click, and must not be saved in the place of the continued one.
  const { promise: clicked, resolve } = Promise.withResolvers<void>();
  await page.route(/worker-program/, async (route) => {
    await clicked;
    await route.continue();
  });
  await page.goto("/?sandbox=raft", { waitUntil: "commit" });
  await expect(member(page, "n2")).not.toHaveAccessibleName(/crashed/);
  await button(page, "Continue it").click();
  resolve();
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
  await chooseInMenu(page, "Earlier runs");
  const earlier = page.getByRole("button", { name: /^Continue: Raft/ });
  await expect(earlier).toHaveAccessibleName(/1 action/);
  await earlier.click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await page.goBack();
  await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
  await expect(alerts(page)).toHaveCount(0);
});

test("Share holds its moment, so that a link and a later file agree", async ({ page }) => {
  await page.goto("/");
  await button(page, "Crash the leader").click();
  await button(page, "Share").click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  const link = JSON.parse(jsonIn(await dialog.getByRole("textbox", { name: "Link", exact: true }).inputValue()));
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, "Save").click()]);
  expect(JSON.parse(readFileSync(await file.path(), "utf8"))).toMatchObject(link);
  await page.keyboard.press("Escape");
  await expect(button(page, "Play")).toBeVisible();
  expect(JSON.parse(jsonIn(await shareLink(page)))).toEqual(link);
});

test("a story keeps its scene on reload, and Back returns to it after Take over", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const scene = page.locator("[aria-current=step]");
  await page.goto("/story/crash-the-leader/");
  await page
    .getByRole("button", { name: /^Scene 2:/ })
    .first()
    .click();
  await expect(page).toHaveURL(/scene=2/);
  const text = await scene.innerText();
  await page.reload();
  await expect(scene).toHaveText(text, { useInnerText: true });
  await chooseInMenu(page, "Take over");
  await expect(page.locator("[data-sandbox]")).toBeVisible();
  await crashN1(page);
  await page.goBack();
  await expect(scene).toHaveText(text, { useInnerText: true });
});
