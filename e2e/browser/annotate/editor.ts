/** Steps in the editor that several tests share. */
import type { Page } from "@playwright/test";
import { expect } from "../harness.ts";

/** The numbers on the timeline, as "Caption 1 at 0.25", in their order in the story. */
export const marksOf = (page: Page) =>
  page
    .getByRole("slider", { name: /^Caption/ })
    .evaluateAll((marks) =>
      marks.map((mark) => `${mark.ariaLabel} at ${mark.getAttribute("aria-valuenow")}`).toSorted(),
    );

/** Adds the suggestion whose heading matches, and types over that heading. */
export async function addSuggested(page: Page, suggestion: RegExp, heading: string): Promise<void> {
  await page
    .getByRole("group", { name: "Suggested" })
    .getByRole("button", { name: /^Add “/ })
    .and(page.getByLabel(suggestion))
    .first()
    .click();
  await expect(page.getByLabel("Heading")).toBeFocused();
  await page.keyboard.insertText(heading);
}

export async function setTime(page: Page, label: string, seconds: string): Promise<void> {
  await page.getByLabel(label).fill(seconds);
  await page.getByLabel(label).press("Enter");
}

/** Clicks a button, and returns the path of the file that it downloads, under its own name. */
export async function download(page: Page, name: RegExp, folder: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name }).click()]);
  const path = `${folder}/${file.suggestedFilename()}`;
  await file.saveAs(path);
  return path;
}
