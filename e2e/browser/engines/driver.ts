/** The few things that the journeys need from a browser, whichever protocol controls it. */
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { expect, type Frame, type Page } from "@playwright/test";

/** Expressions are JavaScript, and run in the current frame. */
export interface Driver {
  /** Also leaves the current frame. */
  open(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate(expression: string): Promise<unknown>;
  /** Clicks with the pointer, so a covered element gets no click. */
  click(element: string): Promise<unknown>;
  enterFrame(element: string): Promise<unknown>;
  screenshot(): Promise<Buffer>;
}

/** Runs `use` with a new browser, and then ends its processes. */
export type Launch = (executable: string, use: (driver: Driver) => Promise<void>) => Promise<void>;

export const WINDOW = { width: 1_366, height: 900 };
export const STARTING = { timeout: 60_000, intervals: [100] };

/** In Firefox, each script has its own globals, so a click is noted in the document. */
const CLICKED = "document.documentElement.dataset.clicked";
const DELIVERY = { timeout: 10_000, intervals: [50] };

/** WebDriver returns an element as an object with one field. */
export function elementId(reference: unknown): string {
  if (reference === null) throw new Error("There is no such element.");
  return String(Object.values(reference as object)[0]);
}

/**
 * An embed's members glide to their places while its frame takes its size, so a click can land where one just was.
 * This makes such a miss an error, after which the visitor aims again.
 */
export async function confirmClick(
  evaluate: Driver["evaluate"],
  element: string,
  click: () => Promise<unknown>,
): Promise<void> {
  await evaluate(`delete ${CLICKED}`);
  await evaluate(`${element}.addEventListener("click", () => (${CLICKED} = "yes"), { once: true })`);
  await click();
  await expect.poll(() => evaluate(CLICKED), DELIVERY).toBe("yes");
}

export async function stop(child: ChildProcess): Promise<void> {
  if (child.kill()) await once(child, "exit");
}

export function playwrightDriver(page: Page): Driver {
  let frame: Frame = page.mainFrame();
  const find = async (expression: string) => {
    const element = (await frame.evaluateHandle<Element>(expression)).asElement();
    if (element === null) throw new Error("There is no such element.");
    return element;
  };
  return {
    open: (url) => (frame = page.mainFrame()).goto(url),
    reload: () => page.reload(),
    evaluate: (expression) => frame.evaluate(expression),
    click: async (element) => await (await find(element)).click(),
    enterFrame: async (element) => (frame = (await (await find(element)).contentFrame()) as Frame),
    screenshot: () => page.screenshot(),
  };
}
