/** Measures "Find a failure", from the click on its button. */
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

const VISITS = 3;
const SELECTORS = { recorded: "[data-recorded]", counterexample: "[data-found]", card: "[data-status=done]" } as const;
/** The slowest program of each system, by a case that uses it. */
const CASES = [
  "kubernetes-lease",
  "pg-table-pause-fenced",
  "pg-advisory-pause-fenced",
  "redisson-watchdog",
  "three-clients-zookeeper",
];

interface Visit {
  readonly query?: string;
  /** The number of cores that the page is told. Default: the machine's. */
  readonly cores?: number;
  /** Times a third search, with other fencing, whose workers have already optimised their code. */
  readonly isWarm?: boolean;
}

async function timeUntil(
  { site, newPage }: BrowserFixture,
  until: keyof typeof SELECTORS,
  { query = "sandbox=locks", cores, isWarm }: Visit = {},
): Promise<number> {
  const { page, context } = await newPage();
  if (cores !== undefined)
    await page.addInitScript(`Object.defineProperty(navigator, "hardwareConcurrency", { value: ${cores} })`);
  await page.goto(`${site.address}?${query}`);
  const button = page.getByRole("button", { name: "Find a failure" });
  await button.waitFor();
  const timeOf = async (act: () => Promise<unknown>): Promise<number> => {
    const elapsed = stopwatch();
    await act();
    await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, SELECTORS[until], {
      timeout: 180_000,
    });
    return elapsed();
  };
  const fencing = page.getByRole("combobox", { name: "Fencing" });
  let time = await timeOf(() => button.click());
  for (const value of isWarm ? ["writes", "reads"] : []) time = await timeOf(() => fencing.selectOption(value));
  await context.close();
  return time;
}

/** For the sandbox's first lock, etcd's fair lock. */
export async function measureSearch(fixture: BrowserFixture, until: keyof typeof SELECTORS): Promise<Measurement> {
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) times.push(await timeUntil(fixture, until));
  return { value: median(times), note: `cold cache, ${spread(times)}` };
}

export async function measureSlowestCard(fixture: BrowserFixture): Promise<Measurement> {
  const times: number[] = [];
  for (const id of CASES) times.push(await timeUntil(fixture, "card", { query: `sandbox&story=${id}` }));
  return { value: Math.max(...times), note: CASES.map((id, i) => `${id} ${Math.round(times[i] ?? 0)} ms`).join(", ") };
}

export async function measureSecondWorker(fixture: BrowserFixture, isWarm = false): Promise<Measurement> {
  const timeWith = (cores: number): Promise<number> => timeUntil(fixture, "card", { cores, isWarm });
  const [one, two] = [await timeWith(1), await timeWith(2)];
  return { value: one / two, note: `${Math.round(one)} ms with one worker, ${Math.round(two)} ms with two` };
}

/** From a keystroke in a loaded editor until the edited program's first mistake is shown. */
export async function measureFirstMistake({ site, newPage }: BrowserFixture, system: string): Promise<Measurement> {
  const { page } = await newPage();
  await page.goto(`${site.address}?sandbox=locks&edit=${system}-buggy`);
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    await page.locator(SELECTORS.card).waitFor({ timeout: 180_000 });
    await page.getByRole("textbox", { name: /^Lock program/ }).press("ControlOrMeta+End");
    const elapsed = stopwatch();
    await page.keyboard.type(";");
    await page.waitForFunction(() => document.querySelector("[data-status=running] [data-mistake]") !== null);
    times.push(elapsed());
  }
  return { value: median(times), note: spread(times) };
}
