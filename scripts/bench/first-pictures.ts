/**
 * Benchmarks each link of the header, and a lesson, on slow 4G: when its picture appears, when a first click has taken
 * effect, and when its simulation starts.
 */
import { present } from "../../engine/base/assert.ts";
import { type Measurement, median, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";
import { SLOW_4G } from "./story.ts";

/** Elements are named by CSS selectors. */
interface Landing {
  /** Finds the link in the header. */
  readonly link: string;
  /** Is added to that link's URL. It may also be a path below that. */
  readonly query?: string;
  readonly picture: string;
  /** Whether the start of the page's simulation is timed too. */
  readonly isStartTimed?: boolean;
  /** It is clicked as soon as it is there. */
  readonly click?: { readonly target: string; readonly effect: string };
}

const crash = (target: string): NonNullable<Landing["click"]> => ({ target, effect: "[data-look=down]" });

/** The bar says that the simulation is starting until it has started. */
const STARTED = "#root:has([data-member], [data-belief]) [data-control] section:has(output):not(:has([role=status]))";

const HOME = {
  link: ".brand",
  picture: ".still, [data-look=leader]",
  isStartTimed: true,
  click: crash("[data-member][data-look=leader], button[data-crashes]"),
};

const LESSON = {
  link: ".brand",
  picture: ".opening, [data-picture]",
  click: crash("[data-member][data-look=leader]"),
};

export const LANDINGS = {
  home: HOME,
  chinese: { ...HOME, query: "?lang=zh-CN" },
  learn: { link: "[href*=stories]", picture: "#own-program" },
  raft: { link: "[href*=raft]", picture: ".still, [data-member]", click: crash("[data-member]") },
  etcd: {
    link: "[href*=etcd]",
    picture: ".still, #console-line",
    click: { target: "[data-picture] [data-member], [data-sandbox=etcd] [data-member]", effect: "[data-look=down]" },
  },
  locks: {
    link: "[href*=locks]",
    picture: "[data-belief]",
    isStartTimed: true,
    click: { target: "[aria-label='Pause A']", effect: "[aria-label='Resume A']" },
  },
  lesson: { ...LESSON, query: "?story=fair-lock" },
  "lesson-page": { ...LESSON, query: "story/fair-lock/" },
  docs: { link: "[href*=docs]", picture: "main h1" },
} satisfies Record<string, Landing>;

const VISITS = 3;

/** Milliseconds from navigation. */
export type Times = Record<"picture" | "click" | "motion", number>;

type Watched = Pick<Landing, "picture" | "click">;
type Seen = Omit<Times, "motion">;

/** Runs in the page. A time is that of the frame after the one in which the element appears. */
function watch({ picture, click }: Watched): void {
  const shown = (selector: string): Promise<Element> =>
    new Promise((resolve) => {
      const look = (): void => {
        const found = document.querySelector(selector);
        requestAnimationFrame(found === null ? look : () => resolve(found));
      };
      requestAnimationFrame(look);
    });
  const answered = async (): Promise<number> => {
    if (click === undefined) return 0;
    (await shown(click.target)).dispatchEvent(new MouseEvent("click", { bubbles: true }));
    await shown(click.effect);
    return performance.now();
  };
  void Promise.all([shown(picture).then(() => performance.now()), answered()]).then(([first, second]) =>
    Object.assign(globalThis, { seen: { picture: first, click: second } }),
  );
}

/** A build's own header says where its link leads. */
async function urlOf({ site, newPage }: BrowserFixture, link: string): Promise<string> {
  const { page, context } = await newPage();
  await page.goto(`${site.address}stories/`);
  const href = await page.locator(`header a${link}`).first().getAttribute("href");
  await context.close();
  return new URL(present(href, link), `${site.address}stories/`).href;
}

async function visit(fixture: BrowserFixture, url: string, watched: Watched): Promise<Seen> {
  const { page, cdp, context } = await fixture.newPage();
  await cdp.send("Network.enable");
  await cdp.send("Network.emulateNetworkConditions", SLOW_4G);
  await page.addInitScript(watch, watched);
  await page.goto(url, { waitUntil: "commit" });
  const seen = await page.waitForFunction(() => (globalThis as { seen?: Seen }).seen);
  const times = (await seen.jsonValue()) as Seen;
  await context.close();
  return times;
}

export async function land(fixture: BrowserFixture, landing: Landing): Promise<Record<keyof Times, Measurement>> {
  const url = (await urlOf(fixture, landing.link)) + (landing.query ?? "");
  const visits: Times[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    // A waiting click delays the start, so the start has a visit of its own.
    const motion = landing.isStartTimed ? (await visit(fixture, url, { picture: STARTED })).picture : 0;
    visits.push({ ...(await visit(fixture, url, landing)), motion });
  }
  const measured = (what: keyof Times): Measurement => {
    const times = visits.map((one) => one[what]);
    return { value: median(times), note: `from navigation, on slow 4G; cold cache, ${spread(times)}` };
  };
  return { picture: measured("picture"), click: measured("click"), motion: measured("motion") };
}
