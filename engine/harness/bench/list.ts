/** Measures the load time of the story catalogue, and of a story that is opened from it. */
import type { Page } from "@playwright/test";
import { type Measurement, median, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";
import { SLOW_4G } from "./story.ts";

const VISITS = 5;
/** Earlier commits list their stories in `.chapters`, `.course` or `.card`. */
const STORY_LINKS = ":is(.essentials, .chapters, .course, .card) a[href*='story/']:visible";

/** Milliseconds from navigation to the first frame that shows the selector. */
async function timeUntilShown(page: Page, selector: string): Promise<number> {
  const found = await page.waitForFunction((wanted) => document.querySelector(wanted) && performance.now(), selector);
  return Number(await found.jsonValue());
}

export async function measureCatalogue(
  { site, newPage }: BrowserFixture,
  what: "list" | "story",
): Promise<Measurement> {
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    const { page, cdp, context } = await newPage();
    await cdp.send("Network.enable");
    if (what === "list") await cdp.send("Network.emulateNetworkConditions", SLOW_4G);
    await page.goto(`${site.address}stories/`, { waitUntil: "commit" });
    if (what === "story") await page.locator(STORY_LINKS).nth(i).click();
    times.push(await timeUntilShown(page, what === "list" ? "#own-program" : "[aria-current=step]"));
    await context.close();
  }
  return { value: median(times), note: `cold cache, ${spread(times)}` };
}
