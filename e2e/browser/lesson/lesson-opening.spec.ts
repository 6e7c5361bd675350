/** What a lesson's page shows before its scripts arrive, and which engine it loads after them. */
import type { Page } from "@playwright/test";
import { present } from "../../../engine/base/assert.ts";
import { expect, hold, test } from "../harness.ts";
import { sceneOf } from "../lesson.ts";

// The image's place is fixed, and a wider font can give a caption another line.
test.use({ hasInter: true });

const opening = (page: Page) => page.locator("img.opening");

/** @returns a function that lets the scripts arrive */
async function openWithoutScripts(page: Page, url: string): Promise<() => void> {
  const release = await hold(page, /\/assets\/.*\.js$/);
  await page.goto(url, { waitUntil: "commit" });
  await expect(page.locator(".coming")).toBeVisible();
  return release;
}

for (const [url, width, height] of [
  ["/story/fair-lock/", 1366, 650],
  ["/?story=tour", 1920, 1080],
  ["/?story=first-election", 390, 844],
  ["/story/watch/", 390, 844],
] as const)
  test(`${url} has its first frame in the picture's place at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const release = await openWithoutScripts(page, url);
    await expect(opening(page)).toHaveAttribute("src", /opening\.en\.light\./);
    const before = present(await opening(page).boundingBox(), "the image");
    release();
    await expect(page.locator("[data-picture]")).toBeVisible();
    await expect(opening(page)).toHaveCount(0);
    await page.evaluate(() => document.fonts.ready);
    const after = present(await page.locator("[data-story-stack]").boundingBox(), "the picture");
    for (const side of ["x", "y", "width", "height"] as const)
      expect(Math.abs(after[side] - before[side]), side).toBeLessThanOrEqual(10);
  });

test("the image has the page's language and the stored theme", async ({ page }) => {
  await page.addInitScript(() => localStorage.setItem("lockstep.theme", "dark"));
  await openWithoutScripts(page, "/story/lease/zh.html");
  await expect(opening(page)).toHaveAttribute("src", /opening\.zh-CN\.dark\./);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});

test("a lesson outside the essentials shows its poster", async ({ page }) => {
  await openWithoutScripts(page, "/?story=kubernetes-lease");
  await expect(opening(page)).toHaveAttribute("src", /kubernetes-lease\/poster\.en\.light\.svg$/);
});

for (const url of ["/?story=fair-lock&scene=3", "/story/fair-lock/?scene=3", "/story/fair-lock/?present"])
  test(`${url} requests no image of the first scene`, async ({ page }) => {
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url()));
    await page.goto(url);
    await expect(page.locator("[data-picture]")).toBeVisible();
    expect(requested.filter((one) => /\/(?:opening|poster)\./.test(one))).toEqual([]);
  });

for (const url of ["/?story=fair-lock&scene=4", "/story/postgres-pool/?scene=5"])
  test(`${url} never shows the first scene`, async ({ page }) => {
    await page.addInitScript(() => {
      const seen = new Set<string>();
      Object.assign(globalThis, { seen });
      const note = (): unknown =>
        seen.add(/Scene \d+/.exec(document.querySelector("[data-position]")?.textContent ?? "")?.[0] ?? "");
      new MutationObserver(note).observe(document, { subtree: true, childList: true, characterData: true });
    });
    await page.goto(url);
    const scene = `Scene ${url.at(-1)}`;
    await expect(page.locator("[data-position]")).toContainText(scene);
    expect(await page.evaluate("[...seen].filter(Boolean)")).toEqual([scene]);
  });

for (const [id, engine] of [
  ["crash-the-leader", "engines/register"],
  ["fair-lock", "engines/etcd"],
  ["watch", "engines/etcd-console"],
  ["zookeeper-lock", "engines/zookeeper"],
  ["setnx-lock", "engines/redis"],
  ["postgres-lock-table", "engines/postgres"],
  ["kubernetes-lease", "engines/kubernetes"],
  ["same-fault", "worker-program-site"],
])
  test(`${id} takes a reader's fault with ${engine} alone`, async ({ page }) => {
    const engines: string[] = [];
    page.on("request", (request) => engines.push(...(/engines\/[\w-]+|worker-program-site/.exec(request.url()) ?? [])));
    await page.goto(`/?story=${id}&autoplay=0`);
    await page.locator("[data-member], [data-stand]").first().click();
    await expect(sceneOf(page)).toContainText(/You crashed|Done\.|Try again/);
    expect(engines).toEqual([engine]);
  });
