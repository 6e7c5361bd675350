/** Benchmarks sliders with a warm worker: from an input to its picture, and the 200 crashes of the experiment. */
import type { Page } from "@playwright/test";
import { SLIDERS } from "../../engine/story/sliders/index.ts";
import { type Measurement, median, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";

/** Moves the slider, and waits for the frame after the selector matches. */
const move = (index: number, until: string): string => `new Promise((resolve) => {
  const input = [...document.querySelectorAll("input[type=range]")].at(-1);
  const start = performance.now();
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(input, ${index});
  input.dispatchEvent(new Event("input", { bubbles: true }));
  const look = () => requestAnimationFrame(() =>
    document.querySelector('${until}') ? setTimeout(() => resolve(performance.now() - start)) : look());
  look();
})`;

async function sweep(page: Page, indexes: readonly number[], more = ""): Promise<number[]> {
  const times: number[] = [];
  for (const index of indexes)
    times.push(await page.evaluate<number>(move(index, `main:has([data-shown="${index}"])${more}`)));
  return times;
}

/**
 * The even values warm the page and its worker, and the odd ones are measured.
 *
 * @param start whether the inputs begin at once, or when the slider has prepared its values
 */
export async function sliderInput(
  { site, newPage }: BrowserFixture,
  start: "at once" | "prepared",
): Promise<Measurement> {
  const times: number[] = [];
  for (const { name, values } of SLIDERS.filter(({ measure }) => measure === undefined)) {
    const { page, context } = await newPage();
    await page.goto(`${site.address}?control=${name}`);
    await (start === "prepared" ? page.locator("[data-prepared]") : page.getByRole("slider")).waitFor();
    const even = [...values.keys()].filter((i) => i % 2 === 0);
    const odd = [...values.keys()].filter((i) => i % 2 === 1);
    await sweep(page, even);
    times.push(...(await sweep(page, odd)));
    await context.close();
  }
  const value = times.toSorted((a, b) => a - b)[Math.ceil(0.95 * times.length) - 1] ?? 0;
  return { value, note: `95th percentile of ${times.length} inputs; median ${Math.round(median(times))} ms` };
}

/** The result is the slowest of the values that the build has not recorded, after one other has warmed the worker. */
export async function sliderCrashes({ site, newPage }: BrowserFixture): Promise<Measurement> {
  const { page } = await newPage();
  await page.goto(`${site.address}?control=election-timeout`);
  await page.getByRole("figure").waitFor();
  const [, ...times] = await sweep(page, [3, 5, 2, 1, 0], ' [data-runs="200"]');
  return { value: Math.max(...times), note: `the slowest range; ${spread(times)}` };
}
