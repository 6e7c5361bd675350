/** Benchmarks the example article, which embeds ten stories, while the first one is clicked and plays. */
import { type Measurement, median, spread } from "./benchmark.ts";
import { type BrowserFixture, pageRenderers, privateMb, type Renderer } from "./browser.ts";

const VISITS = 5;
const PLAYS_MS = 3_000;

/** Measures the time from the click to the frame after playback starts. */
const CLICK = `new Promise((resolve) => {
  const from = performance.now();
  addEventListener("lockstep-playing", () => requestAnimationFrame(() => resolve(performance.now() - from)));
  document.querySelector("lockstep-story").shadowRoot.querySelector("button").click();
})`;

async function visit({ site, browser, newPage }: BrowserFixture) {
  const { page, context } = await newPage();
  const cdp = await browser.newBrowserCDPSession();
  const total = async (of: (process: Renderer) => number): Promise<number> =>
    (await pageRenderers(cdp)).reduce((sum, one) => sum + of(one), 0);
  await page.goto(`${site.address}examples/article/index.html`, { waitUntil: "networkidle" });
  const before = await total(({ cpuTime }) => cpuTime);
  const wait = await page.evaluate<number>(CLICK);
  const processor = 1_000 * ((await total(({ cpuTime }) => cpuTime)) - before);
  await page.waitForTimeout(PLAYS_MS);
  const memory = await total(({ id }) => privateMb(id));
  await context.close();
  return { wait, processor, memory };
}

export async function article(fixture: BrowserFixture, what: "wait" | "processor" | "memory"): Promise<Measurement> {
  const values: number[] = [];
  for (let i = 0; i < VISITS; i += 1) values.push((await visit(fixture))[what]);
  return { value: median(values), note: `ten stories, one clicked; cold cache, ${spread(values)}` };
}
