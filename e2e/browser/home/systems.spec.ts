/** The other systems in the home page's picture. */
import type { Page } from "@playwright/test";
import { readFileSync } from "node:fs";
import { addSuggested } from "../annotate/editor.ts";
import { member } from "../cluster.ts";
import { button, expect, headline, test } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { pickLock } from "../lock-picker.ts";
import { card, expectKeys } from "../picture.ts";
import { variantOf } from "../tiers.ts";

test.use({ viewport: { width: 1366, height: 700 } });

async function crashBeforeCopy(page: Page): Promise<void> {
  await expect(headline(page)).toContainText("A holds the lock");
  await button(page, "More controls").click();
  await button(page, "Crash before the copy").click();
}

test(
  "eight clicks show two holders on Redis, and one under the same fault on etcd",
  variantOf("Redis has its own offer"),
  async ({ page }) => {
    test.slow();
    await page.goto("/");
    await pickLock(page, "SET NX PX");
    await expect(page.getByText("That short wait is our choice")).toBeVisible();
    await crashBeforeCopy(page);
    await expect(headline(page)).toContainText("A holds the lock, but only n1 knows");
    await expect(headline(page)).toContainText(/both think.*said OK to A before n2 had the key/);
    await expect(button(page, "Play")).toBeVisible();
    await expect(page.locator("[data-card]").filter({ hasText: "I have the lock" })).toHaveCount(2);
    await expect(button(page, "Restart n1")).toBeVisible();

    await pickLock(page, "Fair lock");
    await crashBeforeCopy(page);
    await expect(headline(page)).toContainText("nobody is told OK. The answer waits until a majority has a copy.");
    await expect(headline(page)).toContainText(/n1 crashed\..*no client relies on it/);
    await expect(headline(page)).toContainText("holds the lock");
    await expect(page.locator("[data-card]").filter({ hasText: "I have the lock" })).toHaveCount(1);

    await page.goBack();
    await expect(headline(page)).toContainText("both think they hold the lock");
    await page.goBack();
    await expect(page.getByText("A simulated etcd cluster")).toBeAttached();
    await page.goForward();
    await expect(headline(page)).toContainText("both think they hold the lock");
  },
);

test("Redis has its own offer, menus, following and steps", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.setViewportSize({ width: 1366, height: 800 });
  await page.goto(`/#${await linkAfter("run program=redis-timestamp-mended; at 2; crash n1; at 3")}`);
  await expect(headline(page)).toContainText("The copy had arrived in time");
  await expect(button(page, "Crash before the copy")).toBeVisible();
  await expect(button(page, "Restart n1")).toBeVisible();
  await expectKeys(page, /holder, until 8\.0 s, A’s clock 3\.0 s/);
  await page.locator("[data-log=n2] [data-entry]").first().click();
  await expect(headline(page)).toContainText(/SETNX A, on n1 and n2\. SETNX lock \d+/);
  await button(page, "Stop following").click();
  await member(page, "n2").click({ button: "right" });
  await expect(page.getByRole("menuitem")).toHaveText(["Crash", "Pause", "Isolate", /Slow down/, /Why/]);
  await page.keyboard.press("Escape");

  await button(page, "Step through it").click();
  await expect(card(page, "B")).toContainText("set the key if it is free");
  for (const [name, news] of [
    ["B", "B has the lock"],
    ["A", "A finds the key taken"],
    ["A", "A’s GET returns “until 8."],
  ] as const) {
    await button(page, `Step ${name}`).click();
    await expect(headline(page)).toContainText(news);
  }
  await button(page, "More controls").click();
  await button(page, "Crash before the copy").click();
  await expect(headline(page)).toContainText("said OK to B before n2 had the key");
  await expect(button(page, "Play")).toBeVisible();
});

test("Redis's picture loads again after a failure, and one server disables the crash", async ({ context }) => {
  // The browser logs the failed request, so this page is not watched.
  const page = await context.newPage();
  await page.route(/live-redis/, (route) => route.abort(), { times: 1 });
  await page.goto(`/#${await linkAfter("run program=redis-token-published servers=1; at 2")}`);
  await button(page, "Load it again").click();
  await expectKeys(page, /A’s key: holder/);
  await button(page, "More controls").click();
  await expect(button(page, "Crash before the copy")).toBeDisabled();
  await expect(button(page, "Crash before the copy")).toHaveAccessibleDescription(/one server/);
});

