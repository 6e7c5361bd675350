/** Checks that every kind of embed fits a slide and an article's column, without scrolling. */
import type { Frame, Page, ViewportSize } from "@playwright/test";
import type { StoryElement } from "../../../app/sdk/element.ts";
import { builtIn, CHALLENGE_IDS } from "../../../app/shared/challenge/open.ts";
import { present } from "../../../engine/base/assert.ts";
import { SECOND } from "../../../engine/base/units.ts";
import { actionsOf, type BreakChallenge } from "../../../engine/api/challenge.ts";
import type { RecordedAction } from "../../../engine/api/replay.ts";
import { NARRATED_STORIES } from "../../../engine/story/catalog.ts";
import { SLIDERS } from "../../../engine/story/sliders/index.ts";
import { expect, test } from "../embed/host.ts";
import { OUTAGE, storyLink } from "../embed/stories.ts";
import { storedText } from "../../stored/stored.ts";
import { atEachSize, expectCleanLayout } from "./check.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

interface Place {
  readonly attributes: string;
  /** The embed is as wide as the window, and must not be higher. */
  readonly sizes: readonly [ViewportSize, ...ViewportSize[]];
}

const PLACES: Readonly<Record<string, Place>> = {
  slide: {
    attributes: 'size="talk" keys="slide" start="still"',
    // The second is the frame's size in reveal.js's default deck, in a window of the first size.
    sizes: [
      { width: 1280, height: 720 },
      { width: 1041, height: 700 },
    ],
  },
  column: { attributes: "", sizes: [{ width: 720, height: 800 }] },
};

/** Takes the embed through the moments at which its layout is checked. */
type Tour = (page: Page, check: (moment: string) => Promise<void>) => Promise<void>;

const seek = (page: Page, to: Parameters<StoryElement["seek"]>[0]): Promise<unknown> =>
  page.evaluate((mark) => mounted.seek(mark), to);

const frameOf = (page: Page): Frame => present(page.frames()[1], "the embed's frame");

const eachScene: Tour = async (page, check) => {
  for (const step of await page.evaluate(() => mounted.ready.steps)) {
    await seek(page, step);
    await check(String(step));
  }
};

const atBothEnds =
  (values: readonly number[]): Tour =>
  async (page, check) => {
    await check("default");
    for (const end of [Math.min(...values), Math.max(...values)]) {
      await page.evaluate((value) => mounted.set({ value }), end);
      await check(`value ${end}`);
    }
  };

const whileRunning: Tour = async (page, check) => {
  for (const seconds of [1, 6]) {
    await seek(page, seconds);
    await expect(frameOf(page).locator("main")).toContainText("n1");
    await check(`${seconds} s`);
  }
};

const solving =
  (challenge: BreakChallenge): Tour =>
  async (page, check) => {
    await check("start");
    let now = 0;
    for (const { at, command } of actionsOf(challenge, challenge.solution ?? []) as RecordedAction[]) {
      // Going back would discard the moves of the same instant.
      if (at > now) await seek(page, at / SECOND);
      now = at;
      await page.evaluate((move) => mounted.do(JSON.parse(move)), JSON.stringify(command));
    }
    await check("last move");
    await seek(page, challenge.plot.endsAt);
    await expect(frameOf(page).getByRole("region", { name: "Solved" })).toBeVisible();
    await check("solved");
  };

type Embed = readonly [name: string, attributes: string, tour: Tour];

function challengeEmbeds(id: string): Embed[] {
  const named = builtIn(id);
  const challenge = present(named.ok ? named.value.challenge : undefined, id);
  return challenge.kind === "break" ? [[`challenge ${id}`, `challenge="${id}"`, solving(challenge)]] : [];
}

const EMBEDS: readonly Embed[] = [
  ["a user's story", `s="${storyLink("e8-raft-futures", OUTAGE)}"`, eachScene],
  ["a user's program", 'src="program.json"', eachScene],
  ["case cut-off-mutex", 'story="cut-off-mutex"', whileRunning],
  ["the whole stack", 'sandbox="locks" stack', whileRunning],
  ["the whole stack of etcd", 'sandbox="etcd" stack', whileRunning],
  ...["raft", "etcd", "locks"].map((id): Embed => [`sandbox ${id}`, `sandbox="${id}"`, whileRunning]),
  ...CHALLENGE_IDS.flatMap(challengeEmbeds),
  ...SLIDERS.map(({ name, values }): Embed => [`slider ${name}`, `control="${name}"`, atBothEnds(values)]),
  ...NARRATED_STORIES.map(({ id }): Embed => [`story ${id}`, `story="${id}"`, eachScene]),
];

const SAMPLE = ["challenge lose-a-write fits a column", "a user's program fits a slide"];

/** Runs in the frame. A list or a console may scroll, but no region that takes most of the embed's height. */
function scrollingRegions(): string[] {
  return [...document.querySelectorAll("*")]
    .filter((region) => region.clientHeight > innerHeight / 2 && getComputedStyle(region).overflowY === "auto")
    .map((region) => region.scrollHeight - region.clientHeight)
    .filter((pixels) => pixels > 2)
    .map((pixels) => `scrolls by ${pixels} px`);
}

/** Runs in the frame. The check of the text misses a lock that covers only the corner of a client's card. */
function coveredCards(): string[] {
  const stage = document.querySelector("[data-layout=pair], [data-layout=row], [data-layout=crowd]");
  const lock = stage?.querySelector(":scope > div")?.getBoundingClientRect();
  return [...(stage?.querySelectorAll(":has(> [data-part=belief])") ?? [])]
    .filter((card) => card.getBoundingClientRect().top < (lock?.bottom ?? 0) - 1)
    .map((card) => `the lock covers ${card.ariaLabel}`);
}

for (const [name, attributes, tour] of EMBEDS)
  for (const [placeName, place] of Object.entries(PLACES)) {
    const title = `${name} fits a ${placeName}`;
    test(title, { tag: SAMPLE.includes(title) ? [] : ["@long"] }, async ({ page, hosts }) => {
      hosts.file("program.json", storedText("own-story.lockstep.json"));
      await page.setViewportSize(place.sizes[0]);
      await page.goto(
        hosts.page(`<body style="margin:0"><script src="${hosts.site}lockstep.js"></script>
          <lockstep-story ${attributes} ${place.attributes}></lockstep-story>`),
      );
      await page.locator("lockstep-story").evaluate(async (element: StoryElement) => {
        globalThis.mounted = await element.ready;
      });
      const frame = frameOf(page);
      await expect(frame.locator("main")).toBeVisible();
      // A slide hides the lanes' future under a veil, which is no defect.
      await frame.locator("main").evaluate((main) => main.style.setProperty("--veil", "0%"));
      await tour(page, (moment) =>
        atEachSize(page, place.sizes, async () => {
          await expectCleanLayout(page, `${name}, ${moment}`, frame);
          const defects = [...(await frame.evaluate(scrollingRegions)), ...(await frame.evaluate(coveredCards))];
          expect.soft(defects.map((defect) => `${name}, ${moment}: ${defect}`)).toEqual([]);
          expect.soft(await frame.evaluate(() => innerHeight)).toBeLessThanOrEqual(place.sizes[0].height);
        }),
      );
    });
  }
