/** A user's own run in an embed: from a link, from a file, and as a slide. */
import { pathToFileURL } from "node:url";
import { AxeBuilder } from "@axe-core/playwright";
import type { Page } from "@playwright/test";
import { LINK_LIMITS } from "../../../engine/index.ts";
import { write } from "../../../scripts/lib/files.ts";
import { unpack } from "../../stored/page-facts.mjs";
import { DIST, eventsOf, expect, test } from "./host.ts";
import { OUTAGE, releasedLink, storyFile, storyLink } from "./stories.ts";

const RUN = "e8-raft-futures";
const POSTER = { name: /^Play(, \d+ s)?: / };
const readyOf = (page: Page) => page.evaluate(() => mounted.ready);
const playToEnd = (page: Page) =>
  page.evaluate(() => mounted.set({ speed: "max" }).then(() => mounted.until("paused")));

test("a story file plays with its title and captions as plain text, and its link keeps everything and is labelled", async ({
  page,
  hosts,
}) => {
  hosts.file("outage.lockstep.json", storyFile(RUN, OUTAGE));
  await hosts.mount(page, { src: "outage.lockstep.json", site: hosts.site.slice(0, -1) });
  const frame = page.frameLocator("iframe");
  expect(await readyOf(page)).toMatchObject({
    title: OUTAGE.title,
    steps: ["start", "step:1", "step:2", "step:3", "end"],
  });
  await expect(frame.locator("hgroup")).toHaveText(`${OUTAGE.title}Made with Lockstep`);
  const caption = frame.locator("[aria-atomic]");
  await expect(caption).toHaveText(`A follower dies. ${OUTAGE.captions[1].text}`);
  await expect(frame.getByRole("button", POSTER)).toBeVisible();
  await expect.poll(() => page.workers()).toEqual([]);
  expect((await new AxeBuilder({ page }).include("iframe").analyze()).violations).toEqual([]);

  await page.evaluate(() => mounted.seek(0.1));
  await expect(caption).toHaveText("Start");
  expect(await page.evaluate(() => mounted.seek("scene:3"))).toMatchObject({ at: 2, step: 3 });
  const link = await page.evaluate(() => mounted.link());
  expect(unpack(link)).toMatchObject({ story: OUTAGE, name: "a follower dies", futures: [{ name: "领导者 <dies>" }] });

  await page.evaluate(() => mounted.seek(1).then(() => mounted.do({ type: "crash", process: "leader" })));
  await expect(frame.locator("main")).not.toContainText("outage");
  const fullPage = await frame.getByRole("link").getAttribute("href");

  await page.evaluate((s) => mounted.open({ s }).then(() => mounted.seek("scene:3")), link);
  await expect(frame.locator("hgroup")).toHaveText(`${OUTAGE.title}Title not written by Lockstep`);
  await expect(caption).toContainText("Caption not written by Lockstep");
  await page.goto(fullPage ?? "");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(OUTAGE.title);
});

