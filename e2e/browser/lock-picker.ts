import type { Page } from "@playwright/test";

/** Chooses a lock, or a program of the current lock, in the lock sandbox's picker. */
export async function pickLock(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: /^Lock / }).click();
  await page.getByRole("menuitemradio", { name: new RegExp(`^${name}`) }).click();
}
