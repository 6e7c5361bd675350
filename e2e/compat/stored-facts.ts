import type { Page } from "@playwright/test";
import { expect } from "../harness.ts";

export const LOADING = { timeout: 45_000 };

/** The window in which the releases' facts were seen. */
export const WINDOW = { width: 1_366, height: 768 };

/** The facts that a release showed at once, and that are now one click away. */
const CLICKS: readonly (readonly [fact: RegExp, target: string])[] = [[/^Entry 5 proposed/, "[data-entry='5']"]];

/** The picture names whose store it shows, and has the log above the keys. The facts' values are the released ones. */
const asWordedNow = (fact: string): string =>
  fact.replace(/^Store revision/, "n1’s store Keys History revision").replace(/^(A’s key .*)\.\*(grant .*)$/, "$2.*$1");

/**
 * Runs in the page. The whole stack's picture has fewer words than the releases had, and keeps the rest as accessible
 * names. So the visible text is followed by the text that a screen reader gets, without its punctuation.
 */
function pageWords(): string {
  const spoken = (node: Node): string => {
    if (!(node instanceof Element)) return node.textContent ?? "";
    if (node.ariaHidden === "true") return "";
    return [node.ariaLabel, node.ariaDescription, ...Array.from(node.childNodes, spoken)].join(" ");
  };
  const picture = document.querySelector("[data-sandbox=picture], [data-story-stack]");
  return `${document.body.innerText} ${picture ? spoken(picture).replaceAll(/[:,]/g, "") : ""}`.replaceAll(/\s+/g, " ");
}

/** Opens a stored link, and expects each regular expression of `expected.json` to match the page's words. */
export async function expectFacts(page: Page, link: string, facts: readonly string[]): Promise<void> {
  await page.goto(`/${link.trim()}`);
  const shown = () => page.evaluate(pageWords);
  for (const fact of facts) {
    for (const [pattern, target] of CLICKS) if (pattern.test(fact)) await page.locator(target).first().click();
    await expect.poll(shown, LOADING).toMatch(new RegExp(asWordedNow(fact)));
  }
  expect(await shown()).not.toMatch(/differs from the one|may end differently/);
}
