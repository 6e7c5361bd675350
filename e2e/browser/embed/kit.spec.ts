/** "Download kit", used as a writer would: download, unzip next to a page, and paste. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FrameLocator, Page } from "@playwright/test";
import { unzipSync } from "fflate";
import { listFiles, readText, write } from "../../../scripts/lib/files.ts";
import { chooseInMenu } from "../header.ts";
import { SITE } from "../site.ts";
import { variantOf } from "../tiers.ts";
import { expect, serveFolder, test } from "./host.ts";
import { writePage } from "./post.ts";
import { clickInScaledFrame } from "./scaled-frame.ts";
import { OUTAGE, releasedLink, storyLink } from "./stories.ts";

interface Subject {
  readonly url: string;
  /** The choice under "Show", unless it is the default. */
  readonly show?: string;
  /** What the embed shows once it works. */
  readonly sees: RegExp;
  readonly isVariant?: boolean;
  /** What the reader does, which needs the kit's engine. Default: crash a server. */
  readonly use?: (frame: FrameLocator) => Promise<void>;
}

const ownStory = (story: object): string => `#s=${storyLink("e8-raft-futures", story)}`;
const PROGRAM = readText("e2e/stored/runtime-1/own-redis.link.txt")
  .trim()
  .replace(/^[^#]*/, "");

async function crashServer(frame: FrameLocator): Promise<void> {
  const server = frame.getByRole("button", { name: /^n1\b/ }).first();
  await expect(server).toBeVisible();
  const isOnSlide = await frame.owner().evaluate((iframe) => iframe.closest(".reveal") !== null);
  await (isOnSlide ? clickInScaledFrame(frame.owner(), server) : server.click());
  await expect(frame.getByRole("button", { name: /^n1\b.*crashed/ }).first()).toBeVisible();
}

const SUBJECTS = {
  "a story": { url: "?story=crash-the-leader&autoplay=0", sees: /leader/ },
  "a story without a turn": { url: "?story=first-election&autoplay=0", sees: /leader/, isVariant: true },
  "a case": {
    url: "?sandbox&story=three-clients-mended",
    show: "the whole story",
    sees: /the lock/,
    isVariant: true,
  },
  "your own story": { url: ownStory(OUTAGE), sees: /Made with Lockstep/, isVariant: true },
  "your own program": { url: PROGRAM, sees: /counter/i, isVariant: true },
  "a slider": {
    url: "?control=pause",
    sees: /pause/,
    isVariant: true,
    async use(frame) {
      const before = await frame.locator("body").innerText();
      await frame.getByRole("slider").first().press("Home");
      await expect(frame.locator("body")).not.toHaveText(before, { useInnerText: true });
    },
  },
  "a challenge": { url: "?challenge=leaderless", sees: /Start again/, isVariant: true },
  "a sandbox's link": { url: `#s=${releasedLink("e8-raft-own")}`, show: "this moment", sees: /n5/, isVariant: true },
  "a sandbox's parameters": {
    url: "?sandbox=raft&members=7&seed=3",
    show: "a new sandbox",
    sees: /n7/,
    isVariant: true,
  },
  "the whole stack": { url: "?sandbox=locks&stack", sees: /Raft/, isVariant: true },
} satisfies Record<string, Subject>;

/** Downloads the subject's kit, and unzips it in `blog`. */
async function takeKit(page: Page, { url, show }: Omit<Subject, "sees">, format: string, blog: string) {
  await page.goto("about:blank");
  await page.goto(`/${url}`);
  await page
    .getByRole("button", { name: /^n1\b/ })
    .or(page.getByRole("slider", { name: /pause/i }))
    .first()
    .waitFor();
  await chooseInMenu(page, "Embed");
  const dialog = page.getByRole("dialog");
  for (const name of show === undefined ? [format] : [show, format])
    await dialog.getByRole("radio", { name, exact: true }).check();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    dialog.getByRole("button", { name: "Download kit" }).click(),
  ]);
  for (const [path, content] of Object.entries(unzipSync(readFileSync(await download.path()))))
    write(join(blog, path), content);
  await dialog.getByText("What a Content-Security-Policy must allow").click();
  const policy = (await dialog.locator("code").innerText()).replaceAll("\n", " ");
  return { code: await dialog.getByLabel("Code to paste").inputValue(), policy };
}

for (const format of ["HTML", "reveal.js", "iframe"])
  for (const [name, subject] of Object.entries<Subject>(SUBJECTS))
    test(
      `${name} works in a downloaded kit as ${format}, under a sub-path and the dialog's policy`,
      {
        tag: format === "HTML" && !subject.isVariant ? [] : "@long",
      },
      async ({ page }, { outputDir }) => {
        const blog = join(outputDir, "blog");
        const { code, policy } = await takeKit(page, subject, format, blog);
        const posters = listFiles(join(blog, "lockstep")).filter((path) => path.endsWith(".svg"));
        for (const path of posters) expect(readText(blog, "lockstep", path), path).toBe(readText(SITE, path));

        await writePage(blog, code);
        const site = await serveFolder(
          outputDir,
          new Map([["content-security-policy", `default-src 'none'; ${policy}`]]),
        );
        await page.goto(`${site}blog/post.html`);
        const hasImage = format === "HTML" && code.includes("<img");
        if (hasImage) await page.getByRole("button", { name: /Play/ }).click();
        const frame = page.frameLocator("iframe");
        await expect(frame.locator("#root")).toContainText(subject.sees);
        const poster = frame.getByRole("button", { name: /^Play(, \d+ s)?: / });
        // Only a story waits on its poster, and not on a slide. Anything else shows that button just while it loads.
        const isStory = /\bstory=|\.lockstep\.json/.test(code);
        if (isStory && !hasImage && format !== "reveal.js") await poster.click();
        await expect(poster).toHaveCount(0);
        await (subject.use ?? crashServer)(frame);
      },
    );

test(
  "a second kit is unzipped over the first, and both stories play in a deck on disk",
  variantOf("a kit plays its stories, grows"),
  async ({ page, context }, { outputDir }) => {
    const namesake = { ...OUTAGE, captions: [{ at: 0.5, heading: "Another day." }] };
    const first = await takeKit(page, { url: ownStory(OUTAGE) }, "reveal.js", outputDir);
    const second = await takeKit(page, { url: ownStory(namesake) }, "reveal.js", outputDir);
    // The browser logs that a page on disk cannot fetch, so this page is not watched.
    const deck = await context.newPage();
    await deck.emulateMedia({ reducedMotion: "reduce" });
    await deck.goto(await writePage(outputDir, first.code + second.code));
    // A story draws its title before the deck learns of its steps, and a key in between would be lost.
    await expect(deck.locator(".reveal.ready section:has(.fragment)")).toHaveCount(2);
    const headings = [...OUTAGE.captions.map(({ heading }) => heading), OUTAGE.title];
    for (const [i, ofStory] of [headings, ["Another day."]].entries()) {
      const heading = deck.locator("iframe").nth(i).contentFrame().locator("h1");
      await expect(heading).toHaveText(OUTAGE.title);
      for (const next of ofStory) {
        await deck.keyboard.press("PageDown");
        await expect(heading).toHaveText(next);
      }
      await deck.keyboard.press("PageDown");
    }
  },
);
