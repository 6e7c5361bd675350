import type { Page } from "@playwright/test";
import { expect } from "../harness.ts";

export const LOADING = { timeout: 45_000 };

/** The window in which the releases' facts were seen. */
export const WINDOW = { width: 1_366, height: 768 };

/** Opens a stored link, and expects each regular expression of `expected.json` to match the page's visible text. */
export async function expectFacts(page: Page, link: string, facts: readonly string[]): Promise<void> {
  await page.goto(`/${link.trim()}`);
  const shown = async () => (await page.locator("body").innerText()).replaceAll(/\s+/g, " ");
  for (const fact of facts) await expect.poll(shown, LOADING).toMatch(new RegExp(fact));
  expect(await shown()).not.toMatch(/differs from the one|may end differently/);
}
