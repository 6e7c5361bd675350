/** Checks a page for clipped, overlapping or covered text, and for menus that leave the window. */
import { type Frame, type Page, test, type ViewportSize } from "@playwright/test";
import { expect } from "../harness.ts";
import * as probe from "./probe.ts";

const DECLARATIONS = Object.entries(probe).map(
  ([name, value]) => `const ${name} = ${typeof value === "function" ? value.toString() : JSON.stringify(value)};`,
);
const SCRIPT = `(${settle.toString()})().then(() => { ${DECLARATIONS.join("\n")} return findDefects(); })`;

/** Runs in the page. Components that measure their container need one frame to do so, and another to render. */
async function settle(): Promise<void> {
  await new Promise((resolve) => void requestAnimationFrame(() => requestAnimationFrame(resolve)));
  // An animation on the playback's clock lasts for as long as its lease.
  const finite = document
    .getAnimations()
    .filter(({ id, effect }) => id !== "clocked" && Number.isFinite(effect?.getComputedTiming().endTime));
  await Promise.allSettled([document.fonts.ready, ...finite.map(({ finished }) => finished)]);
}

/** Waits until nothing slides or fades in. */
export const animationsEnded = (page: Page): Promise<void> => page.evaluate(settle);

/** A defect counts once two measurements in a row agree, so a view that is still updating does not fail. */
export async function layoutDefects(page: Page | Frame, previous: readonly string[] = []): Promise<string[]> {
  const defects = await page.evaluate<string[]>(SCRIPT);
  return defects.length === 0 || defects.join() === previous.join() ? defects : await layoutDefects(page, defects);
}

/** Fails the test without stopping it, so that one run reports every defect. Each report has a screenshot. */
export async function expectCleanLayout(page: Page, moment: string, frame: Frame = page.mainFrame()): Promise<void> {
  const defects = await layoutDefects(frame);
  const { width, height } = page.viewportSize() as ViewportSize;
  const name = `${moment}, ${width}x${height}`;
  if (defects.length > 0)
    await page.screenshot({ path: test.info().outputPath(`${name.replaceAll(/\W+/g, "-")}.png`) });
  expect.soft(defects.map((defect) => `${name}: ${defect}`)).toEqual([]);
}

/** Runs `check` at each size. It starts with the current size, which saves one resize. */
export async function atEachSize(
  page: Page,
  sizes: readonly ViewportSize[],
  check: () => Promise<void>,
): Promise<void> {
  for (const size of page.viewportSize()?.width === sizes[0]?.width ? sizes : sizes.toReversed()) {
    await page.setViewportSize(size);
    await check();
  }
}
