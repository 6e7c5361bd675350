/** Links as they reach people: with a sentence around them, cut, twice, in a frame. */
import { encodeLink } from "../../app/shared/link/link.ts";
import { FIRST_SPEC } from "../../app/playback/live/subjects.ts";
import { SECOND } from "../../engine/index.ts";
import { Run } from "../../engine/run/run.ts";
import { leader, virtualTime } from "../browser/cluster.ts";
import { EMBED_FILE, expect, test } from "../browser/harness.ts";
import { HAS_V7, linkNamed, NO_V7 } from "./corpus.ts";
import { arrive } from "./page-facts.mjs";
import { chooseInMenu } from "../browser/header.ts";

const OLD = linkNamed("raft-split").address;
const AT = 1_120_000;

async function todays(): Promise<string> {
  const run = new Run(FIRST_SPEC);
  await run.advance(AT);
  const link = await encodeLink({
    spec: run.spec,
    commands: [],
    n: run.position.n,
    at: AT,
    hash: run.hash,
    view: { tab: "events" },
  });
  if (!link.ok) throw new Error(link.problem.why);
  return `#${link.value}`;
}

const NEW = await todays();

for (const [whose, link] of Object.entries({ "today's": NEW, "engine 7's": OLD }))
  test(`${whose} link opens after a chat app mangles it, reopens on a second click, and is reported when truncated`, async ({
    page,
  }) => {
    await page.goto(`/#${link.slice(0, 60).replace("=", "%3D")}%0A${link.slice(60)}).`);
    await arrive(page, AT);
    await page.getByRole("button", { name: "Step back: event" }).click();
    await expect.poll(() => virtualTime(page)).toBeLessThan(AT / SECOND);
    await page.evaluate(() => Object.assign(document.createElement("a"), { href: location.href }).click());
    await arrive(page, AT);
    await page.evaluate((cut) => location.assign(cut), link.slice(0, 100));
    await expect(page.getByText("The link is incomplete.")).toBeVisible();
  });

for (const [whose, link] of Object.entries({ "today's": NEW, "engine 7's": OLD }))
  test(`${whose} link waits a minute for a worker without reporting a failure`, async ({ page }) => {
    await page.clock.install();
    // What the page says to its worker gets there only after the minute.
    await page.addInitScript(() => {
      const up = new Promise((resolve) => addEventListener("up", resolve));
      window.Worker = class extends Worker {
        override postMessage(message: unknown): void {
          document.documentElement.dataset["asked"] = "";
          void up.then(() => super.postMessage(message));
        }
      };
    });
    await page.goto(`/${link}`);
    await expect(page.locator("html[data-asked]")).toBeAttached();
    await page.clock.runFor(60_000);
    await page.evaluate(() => dispatchEvent(new Event("up")));
    await arrive(page, AT);
    await expect(page.getByRole("slider", { name: /^(Playback position|Shown moment)$/ })).toBeVisible();
    await expect(page.getByText("Web Workers are unavailable here")).toHaveCount(0);
  });

test("reopening a link restores its tab", async ({ page }) => {
  await page.goto(`/${NEW}`);
  await expect(page.getByRole("button", { name: "Events", expanded: true })).toBeInViewport();
  await chooseInMenu(page, "Settings");
  await page.goto(`/${NEW}`);
  await expect(page.getByRole("button", { name: "Events", expanded: true })).toBeInViewport();
});

test("the single-file build on disk reruns an older link with the current engine", async ({ page }) => {
  await page.goto(EMBED_FILE + OLD);
  await arrive(page, AT);
  await expect(page.getByText("it may end differently")).toBeVisible();
});

test("in a sandboxed frame, an older link loads its engine and offers a rerun with the current one", async ({
  page,
  baseURL,
}) => {
  test.skip(!HAS_V7, NO_V7);
  await page.setContent(
    `<iframe sandbox="allow-scripts" width="900" height="480" src="${baseURL}/embed.html${OLD}"></iframe>`,
  );
  const frame = page.frameLocator("iframe");
  await expect(leader(frame)).toHaveCount(1);
  await frame.getByRole("link", { name: "Rerun it with the current release" }).click();
  await expect(frame.getByText("it may end differently")).toBeVisible();
});
