/** The views of reveal.js that move and copy slides: its scroll view, which phones get, and its PDF export. */
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { stopsOf } from "../../../app/playback/replay/stops.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { variantOf } from "../tiers.ts";
import { expect, type Hosts, test } from "./host.ts";
import { OUTAGE, storyLink } from "./stories.ts";

interface Story {
  readonly name: string;
  readonly named: string;
  /** Their names, in order. */
  readonly stops: readonly string[];
}

const builtIn = (id: string): Story => ({
  name: id,
  named: id,
  stops: NARRATED_STORIES.flatMap((story) => (story.id === id ? stopsOf(story.script) : [])).map((_, i) =>
    String(i + 1),
  ),
});
const OWN: Story = {
  name: "an own story",
  named: `s=${storyLink("e8-raft-futures", OUTAGE)}`,
  stops: ["start", "1", "2", "3", "end"],
};
const [PORTRAIT, LANDSCAPE] = [
  { width: 390, height: 844 },
  { width: 844, height: 390 },
];
const BLACK = readFileSync(new URL("../../../node_modules/reveal.js/dist/theme/black.css", import.meta.url), "utf8");

/** A black deck of three slides, with the story in the middle. */
function deckOf(hosts: Hosts, { named }: Story, isPlugin = false, settings = ""): string {
  const script = `<script src="${hosts.site}lockstep-reveal.js"></script>`;
  const start = isPlugin
    ? `new Reveal({ plugins: [RevealLockstep()], ${settings} }).initialize()`
    : `Reveal.initialize({ ${settings} })`;
  hosts.file("black.css", BLACK);
  return hosts.page(`<meta name="viewport" content="width=device-width">
    <link rel="stylesheet" href="${hosts.examples}deck/reveal/reveal.css"><link rel="stylesheet" href="black.css">
    <div class="reveal"><div class="slides">
      <section>First</section><section data-lockstep="${named}">${script}</section><section>Last</section>
    </div></div>
    <script src="${hosts.examples}deck/reveal/reveal.js"></script><script>${start}</script>`);
}

const mainOf = (slide: Locator): Locator => slide.frameLocator("iframe").locator("main");

const hasSavedPosition = (): boolean =>
  sessionStorage.getItem("reveal-scroll-top") === String(document.querySelector(".reveal-viewport")?.scrollTop);

async function stepTo(page: Page, stop: number | string): Promise<void> {
  await page.keyboard.press("PageDown");
  await expect(mainOf(page.locator("section.present"))).toHaveAttribute("data-stands", String(stop));
}

test.use({ contextOptions: { reducedMotion: "reduce" } });

for (const { story, viewport, query = "", isPlugin = false, tag = [] } of [
  { story: OWN, viewport: PORTRAIT },
  { story: builtIn("figure-8"), viewport: PORTRAIT, isPlugin: true, tag: ["@long"] },
  {
    story: builtIn("pause-open-write"),
    viewport: { width: 1_280, height: 720 },
    query: "?view=scroll",
    tag: ["@long"],
  },
])
  test(`the scroll view plays every scene of ${story.name} at ${viewport.width} px`, { tag }, async ({
    page,
    hosts,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto(deckOf(hosts, story, isPlugin) + query);
    await expect(page.locator(".scroll-snap-point")).toHaveCount(story.stops.length + 2);
    for (const stop of story.stops) await stepTo(page, stop);
    await expect(page.locator("iframe")).toBeInViewport({ ratio: 0.99 });
    expect(await mainOf(page.locator("section.present")).evaluate(() => innerWidth)).toBeLessThan(viewport.width);
    await page.keyboard.press("PageDown");
    await expect(page.locator("section.present")).toHaveText("Last");
  });

test(
  "a story goes on playing after the phone is turned",
  variantOf("the scroll view plays"),
  async ({ page, hosts }) => {
    await page.setViewportSize(LANDSCAPE);
    await page.goto(`${deckOf(hosts, builtIn("figure-8"))}#/1`);
    await expect(mainOf(page.locator("section.present"))).toHaveAttribute("data-stands", "1");
    // The frame draws its first scene before the deck has connected to it, and has made a fragment of each scene.
    await expect(page.locator(".lockstep-scene")).toHaveCount(builtIn("figure-8").stops.length - 1);
    for (const viewport of [PORTRAIT, LANDSCAPE, PORTRAIT]) {
      await page.setViewportSize(viewport);
      await expect(page.locator(".scroll-page")).toHaveCount(viewport === PORTRAIT ? 3 : 0);
      const main = mainOf(page.locator("section.present"));
      await expect(main).toHaveAttribute("data-stands");
      await stepTo(page, Number(await main.getAttribute("data-stands")) + 1);
      await expect(page.locator("iframe")).toBeInViewport({ ratio: 0.99 });
      // The deck saves its scroll position a little later, and loses its place if the phone is turned before that.
      if (viewport === PORTRAIT) await page.waitForFunction(hasSavedPosition);
    }
  },
);

for (const { story, isPlugin = false, tag = [] } of [
  { story: OWN },
  { story: builtIn("pause-open-write"), isPlugin: true, tag: ["@long"] },
  { story: builtIn("figure-8"), tag: ["@long"] },
])
  test(`?print-pdf has a page for each scene of ${story.name}`, { tag }, async ({ page, hosts }) => {
    await page.goto(`${deckOf(hosts, story, isPlugin)}?print-pdf`);
    const slides = page.locator(".pdf-page [data-lockstep]");
    await expect(slides).toHaveCount(story.stops.length);
    for (const [i, slide] of (await slides.all()).entries()) {
      await expect(slide).not.toHaveAttribute("aria-busy");
      await expect(mainOf(slide)).toHaveAttribute("data-stands", story.stops[i]!);
    }
    const pdf = await page.pdf({ preferCSSPageSize: true });
    expect(pdf.toString("latin1").match(/\/Type \/Page\b/g)).toHaveLength(story.stops.length + 2);
    await page.emulateMedia({ media: "print" });
    await expect(mainOf(slides.last())).toHaveCSS("print-color-adjust", "exact");
  });

test("?print-pdf numbers the pages of a story as the deck numbers those of fragments", async ({ page, hosts }) => {
  await page.goto(`${deckOf(hosts, OWN, false, "slideNumber: 'c'")}?print-pdf`);
  const later = Array.from({ length: OWN.stops.length - 1 }, (_, i) => `2.${i + 1}`);
  await expect(page.locator(".slide-number-pdf")).toHaveText(["1", "2", ...later, "3"]);
});

test("?print-pdf has only the last scene if fragments get no pages", async ({ page, hosts }) => {
  await page.goto(`${deckOf(hosts, OWN, false, "pdfSeparateFragments: false")}?print-pdf`);
  await expect(mainOf(page.locator(".pdf-page [data-lockstep]"))).toHaveAttribute("data-stands", "3");
  await expect(page.locator(".pdf-page")).toHaveCount(3);
});

test("the deck's arrows do not cover the scene counter", async ({ page, hosts }) => {
  await page.setViewportSize({ width: 1_280, height: 720 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${deckOf(hosts, OWN)}#/1/0/0`);
  const slide = page.locator("[data-lockstep]");
  await expect(mainOf(slide)).toHaveAttribute("data-stands", "1");
  const frame = (await slide.locator("iframe").boundingBox())!;
  const arrow = (await page.locator(".navigate-left").boundingBox())!;
  expect(frame.x + frame.width).toBeLessThanOrEqual(arrow.x + 1);
  expect(frame.width).toBeGreaterThan(1_000);
});
