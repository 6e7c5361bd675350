import type { Locator } from "@playwright/test";

/** reveal.js scales its slides, and Playwright ignores that scale when it aims a click into a cross-origin frame. */
export async function clickInScaledFrame(iframe: Locator, target: Locator): Promise<void> {
  const box = await iframe.evaluate((frame) => frame.getBoundingClientRect().toJSON() as DOMRect);
  const [x, y] = await target.evaluate((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    return [(left + width / 2) / innerWidth, (top + height / 2) / innerHeight] as const;
  });
  await iframe.page().mouse.click(box.x + x * box.width, box.y + y * box.height);
}
