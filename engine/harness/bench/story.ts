/** The first view: how soon it stands, what it needs for that, and how soon it answers. */
import type { Page } from "@playwright/test";
import { type Measured, median, spread } from "./benchmark.ts";
import type { Stand } from "./browser.ts";

/** 150 ms, 1.6 Mbit/s. */
export const SLOW_4G = {
  offline: false,
  latency: 150,
  downloadThroughput: 1_600_000 / 8,
  uploadThroughput: 750_000 / 8,
};
type Network = typeof SLOW_4G | null;

const VISITS = 7;

/** Notes the frame after the one with the servers in it, clicks the leader then, and notes when that one is down. */
const WATCH = `{
  const until = (selector, then) => requestAnimationFrame(() => {
    const found = document.querySelector(selector);
    if (found === null) until(selector, then);
    else requestAnimationFrame(() => then(found, performance.now()));
  });
  until('[data-stand="leader"]', (leader, picture) => {
    leader.click();
    until('[data-stand="down"]', (_, down) => { globalThis.seen = { picture, answer: down - picture }; });
  });
}`;

/** In milliseconds: from the address to the picture, and from there to the answer. */
interface Seen {
  readonly picture: number;
  readonly answer: number;
}

async function visit(page: Page, address: string): Promise<Seen> {
  await page.addInitScript(WATCH);
  await page.goto(address);
  return (await (await page.waitForFunction(() => (globalThis as { seen?: Seen }).seen)).jsonValue()) as Seen;
}

export async function firstView({ site, newPage }: Stand, what: keyof Seen, network: Network): Promise<Measured> {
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

/** On the slow network nothing that is asked for after the picture is there a frame later. */
export async function initialScripts({ site, newPage }: Stand): Promise<Measured> {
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
  return { value, note: `${addresses.length} files before the first picture, its film in them` };
}
