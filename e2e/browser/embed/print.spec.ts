/** A page prints its embeds although the reader has not scrolled to them. */
import type { Locator } from "@playwright/test";
import { expect, type Hosts, test } from "./host.ts";
import { releasedLink } from "./stories.ts";
import { variantOf } from "../tiers.ts";

const STACK = 'story="lock-queue" stack="1"';
const MOMENT = `s="${releasedLink("e8-raft-own")}"`;

function pageOf(hosts: Hosts, below: readonly string[], above: readonly string[] = []): string {
  const elements = (all: readonly string[]): string =>
    all.map((attributes) => `<lockstep-story ${attributes}></lockstep-story>`).join("");
  return hosts.page(`<script src="${hosts.site}lockstep.js"></script>
    <main style="max-width:800px">${elements(above)}<p style="height:900px">Text</p>${elements(below)}</main>`);
}

const mainOf = (embed: Locator): Locator => embed.frameLocator("iframe").locator("main");

test("embeds that were never on screen are printed with their runs, at their full size", async ({ page, hosts }) => {
  await page.goto(pageOf(hosts, [STACK, MOMENT, 'story="figure-8" at="scene:3"']));
  const embeds = page.locator("lockstep-story");
  await expect(mainOf(embeds.nth(0))).toContainText("A holds the lock");
  await expect(mainOf(embeds.nth(1)).locator("[data-log=n1] [data-entry='2']")).toHaveAccessibleName(/order-17/);
  await expect.poll(() => page.workers()).toEqual([]);
  const stage = mainOf(embeds.nth(2)).locator("[style*=scale] > section");
  await expect(stage).toBeAttached();
  await page.pdf();
  expect(await stage.evaluate((element) => element.getBoundingClientRect().width)).toBeGreaterThan(700);
});

test(
  "embeds out of view are drawn one at a time, and do not stop a run that plays",
  variantOf("embeds that were never on screen are printed"),
  async ({ page, hosts }) => {
    const below = [
      STACK,
      MOMENT,
      `s="${releasedLink("e8-lock-redisson")}"`,
      `s="${releasedLink("e8-etcd-console")}"`,
      'sandbox="raft" start="visible"',
    ];
    let most = 0;
    page.on("worker", () => (most = Math.max(most, page.workers().length)));
    await page.goto(pageOf(hosts, below, ['sandbox="raft" start="now"']));
    const embeds = await page.locator("lockstep-story").all();
    for (const embed of embeds) await expect(mainOf(embed)).toHaveAttribute("data-act", "all");
    const pause = (embed: Locator): Locator => mainOf(embed).getByRole("button", { name: /^Pause$/ });
    await expect(pause(page.locator("lockstep-story").first())).toBeVisible();
    // A worker's end may be reported after the next one's start.
    expect(most).toBeLessThanOrEqual(3);
    const last = page.locator("lockstep-story").last();
    await last.scrollIntoViewIfNeeded();
    await expect(pause(last)).toBeVisible();
  },
);
