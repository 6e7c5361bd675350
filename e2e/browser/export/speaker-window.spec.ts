/** The speaker window of each kind of offline file, compared with the site's. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { download } from "../annotate/editor.ts";
import { expect, test } from "../installed.ts";

const STORY = "crash-the-leader";

test.use({ viewport: { width: 1_280, height: 720 }, reducedMotion: "reduce" });

/** The box, type size and colours of each visible element. Texts are left out, because the clocks run. */
const lookOf = (root: Element) =>
  [...root.querySelectorAll(":not(iframe, time)")]
    .filter((element) => element.checkVisibility() && element.closest("body > div > header") === null)
    .map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const { fontSize, color, backgroundColor, fill } = getComputedStyle(element);
      return [element.tagName, ...[x, y, width, height].map(Math.round), fontSize, color, backgroundColor, fill].join();
    });

async function openNotes(page: Page, url: string): Promise<Page> {
  await page.goto(url);
  await expect(page.getByRole("main")).toHaveAttribute("data-stands", "1");
  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await expect(notes.getByRole("heading", { level: 3 })).toBeInViewport({ ratio: 1 });
  await expect(notes.locator("footer ol")).toBeInViewport({ ratio: 1 });
  await expect(notes.locator("div:has(> iframe)")).toBeInViewport({ ratio: 1 });
  // The small copy is laid out exactly like the slide.
  const slideAndCopy = () =>
    Promise.all([page.locator("main"), notes.frameLocator("iframe").locator("main")].map((it) => it.evaluate(lookOf)));
  await expect(async () => {
    const [slide, copy] = await slideAndCopy();
    expect(copy).toEqual(slide);
  }).toPass();
  return notes;
}

test("the speaker window looks the same on the site and in each offline file", async ({ page, installed }) => {
  await page.goto(`/?story=${STORY}&autoplay=0`);
  await page.getByRole("button", { name: "Share" }).click();
  const downloaded = await download(page, /Download as HTML/, installed.folder);
  expect(installed.lockstep("export", STORY, "out.html")).toMatchObject({ status: 0 });

  const expected = await (await openNotes(page, `/?present&story=${STORY}`)).locator("body").evaluate(lookOf);
  for (const url of [
    `${pathToFileURL(downloaded).href}#present`,
    `${pathToFileURL(join(installed.folder, "out.html")).href}#present`,
    `${pathToFileURL(join(installed.root, "dist/talk.html")).href}#story=${STORY}`,
  ]) {
    const notes = await openNotes(page, url);
    await expect.poll(() => notes.locator("body").evaluate(lookOf), { message: url }).toEqual(expected);
  }
});
