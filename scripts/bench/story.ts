/** Benchmarks the first page load: time to first paint, script size, and time to respond to a click. */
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
const STORY = "pause-open-write";
export const STORY_PAGE = `story/${STORY}/`;

/** Records the frame after the servers appear, clicks the leader, and records when the leader is shown as down. */
const WATCH = `{
  const until = (selector, then) => requestAnimationFrame(() => {
    const found = document.querySelector(selector);
    if (found === null) until(selector, then);
    else requestAnimationFrame(() => then(found, performance.now()));
  });
  until('[data-member][data-look="leader"]', (leader, picture) => {
    leader.click();
    until('[data-look="down"]', (_, down) => { globalThis.seen = { picture, answer: down - picture }; });
  });
}`;

/** Milliseconds from navigation to first paint, and from first paint to the response to the click. */
interface LoadTimes {
  readonly picture: number;
  readonly answer: number;
}

interface Visit extends LoadTimes {
  /** The paths that had loaded by each of those moments. */
  readonly loaded: Readonly<Record<keyof LoadTimes, readonly string[]>>;
}

async function visit({ site, newPage }: BrowserFixture, path: string, network: Network): Promise<Visit> {
  const { page, cdp, context } = await newPage();
  await cdp.send("Network.enable");
  if (network !== null) await cdp.send("Network.emulateNetworkConditions", network);
  await page.addInitScript(WATCH);
  await page.goto(site.address + path);
  const seen = await page.waitForFunction(() => (globalThis as { seen?: LoadTimes }).seen);
  const { picture, answer } = (await seen.jsonValue()) as LoadTimes;
  const files = await page.evaluate(() =>
    performance
      .getEntriesByType("resource")
      .map(({ name, startTime, duration }) => ({ name, at: startTime + duration })),
  );
  await context.close();
  const loadedBy = (time: number): string[] =>
    files.filter(({ at }) => at < time).map(({ name }) => new URL(name).pathname);
  return { picture, answer, loaded: { picture: loadedBy(picture), answer: loadedBy(picture + answer) } };
}

const bytesOf = ({ site }: BrowserFixture, paths: readonly string[]): number =>
  paths.reduce((sum, path) => sum + site.bytesOf(path), 0);

export async function firstView(
  fixture: BrowserFixture,
  what: keyof LoadTimes,
  network: Network,
): Promise<Measurement> {
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) times.push((await visit(fixture, STORY_PAGE, network))[what]);
  return { value: median(times), note: `the first story; cold cache, ${spread(times)}` };
}

/** Compares the home page, and a `?story=` link that it forwards, with the story's own page. The visits take turns. */
export async function homeLoads(
  fixture: BrowserFixture,
): Promise<Record<"picture" | "click" | "link" | "bytes", Measurement>> {
  const story: Visit[] = [];
  const home: Visit[] = [];
  const link: Visit[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    story.push(await visit(fixture, STORY_PAGE, SLOW_4G));
    home.push(await visit(fixture, "", SLOW_4G));
    link.push(await visit(fixture, `?story=${STORY}`, SLOW_4G));
  }
  const ratio = (visits: readonly Visit[], what: keyof LoadTimes): Measurement => {
    const own = median(visits.map((one) => one[what]));
    const other = median(story.map((one) => one[what]));
    return { value: own / other, note: `${own.toFixed(0)} ms against ${other.toFixed(0)} ms, on slow 4G` };
  };
  const bytes = median(home.map(({ loaded }) => bytesOf(fixture, loaded.answer)));
  return {
    picture: ratio(home, "picture"),
    click: ratio(home, "answer"),
    link: ratio(link, "picture"),
    bytes: { value: bytes, note: "until the first click has taken effect" },
  };
}
