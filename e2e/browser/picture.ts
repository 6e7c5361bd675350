/** Reads the whole stack's picture by its accessible names, which have all its words. */
import type { FrameLocator, Page } from "@playwright/test";
import { expect } from "./harness.ts";

type Root = Page | FrameLocator;

export const card = (root: Root, name: string) => root.locator(`[data-card=${name}]`);

const namesOf = (root: Root, selector: string) => async () =>
  (await root.locator(selector).evaluateAll((all) => all.map((one) => one.ariaLabel))).join("; ");

export async function expectKeys(root: Root, pattern: RegExp, timeout = 15_000): Promise<void> {
  await expect.poll(namesOf(root, "[data-key]"), { timeout }).toMatch(pattern);
}

export async function expectEntries(root: Root, pattern: RegExp, selector = "[data-entry]"): Promise<void> {
  await expect.poll(namesOf(root, selector)).toMatch(pattern);
}

/** The regions of the page that scroll. */
export function scrolling(root: Root): Promise<string[]> {
  return root
    .locator("main, main *")
    .evaluateAll((all) =>
      all
        .filter((one) => getComputedStyle(one).overflowY === "auto" && one.scrollHeight > one.clientHeight + 1)
        .map((one) => `${one.className} ${one.scrollHeight - one.clientHeight}`),
    );
}
