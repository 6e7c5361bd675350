/** Steps in the lock editor that several tests share. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { ROOT } from "../../../scripts/lib/files.ts";
import { expect } from "../harness.ts";

/** A whole search takes up to half a minute on an idle machine. */
export const SEARCH = { timeout: 240_000 };

const GUIDE = readFileSync(join(ROOT, "docs/guides/check-your-lock.md"), "utf8");
/** The guide's module, which needs a driver. */
export const MODULE = /```js\n([^]*?)```/.exec(GUIDE)?.[1] ?? "";

export const editor = (page: Page): Locator => page.getByRole("textbox", { name: /^Lock program/ });
export const verdicts = (page: Page): Locator => page.getByRole("region", { name: "Verdicts" });
export const status = (page: Page): Locator => page.locator("[data-panel=code] > output");

export async function openEditor(page: Page, startingPoint: string, text?: string): Promise<void> {
  await page.goto(`/?sandbox=locks&edit=${startingPoint}`);
  await expect(editor(page)).toBeVisible();
  if (text !== undefined) await replaceText(page, text);
}

export async function replaceText(page: Page, text: string): Promise<void> {
  await editor(page).focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

export async function dropFile(page: Page, text: string): Promise<void> {
  const dataTransfer = await page.evaluateHandle((content) => {
    const made = new DataTransfer();
    made.items.add(new File([content], "run.json"));
    return made;
  }, text);
  await page.dispatchEvent("body", "drop", { dataTransfer });
}
