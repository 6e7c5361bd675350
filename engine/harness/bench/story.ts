/** Benchmarks the first page load: time to first paint, script size, and time to respond to a click. */
import type { Page } from "@playwright/test";
import { type Measurement, median, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

/** 150 ms, 1.6 Mbit/s. */
export const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};
type Network = typeof SLOW_4G | null;

const VISITS = 7;

/** Records the frame after the servers appear, clicks the leader, and records when the leader is shown as down. */
const WATCH = `{
  const until = (selector, then) => requestAnimationFrame(() => {
    const found = document.querySelector(selector);
    if (found === null) until(selector, then);
    else requestAnimationFrame(() => then(found, performance.now()));
  });
  until('[data-look="leader"]', (leader, picture) => {
    leader.click();
    until('[data-look="down"]', (_, down) => { globalThis.seen = { picture, answer: down - picture }; });
  });
}`;

/** Milliseconds from navigation to first paint, and from first paint to the response to the click. */
interface LoadTimes {
  readonly picture: number;
  readonly answer: number;
}

async function visit(page: Page, address: string): Promise<LoadTimes> {
  await page.addInitScript(WATCH);
  await page.goto(address);
  return (await (await page.waitForFunction(() => (globalThis as { seen?: LoadTimes }).seen)).jsonValue()) as LoadTimes;
}

export async function firstView(
  { site, newPage }: BrowserFixture,
  what: keyof LoadTimes,
  network: Network,
): Promise<Measurement> {
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    const { page, cdp, context } = await newPage();
    await cdp.send("Network.enable");
    if (network !== null) await cdp.send("Network.emulateNetworkConditions", network);
    times.push((await visit(page, site.address))[what]);
    await context.close();
  }
  return { value: median(times), note: `the first story; cold cache, ${spread(times)}` };
}

/** Uses the slow network, so that files requested after first paint cannot arrive within a frame and be counted. */
export async function initialScripts({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page, cdp } = await newPage();
  await cdp.send("Network.enable");
  await cdp.send("Network.emulateNetworkConditions", SLOW_4G);
  const { picture } = await visit(page, site.address);
  const addresses = await page.evaluate((until) => {
    const entries = performance.getEntriesByType("resource") as PerformanceResourceTiming[];
    return entries
      .filter(({ name, responseEnd }) => name.endsWith(".js") && responseEnd < until)
      .map(({ name }) => name);
  }, picture);
  const value = addresses.reduce((sum, address) => sum + site.bytesOf(new URL(address).pathname), 0);
  return { value, note: `${addresses.length} files before first paint, including its replay` };
}
