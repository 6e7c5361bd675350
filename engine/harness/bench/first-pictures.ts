/** Benchmarks each link of the header on slow 4G: when its picture appears, and when a first click has taken effect. */
import { present } from "../../base/assert.ts";
import { type Measurement, median, spread } from "./benchmark.ts";
import type { BrowserFixture } from "./browser.ts";
import { SLOW_4G } from "./story.ts";

/** Each is a CSS selector. */
interface Landing {
  /** Finds the link in the header. */
  readonly link: string;
  readonly picture: string;
  /** It is clicked as soon as it is there. */
  readonly click?: { readonly target: string; readonly effect: string };
}

const crash = (target: string): NonNullable<Landing["click"]> => ({ target, effect: "[data-look=down]" });

export const LANDINGS = {
  home: { link: ".brand", picture: ".still, [data-look=leader]", click: crash("[data-member][data-look=leader]") },
  learn: { link: "[href*=stories]", picture: "#own-program" },
  raft: { link: "[href*=raft]", picture: "[data-member]", click: crash("[data-member]") },
  etcd: {
    link: "[href*=etcd]",
    picture: "#console-line",
    click: { target: "[data-picture] [data-member], [data-sandbox=etcd] [data-member]", effect: "[data-look=down]" },
  },
  locks: {
    link: "[href*=locks]",
    picture: "[data-belief]",
    click: { target: "[aria-label='Pause A']", effect: "[aria-label='Resume A']" },
  },
  docs: { link: "[href*=docs]", picture: "main h1" },
} satisfies Record<string, Landing>;

const VISITS = 3;

/** Milliseconds from navigation. */
type Times = Record<"picture" | "click", number>;

/** Runs in the page. A time is that of the frame after the one in which the element appears. */
function watch({ picture, click }: Landing): void {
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

export async function land(fixture: BrowserFixture, landing: Landing): Promise<Record<keyof Times, Measurement>> {
  const url = await urlOf(fixture, landing.link);
  const visits: Times[] = [];
  for (let i = 0; i < VISITS; i += 1) {
    const { page, cdp, context } = await fixture.newPage();
    await cdp.send("Network.enable");
    await cdp.send("Network.emulateNetworkConditions", SLOW_4G);
    await page.addInitScript(watch, landing);
    await page.goto(url, { waitUntil: "commit" });
    const seen = await page.waitForFunction(() => (globalThis as { seen?: Times }).seen);
    visits.push((await seen.jsonValue()) as Times);
    await context.close();
  }
  const measured = (what: keyof Times): Measurement => {
    const times = visits.map((one) => one[what]);
    return { value: median(times), note: `from navigation, on slow 4G; cold cache, ${spread(times)}` };
  };
  return { picture: measured("picture"), click: measured("click") };
}
