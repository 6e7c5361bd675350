import type { Page } from "@playwright/test";
import { expect, test } from "../harness.ts";

test("pages at any depth find the icons and the default preview, and single-file pages need neither", async ({
  prefixed,
}) => {
  const named = async (path: string): Promise<string[]> => {
    const html = await (await fetch(prefixed + path)).text();
    const tags = html.matchAll(
      /<(?:link rel="(?:apple-touch-)?icon" href|meta property="og:image" content)="([^"]+)"/g,
    );
    return [...tags].map(([, url = ""]) => new URL(url, prefixed + path).href.replace(prefixed, "").replace(/,.*/, ""));
  };
  const icons = ["icon.svg", "apple-touch-icon.png"];
  expect(await named("")).toEqual([...icons, "preview.png"]);
  for (const path of ["story/lease/", "story/no-expiry/", "compare/"]) expect(await named(path), path).toEqual(icons);
  for (const path of ["embed.html", "talk.html", "player.html", "404.html"])
    expect(await named(path), path).toEqual(["data:image/svg+xml"]);
  for (const file of [...icons, "preview.png"])
    expect((await fetch(prefixed + file)).headers.get("content-type"), file).toMatch(/^image\//);
});

test.use({ hasInter: null });

const usesInter = (page: Page) =>
  page.evaluate(async () => {
    const isLoaded = [...(await document.fonts.ready)].some(({ status }) => status === "loaded");
    return isLoaded && getComputedStyle(document.body).fontFamily.startsWith("Inter");
  });

test("a slow first visit keeps the system's font, later pages have Inter, and an embed never does", async ({
  page,
  prefixed,
}) => {
  const requests: string[] = [];
  page.on("request", (request) => {
    if (request.resourceType() === "font") requests.push(request.url());
  });
  await page.clock.install();
  await page.addInitScript(() => {
    performance.getEntriesByType = () => [{ requestStart: 0, responseEnd: 150 } as PerformanceNavigationTiming];
  });
  await page.goto(`${prefixed}stories/`);
  expect(requests).toEqual([]);
  await page.clock.fastForward(20_000);
  await page.waitForFunction(() => localStorage.length > 0);
  expect(requests).toEqual([`${prefixed}inter.woff2`]);
  expect(await usesInter(page)).toBe(false);
  for (const path of ["story/lease/", "docs/reference/glossary/"]) {
    await page.goto(prefixed + path);
    expect(await usesInter(page), path).toBe(true);
  }
  await page.goto(`${prefixed}player.html#story=lease`);
  expect(await usesInter(page)).toBe(false);
});
