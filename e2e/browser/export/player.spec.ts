/** `player.html`: what it loads, and where it runs. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { embedBlocks } from "../../../scripts/build/budgets.ts";
import { member } from "../cluster.ts";
import { DIST, expect, test } from "../embed/host.ts";
import { scratchFolder } from "../installed.ts";
import { SITE } from "../site.ts";

const ENGINE = /\/player\/engine-/;

// The size budget is computed from the graph of chunks. The tour also loads a view of its own.
for (const id of ["thundering-herd", "whole-stack"])
  test(`${id} loads only the blocks that the size budget counts, until the first action`, async ({ page, hosts }) => {
    const script = `<script src="${hosts.site}lockstep.js"></script>`;
    const poster = `<img alt="" src="${hosts.site}story/${id}/poster.en.light.svg">`;
    await page.goto(hosts.page(script + poster + hosts.frame(`story=${id}`).replace("embed.html", "player.html")));
    await page.locator("iframe").evaluate(async (frame: HTMLIFrameElement) => {
      globalThis.mounted = await Lockstep.connect(frame);
      await mounted.set({ ticks: true });
      await Promise.all([new Promise((resolve) => mounted.on("tick", resolve)), mounted.play()]);
      await mounted.pause();
    });
    const paths = hosts.fetched.map((url) => url.slice("/lab/".length));
    const { main, lazyBlocksOf } = embedBlocks(SITE);
    const others = ["lockstep.js", "player.html", `story/${id}/poster.en.light.svg`];
    expect(new Set(paths)).toEqual(new Set([...others, main, ...lazyBlocksOf(id)]));

    await page.evaluate(() => mounted.link());
    expect(hosts.fetched.some((url) => ENGINE.test(url))).toBe(true);
  });

test("the player has none of the site's workers, which would repeat its engine", () => {
  const blocks = readdirSync(join(SITE, "player"));
  expect(blocks.filter((name) => /^engine-core|worker-program/.test(name))).toEqual([expect.stringMatching(/^engine/)]);
});

test("its policy allows no connections, and a failed download is repeated", async ({ page, context, hosts }) => {
  await page.goto(`${hosts.site}player.html`.concat("#story=figure-8"));
  const policy = await page.locator("meta[http-equiv=Content-Security-Policy]").getAttribute("content");
  expect(policy).toMatch(/^default-src 'none';/);
  // Users' programs run in an interpreter that is WebAssembly. That keyword allows no eval of JavaScript.
  expect(policy?.replace("'wasm-unsafe-eval'", "")).not.toMatch(/connect-src|unsafe|strict-dynamic|\*/);
  // The failed requests would be console errors of the fixture's page.
  const other = await context.newPage();
  await other.route(ENGINE, (route) => route.abort());
  await other.goto(`${hosts.site}player.html#story=crash-the-leader&start=still`);
  await Promise.all([other.waitForEvent("requestfailed"), member(other, "n1").click()]);
  await other.unroute(ENGINE);
  await expect(async () => {
    await member(other, "n2").click();
    await expect(member(other, "n2")).toHaveAccessibleName(/crashed/, { timeout: 5_000 });
  }).toPass();
});

test("without workers, the engine runs in the page", async ({ page, hosts }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "Worker"));
  await page.goto(`${hosts.site}player.html#story=redis-lock&start=still`);
  await member(page, "n1").click();
  await expect(member(page, "n1")).toHaveAccessibleName(/crashed/);
});

test("a page on disk mounts it from disk", async ({ page }) => {
  const host = join(scratchFolder(), "host.html");
  writeFileSync(host, `<!doctype html><script src="${DIST.href}lockstep.js"></script><main></main>`);
  await page.goto(pathToFileURL(host).href);
  await page.evaluate(async () => {
    const stage = await Lockstep.mount("main", { story: "crash-the-leader" });
    await stage.do({ type: "crash", process: "n1" });
  });
  await expect(member(page.frameLocator("iframe"), "n1")).toHaveAccessibleName(/crashed/);
});
