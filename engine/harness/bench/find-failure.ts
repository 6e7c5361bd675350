/** Measures "Find a failure" for the sandbox's first lock, etcd's fair lock, from the click on its button. */
import { type Measurement, median, spread, stopwatch } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

const VISITS = 3;

const SELECTORS = { counterexample: "[data-found]", matrix: "[data-status=done]" } as const;

export async function measureSearch(
  { site, newPage }: BrowserFixture,
  until: keyof typeof SELECTORS,
): Promise<Measurement> {
  const times: number[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    const { page, context } = await newPage();
    await page.goto(`${site.address}?sandbox=locks`);
    const button = page.getByRole("button", { name: "Find a failure" });
    await button.waitFor();
    const elapsed = stopwatch();
    await button.click();
    await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, SELECTORS[until], {
      timeout: 120_000,
    });
    times.push(elapsed());
    await context.close();
  }
  return { value: median(times), note: `cold cache, ${spread(times)}` };
}
