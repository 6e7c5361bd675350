/** Playwright helpers for the header that every page has. */
import type { Locator, Page } from "@playwright/test";

export const menuButton = (page: Page): Locator => page.locator("[data-menu=site] > summary");

export async function openMenu(page: Page): Promise<void> {
  await menuButton(page).waitFor();
  if ((await page.locator("[data-menu=site][open]").count()) === 0) await menuButton(page).click();
}

/** Opens the menu, and returns one of its buttons. */
export async function menuItem(page: Page, name: string | RegExp): Promise<Locator> {
  await openMenu(page);
  return page.locator("[data-menu=site]").getByRole("button", { name, exact: true });
}

export async function chooseInMenu(page: Page, name: string | RegExp): Promise<void> {
  await (await menuItem(page, name)).click();
}

export const section = (page: Page, name: string): Locator =>
  page.getByRole("banner").getByRole("link", { name, exact: true });
