/** An embed fits into its host page: it follows the theme, and never moves the text below it. */
import type { Page } from "@playwright/test";
import { expect, test } from "./host.ts";
import { OUTAGE, releasedLink, storyLink } from "./stories.ts";

test("the element and mount() follow a theme switch that changes no attribute", async ({ page, hosts }) => {
  const style = "<style>*{transition:none!important}body:has(:checked){color:#eee;background:#111}</style>";
  const elements = ["", 'start="still"', 'start="still" theme="light"'].map(
    (more) => `<lockstep-story story="lease" ${more}></lockstep-story>`,
  );
  await page.goto(
    hosts.page(
      `${style}<input type="checkbox"><script src="${hosts.site}lockstep.js"></script><main></main>${elements.join("")}`,
    ),
  );
  await page.evaluate(() => Lockstep.mount("main", { story: "lease" }).then(() => null));
  const root = (index: number) => page.locator("iframe").nth(index).contentFrame().locator("html");
  for (const theme of ["dark", "light"]) {
    await page.getByRole("checkbox").click();
    await expect(page.locator("button img")).toHaveAttribute("src", new RegExp(`poster\\.en\\.${theme}\\.svg$`));
    for (const [index, expected] of [theme, theme, "light"].entries())
      await expect(root(index)).toHaveAttribute("data-theme", expected);
  }
});

const LONGEST = {
  title: "W".repeat(100),
  captions: [{ at: 1, heading: "word ".repeat(20), text: "word ".repeat(80) }],
};
const EMBEDS = {
  "a built-in story": 'story="pause-open-write"',
  "an own story": `s="${storyLink("e8-raft-futures", OUTAGE)}"`,
  "a story with the longest texts": `s="${storyLink("e8-raft-futures", LONGEST)}"`,
  "a scene of a built-in story": 'story="figure-8" at="scene:2"',
  "a lock run": `s="${releasedLink("e8-lock-redisson")}" start="poster"`,
  "a case": 'story="pause-fenced-write" at="1"',
};

/** The greatest height of a story in an article's column. The longest texts need more, so their stage is scaled. */
const COLUMN_HEIGHT_MAX = 680;

/** Waits until the frame has room for an unscaled stage. */
async function settled(page: Page): Promise<void> {
  const room = page.frameLocator("iframe").locator("[role=presentation]");
  const missing = (element: Element) => (element.querySelector("[inert]")?.clientHeight ?? 999) - element.clientHeight;
  await expect.poll(() => room.evaluate(missing)).toBeLessThanOrEqual(1);
}

for (const [i, [name, attributes]] of Object.entries(EMBEDS).entries())
  for (const width of [320, 360, 560, 700, 1_000]) {
    const tag = (i === 0 && width === 700) || (i === 1 && width === 360) ? [] : ["@long"];
    test(`${name} has one height at ${width} px, from its poster to its end`, { tag }, async ({ page, hosts }) => {
      // The longest texts need more than the usual window at 320 px, and only the frame may hide its bar.
      await page.setViewportSize({ width: 1_280, height: 1_200 });
      const element = `<lockstep-story style="width:${width}px" ${attributes}></lockstep-story>`;
      await page.goto(hosts.page(`<script src="${hosts.site}lockstep.js"></script>${element}`));
      if (i === 0) await expect(page.locator("button img")).toBeVisible();
      else if (name === "a story with the longest texts" && width === 700)
        await expect(page.locator("iframe")).toHaveJSProperty("clientHeight", COLUMN_HEIGHT_MAX);
      else await settled(page);
      const heights = await page
        .locator("lockstep-story")
        .evaluate(async (story: HTMLElementTagNameMap["lockstep-story"]) => {
          const seen = new Set([story.offsetHeight]);
          new ResizeObserver(() => seen.add(story.offsetHeight)).observe(story);
          const stage = await story.ready;
          await stage.set({ speed: "max" });
          await stage.until("paused");
          // The frame renders before it draws a picture, so any later change of height has been reported by then.
          await stage.picture({ as: "png", width: 200 });
          return [...seen.add(story.offsetHeight)];
        });
      expect(heights).toHaveLength(1);
      if (name !== "a case") await expect(page.frameLocator("iframe").getByRole("slider")).toBeInViewport();
    });
  }

// The browser reports the missing files, so this page is not watched.
test("a site that hosts only lockstep.js and embed.html still plays", async ({ context, hosts }) => {
  const page = await context.newPage();
  await page.route(/\/(?:player|story)[/.]/, (route) => route.fulfill({ status: 404 }));
  await hosts.mount(page, { story: "lease" });
  await expect(page.locator("iframe")).toHaveAttribute("src", /\/embed\.html#/);
  expect(await page.evaluate(() => mounted.seek("scene:2"))).toMatchObject({ step: 2 });
});

// The browser reports the 404 pages, so this page is not watched.
test("story URLs open with trailing punctuation, or with an escaped #", async ({ context, baseURL }) => {
  const page = await context.newPage();
  for (const [path, title] of [
    ["?story=figure-8).", /^Commit rule/],
    ["story/figure-8/).", /^Commit rule/],
    ["embed.html#story=figure-8.", /A majority had it/],
    [`%23s=${storyLink("e8-raft-futures", OUTAGE)}`, OUTAGE.title],
  ] as const) {
    await page.goto(`${baseURL}/${path}`, { waitUntil: "commit" });
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(title);
  }
});