test("ZooKeeper's holder stops after the leader's crash, in an election without terms", async ({ page }) => {
  await page.goto("/");
  await button(page, /^Lock /).click();
  await expect(page.getByRole("menuitemradio", { name: /^Redlock/ })).toContainText("own view");
  await page.getByRole("menuitemradio", { name: /^ZooKeeper lock ephemeral/ }).click();
  await expectKeys(page, /A’s znode: holder, lock_0000000000.*B’s znode: 2nd/);
  await button(page, "Crash the leader").click();
  await expect(headline(page)).toContainText("A is disconnected, and stops. Its znode stays.");
  await expect(page.getByRole("main")).toContainText(
    /the leader is gone.*(?:look for another|a majority elects).*clients reconnect/,
  );
  await expect(page.locator("[data-picture]")).not.toContainText(/term|vote/i);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await button(page, "Step through it").click();
  for (const news of ["B has created /locks", "B’s znode is in the queue", "B has the lock"]) {
    await button(page, "Step B").click();
    await expect(headline(page)).toContainText(news);
  }
  await button(page, "Follow B’s znode").click();
  await expect(headline(page)).toContainText(/Entry \d+ made it.*mylock_lock_0000000000/);
});

test("a released link to ZooKeeper's whole stack keeps its facts", async ({ page }) => {
  const link = readFileSync(new URL("../../stored/engine-11/zookeeper-crash-stack.link.txt", import.meta.url), "utf8");
  await page.goto(`/${link.trim()}`);
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
  await expect(page.locator('[data-log=n3] [data-entry="14"]')).toHaveAccessibleName(/close 0x1000000000000002/);
  await expect(card(page, "A")).not.toContainText("lost its link");
  await member(page, "n3").click({ button: "right" });
  await expect(page.getByRole("menu")).toContainText(/n3: leader.*committed 15.*simulation’s Raft 2/);
});

for (const [program, words, others] of [
  ["redis-token-published", "our choice", /story-zookeeper|engine-zookeeper|stack-etcd|engine-etcd(?:-kubernetes)?\./],
  ["zookeeper-mended", "ZAB", /story-redis|engine-redis\.|stack-etcd|engine-etcd(?:-kubernetes)?\./],
] as const)
  test(`an embedded story or run of ${program} has the picture, and loads no other system`, {
    tag: program === "redis-token-published" ? [] : "@long",
  }, async ({ page }) => {
    const captions = [
      { at: 1.2, heading: "n1 is gone" },
      { at: 5, heading: "Another takes over" },
    ];
    const link = await linkAfter(`run program=${program}; at 1; crash n1; at 6`, undefined, {
      show: "stack",
      captions,
    });
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url().split("#")[0]!));
    await page.goto(`/player.html#${link}&start=still&at=1.2`);
    await expect(page.locator("[data-picture]")).toContainText(words);
    await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);

    await page.goto("about:blank");
    await page.goto(`/player.html#${await linkAfter(`run program=${program}; at 1`)}&start=still`);
    await expect(page.locator("[data-picture]")).toContainText(words);
    await member(page, "n2").click();
    await expect(member(page, "n2")).toHaveAccessibleName(/crashed/);
    expect(requested.filter((url) => others.test(url))).toEqual([]);
  });

test(
  "ZooKeeper's suggested captions name no term, and open in the story",
  variantOf("a first draft of Redis"),
  async ({ page }) => {
    test.slow();
    await page.goto("/");
    await pickLock(page, "ZooKeeper lock");
    await expect(page.locator("[data-picture]")).toContainText("ZAB");
    await expect(headline(page)).toContainText("B holds the lock");
    await button(page, "Crash the leader").click();
    await expect(headline(page)).toContainText("C holds the lock");
    await chooseInMenu(page, "Annotate");
    await addSuggested(page, /n[23] (becomes the|is the new) leader/, "Another takes over.");
    await expect(page.locator("main")).not.toContainText(/term \d|votes/);
    await expect(page.locator("input[readonly]")).toHaveValue(/#s=/);
    await page.goto(await page.locator("input[readonly]").inputValue());
    await expect(page.getByRole("group", { name: "Suggested" })).toBeHidden();
    await expect(page.locator("[data-picture]")).toContainText("ZAB");
  },
);
