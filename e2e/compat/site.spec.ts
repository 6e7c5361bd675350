/** Released URLs, panel ids and presentation keys. */
import { encodeLink } from "../../app/shared/link/link.ts";
import { expect, test } from "../harness.ts";
import { linkNamed } from "../links/corpus.ts";
import { unpack } from "../links/page-facts.mjs";
import { SITE_PATHS, words } from "./surface.ts";

test("every published URL is served", async ({ baseURL }) => {
  const dead = [];
  for (const path of SITE_PATHS) if (!(await fetch(`${baseURL}/${path}`, { method: "HEAD" })).ok) dead.push(path);
  expect(dead).toEqual([]);
});

for (const [name, panels] of [
  ["e8-raft-own", "write scenes log cases raft events messages network rules cluster"],
  ["e8-etcd-console", "keys console leases requests watches storage"],
  ["e8-lock-pg-advisory-psql", "lock stories code compare terminals setup"],
] as const)
  test(`a link opens the panel that it names: ${panels}`, async ({ page }) => {
    const { seed, config, commands, at, n, hash, view } = unpack(linkNamed(name).address)!;
    for (const tab of words(panels)) {
      const link = await encodeLink({
        spec: { seed, config, engine: 8 },
        commands,
        at,
        n,
        hash,
        view: { ...view, tab },
      });
      await page.goto(`/#${link.ok ? link.value : ""}`);
      await expect(page.locator(`[data-panel=${tab}]`)).toBeVisible();
    }
  });

test("a talk keeps its parameters and navigation keys", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/talk.html#story=first-election&minutes=5&lang=zh-CN&theme=dark&stop=2");
  await expect(page.locator("html[data-view=talk][lang=zh-CN][data-theme=dark]")).toBeAttached();
  for (const step of words("PageDown=3 PageUp=2 ArrowRight=3 ArrowLeft=2 ArrowDown=3 ArrowUp=2 Space=3 Home=1 3=3")) {
    const [key = "", stop] = step.split("=");
    await page.keyboard.press(key);
    await expect(page, key).toHaveURL(new RegExp(`stop=${stop}$`));
  }
});
