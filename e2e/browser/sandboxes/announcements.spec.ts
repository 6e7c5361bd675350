/** What a screen reader hears of a live run: every change of every live region is recorded. */
import type { Page } from "@playwright/test";
import { FAST } from "../clock.ts";
import { leader, member } from "../cluster.ts";
import { button, expect, test } from "../harness.ts";
import { linkAfter } from "../../fixtures/states.ts";
import { variantOf } from "../tiers.ts";

/** @returns a function that gives the announcements so far */
async function listen(page: Page): Promise<() => Promise<string[]>> {
  // The announcer has loaded once its region has an element.
  await page.locator("[data-announcements] > p").waitFor({ state: "attached" });
  const heard = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const regionOf = ({ target }: MutationRecord) =>
      (target instanceof Element ? target : target.parentElement)?.closest(
        ":is([aria-live], [role=status], [role=alert], output):not([aria-live=off])",
      );
    new MutationObserver((changes) => {
      for (const region of new Set(changes.map(regionOf))) if (region?.textContent) texts.push(region.textContent);
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  return () => heard.jsonValue();
}

const sentencesIn = (texts: readonly string[]): string[] => texts.flatMap((text) => text.split(/(?<=\.) /));

test.describe(() => {
  test.use({ frameClock: FAST });

  test("Raft announces the crash, the candidate, the winner and each commit once, and no count", async ({ page }) => {
    await page.goto(`/#${await linkAfter("run raft; at 1")}`);
    const heard = await listen(page);
    await button(page, "Crash the leader").click();
    await button(page, "Play").click();
    await expect.poll(async () => (await heard()).join()).toContain("leads term 2");
    for (const value of ["x=1", "x=2"]) {
      await button(page, `Write ${value}`).click();
      await expect.poll(async () => (await heard()).join()).toContain(`“${value}” is committed.`);
    }
    expect(sentencesIn(await heard())).toEqual([
      "You crashed n5.",
      "No leader.",
      "Election timers are running.",
      expect.stringMatching(/^n\d asks for votes\.$/),
      expect.stringMatching(/^n\d leads term 2\.$/),
      "You write “x=1”.",
      "“x=1” is committed.",
      "You write “x=2”.",
      "“x=2” is committed.",
    ]);
  });

  test("the home page repeats no sentence after a crash", variantOf("Raft announces the crash"), async ({ page }) => {
    await page.goto("/");
    const heard = await listen(page);
    await leader(page).click();
    await expect.poll(async () => (await heard()).join()).toContain("B gets the lock.");
    const sentences = sentencesIn(await heard());
    expect(sentences).toEqual([...new Set(sentences)]);
    expect(sentences).toEqual(expect.arrayContaining(["You crashed n1.", "The cluster has no leader."]));
    expect(sentences.filter((sentence) => sentence.includes("term 2"))).toHaveLength(1);
  });
});

const PAGES: Readonly<Record<string, () => Promise<string>>> = {
  home: async () => "/",
  Raft: async () => "/?sandbox=raft",
  "Raft in Chinese": async () => "/?sandbox=raft&lang=zh",
  etcd: async () => "/?sandbox=etcd",
  "etcd's picture": async () => "/?sandbox=etcd&stack&services=0",
  "the lock's own view": async () => "/?sandbox=locks",
  Redis: async () => `/#${await linkAfter("run program=redis-token-published; at 2")}`,
  ZooKeeper: async () => `/#${await linkAfter("run program=zookeeper-mended; at 2")}`,
};

test.describe("with reduced motion", () => {
  test.use({ contextOptions: { reducedMotion: "reduce" } });

  for (const [name, url] of Object.entries(PAGES))
    test(`${name} waits for Play, and announces each step`, {
      tag: ["home", "Raft in Chinese", "etcd", "the lock's own view"].includes(name) ? [] : "@long",
    }, async ({ page }) => {
      await page.goto(await url());
      const heard = await listen(page);
      await expect(button(page, /^(Play|播放)$/)).toBeEnabled();
      const forward = () => button(page, /^(Step forward|前进一步)/).click();
      const back = () => button(page, /^(Step back:|后退一步)/).click();
      const keys = ["ArrowRight", "Shift+ArrowRight", "Shift+ArrowRight", "Shift+ArrowLeft", "ArrowLeft"];
      const steps = [forward, forward, back, ...keys.map((key) => () => page.keyboard.press(key))];
      for (const [i, step] of steps.entries()) {
        await step();
        await expect.poll(heard).toHaveLength(i + 1);
      }
    });

  test("an embed announces a crash and a step once each", async ({ page }) => {
    await page.goto(`/embed.html?start=still#${await linkAfter("run raft; at 1")}`);
    const heard = await listen(page);
    await button(page, "Step forward: event").click();
    await expect.poll(heard).toHaveLength(1);
    await member(page, "n1").click();
    await expect.poll(async () => (await heard()).slice(1)).toEqual(["You crashed n1."]);
  });

  test("each step of a client is announced, and so is its undoing", async ({ page }) => {
    await page.goto("/?story=lock-queue&stack&debug");
    await expect(button(page, "Step A")).toBeVisible();
    const heard = await listen(page);
    await button(page, "Step A").click();
    await expect.poll(async () => (await heard()).at(-1)).toMatch(/^A has a lease, but no key yet\./);
    await button(page, "Step back").click();
    await expect.poll(async () => (await heard()).at(-1)).toMatch(/^Back to 0\.000 s\./);
  });

  test("at 200% zoom, the step buttons are under More controls, which stays open", async ({ page }) => {
    await page.setViewportSize({ width: 683, height: 384 });
    await page.goto("/");
    const heard = await listen(page);
    await button(page, "More controls").click();
    await expect(page.locator("[data-more]")).toBeInViewport({ ratio: 1 });
    for (const [i, name] of ["Step forward: event", "Step forward: event", "Step back: event"].entries()) {
      await button(page, name).click();
      await expect.poll(heard).toHaveLength(i + 1);
    }
  });
});
