/** A run survives reload, Back, Forward and switching sandboxes. */
import type { Page } from "@playwright/test";
import { leader, member, openPanel, pause, virtualTime } from "./cluster.ts";
import { expect, test } from "./harness.ts";
import { chooseInMenu, section } from "./header.ts";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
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
  test(`${name} keeps a command through a reload in the very frame that shows it`, async ({ page }) => {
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

test("without storage, switching sandboxes still keeps the run", async ({ page }) => {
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
});

test("a run with a password is not stored", async ({ page }) => {
  await page.goto("/?sandbox=etcd");
  await expect(leader(page)).toHaveCount(1);
  await (await openPanel(page, "Console")).getByRole("textbox", { name: "Command" }).fill("user add root:hunter2");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("User root created");
  await page.reload();
  await expect(alerts(page)).toContainText("used passwords, so it was not saved");
  expect(await page.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state]))).not.toContain(
    "hunter2",
  );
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
