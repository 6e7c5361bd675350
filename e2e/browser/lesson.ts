/** Playwright helpers for a story's page. */
import type { Locator, Page } from "@playwright/test";

/** The headline, with the scene's text and what it offers. */
export const sceneOf = (page: Page): Locator => page.locator("[data-scene]");

/** The first is a challenge's way through the course, and the second steps through its run. */
export const nextButton = (page: Page): Locator => page.locator("[data-step=forward]").first();

export async function openScenes(page: Page): Promise<Locator> {
  await page.getByRole("button", { name: /^(All scenes|全部步骤)$/ }).click();
  const drawer = page.getByRole("region", { name: /^(All scenes|全部步骤)$/ });
  await drawer.waitFor();
  return drawer;
}

export async function chooseFault(page: Page, name: string): Promise<void> {
  const menu = page.locator("[data-menu=faults]");
  await menu.locator("summary").click();
  await menu.getByRole("button", { name, exact: true }).click();
}