test("a plain link with at=start has a poster, plays from its start, and stops at its moment", async ({
  page,
  hosts,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await hosts.mount(page, { s: releasedLink("e8-raft-own"), at: "start" });
  const frame = page.frameLocator("iframe");
  await expect(frame.getByRole("button", POSTER)).toBeVisible();
  await expect(frame.getByRole("button", { name: /^n5: crashed/, includeHidden: true })).toBeAttached();
  expect(await playToEnd(page)).toMatchObject({ why: "end", at: 3.086265 });
  expect(await eventsOf(page, "leader")).toContainEqual(expect.objectContaining({ id: "n5", term: 1 }));
  await expect(frame.locator("main")).not.toContainText(/written by|Made with/);
});

test("a live etcd run shows the user's commands, and a live run's link keeps its branches", async ({ page, hosts }) => {
  await hosts.mount(page, { s: releasedLink("e8-etcd-console") });
  expect((await readyOf(page)).steps).toEqual([]);
  const output = page.frameLocator("iframe").getByRole("group", { name: "Commands and their output" });
  await expect(output.getByText("get /app --prefix")).toBeInViewport();
  await expect(output).toContainText("值 two");
  const link = await page.evaluate((s) => mounted.open({ s }).then(() => mounted.link()), releasedLink(RUN));
  expect(unpack(link)).toMatchObject({ name: "a follower dies", futures: [{ n: 389 }] });
});

test("the link request is refused for a story whose branch is too long for a link", async ({ page, hosts }) => {
  const run = JSON.parse(storyFile(RUN, OUTAGE));
  run.futures[0].n = LINK_LIMITS.events + 1;
  hosts.file("large.json", JSON.stringify(run));
  await hosts.mount(page, { src: "large.json" });
  const refusal = () => page.evaluate(() => mounted.link().catch(({ rule, figures }) => [rule, figures.path]));
  expect(await refusal()).toEqual(["bad-link", "futures.0.n"]);
  await expect(page.frameLocator("iframe").getByRole("link")).toHaveCount(0);
});

test("a story file, a plain link and a case are reveal.js slides with one fragment per scene", async ({
  page,
  hosts,
}) => {
  hosts.file("outage.json", storyFile(RUN, OUTAGE));
  const slides = ["src=outage.json", `s=${releasedLink("e8-lock-pg-advisory-psql")}`, "three-clients-mended"];
  const reveal = `${hosts.site}examples/deck/reveal/reveal`;
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(
    hosts.page(`<link rel="stylesheet" href="${reveal}.css"><main class="reveal"><div class="slides">
      ${slides.map((slide) => `<section data-lockstep="${slide}"></section>`).join("")}</div></main>
      <script src="${reveal}.js"></script><script src="${hosts.site}lockstep-reveal.js"></script>
      <script>Reveal.initialize({ transition: "none" })</script>`),
  );
  await expect(page.locator("section:has(.fragment)")).toHaveCount(3);
  const slideOf = (index: number) => page.locator("iframe").nth(index).contentFrame().locator("main");
  for (const heading of [OUTAGE.title, ...OUTAGE.captions.map((caption) => caption.heading), OUTAGE.title]) {
    await expect(slideOf(0).getByRole("heading", { level: 1 })).toHaveText(heading);
    await expect(slideOf(0).getByRole("emphasis")).toHaveText(["Made with Lockstep"]);
    await page.keyboard.press("PageDown");
  }
  await expect(slideOf(1)).toHaveAttribute("data-stands", "1");
  await expect(slideOf(1)).not.toContainText(/follower|votes|leader|Loading up to/);
});

// The browser reports the failed requests, so this page is not watched.
test("a file or link that cannot be opened gets a message that says why, and no other story", async ({
  context,
  hosts,
}) => {
  const page = await context.newPage();
  const wrong = { captions: [{ at: 1, heading: "One", highlight: "n9" }] };
  hosts.file("login.json", "<!doctype html><title>Sign in</title>");
  hosts.file("typo.json", storyFile(RUN, { captions: [{ at: "soon", heading: "One" }] }));
  const sources = ['src="missing.json"', 'src="login.json"', 'src="typo.json"', `s="${storyLink(RUN, wrong)}"`];
  const elements = sources.map((source) => `<lockstep-story ${source}>Fallback</lockstep-story>`).join("");
  await page.goto(
    hosts.page(`<script src="${hosts.site}lockstep.js"></script>${elements}${hosts.frame("src=a.json")}`),
  );
  await expect(page.getByRole("alert")).toHaveText([
    /missing\.json could not be loaded \(HTTP 404\)/,
    /an HTML page instead of the story file .*login\.json/,
    /^typo\.json: .* at story\.captions\.0\.at\./,
    /^The link .* at story\.captions\.0\.highlight\. Expected: n1/,
  ]);
  await expect(page.frameLocator("[title=Story]").getByRole("alert")).toContainText("A plain iframe cannot load src");
  for (const frame of page.frames().slice(1)) await expect(frame.locator("main")).toHaveCount(0);

  const local = test.info().outputPath("page.html");
  write(local, `<html lang="zh"><script src="${DIST.href}lockstep.js"></script><lockstep-story src="a.json">`);
  await page.goto(pathToFileURL(local).href);
  await expect(page.getByRole("alert")).toContainText("从磁盘打开的页面无法读取");
});
