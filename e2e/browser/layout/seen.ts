/** Checks that parts can be seen without scrolling. Playwright calls a part visible even if it is clipped or covered. */
import type { Locator } from "@playwright/test";
import { expect } from "../harness.ts";

/** Runs in the page. Tests the centre of each element, and a point just inside each of its edges. */
function unseen(elements: readonly Element[]): string[] {
  if (elements.length === 0) return ["nothing matches"];
  return elements.flatMap((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const x = (left + right) / 2;
    const y = (top + bottom) / 2;
    const points = [
      [x, y],
      [left + 2, y],
      [right - 2, y],
      [x, top + 2],
      [x, bottom - 2],
    ] as const;
    const other = points
      .map((point) => document.elementFromPoint(point[0], point[1]))
      .find((hit) => !element.contains(hit));
    if (other === undefined) return [];
    return `“${element.textContent.slice(0, 30)}” ${other === null ? "is out of view" : `gives way to ${other.outerHTML.slice(0, 70)}`}`;
  });
}

export async function expectSeen(parts: Locator, moment: string): Promise<void> {
  await expect.poll(() => parts.evaluateAll(unseen), { message: moment }).toEqual([]);
}

/** The smallest font size of the visible text, in pixels. */
export function smallestType(root: Locator): Promise<number> {
  return root.evaluate((element) => {
    const hasText = (one: Element): boolean =>
      [...one.childNodes].some((node) => node instanceof Text && node.data.trim() !== "");
    const texts = [...element.querySelectorAll("*")].filter(
      (one) => hasText(one) && one.getBoundingClientRect().width > 1,
    );
    return Math.min(...texts.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)));
  });
}

/** A word has a letter or a digit. */
export function visibleWords(root: Locator): Promise<number> {
  return root.evaluate((element) => {
    const shown = [...element.querySelectorAll("*")].filter((one) => {
      const { width, bottom } = one.getBoundingClientRect();
      return (
        one.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
        width > 1 &&
        bottom > 0 &&
        !one.closest(".sr-only")
      );
    });
    const texts = shown.flatMap((one) =>
      [...one.childNodes].flatMap((node) => (node instanceof Text ? node.data : [])),
    );
    return texts
      .join(" ")
      .split(/\s+/)
      .filter((word) => /[\p{L}\d]/u.test(word)).length;
  });
}
