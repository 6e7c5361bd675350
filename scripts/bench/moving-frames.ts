/** Measures how smoothly the home page's tokens travel. */
import type { Measurement } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

/** Long enough for two handovers. */
const WATCHED_MS = 30_000;

/** Of the frames that show the same token as the frame before, the percentage in which a token has moved. */
export async function movingFrames({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page } = await newPage();
  await page.goto(site.address);
  await page.locator("[data-token]").first().waitFor({ state: "attached" });
  const { shown, moved } = await page.evaluate(countFrames, WATCHED_MS);
  return { value: (100 * moved) / shown, note: `${moved} of ${shown} frames with a token, in ${WATCHED_MS / 1_000} s` };
}

/** Runs in the page. */
async function countFrames(forMs: number): Promise<{ shown: number; moved: number }> {
  const counts = { shown: 0, moved: 0 };
  let before = new Map<Element, string>();
  for (const end = performance.now() + forMs; performance.now() < end;) {
    await new Promise(requestAnimationFrame);
    const now = new Map<Element, string>();
    let hasStayed = false;
    let hasMoved = false;
    for (const token of document.querySelectorAll("[data-token]")) {
      now.set(token, getComputedStyle(token).transform);
      hasStayed ||= before.has(token);
      hasMoved ||= before.has(token) && before.get(token) !== now.get(token);
    }
    counts.shown += Number(hasStayed);
    counts.moved += Number(hasMoved);
    before = now;
  }
  return counts;
}
