/** Sliders on the site, in embeds, in talks and in exported files. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { AxeBuilder } from "@axe-core/playwright";
import { type FrameLocator, type Locator, mergeTests, type Page } from "@playwright/test";
import { present } from "../../../engine/index.ts";
import { chooseInMenu } from "../header.ts";
import { test as withPackage } from "../installed.ts";
import { openPanel } from "../cluster.ts";
import { eventsOf, expect, test as withHosts } from "./host.ts";
import { openScenes } from "../lesson.ts";

const test = mergeTests(withHosts, withPackage);
const sentence = (where: Page | FrameLocator) => where.getByRole("status").filter({ hasText: /\S/ });
const pause = (where: Page | FrameLocator) => where.getByRole("slider", { name: /^A is paused for/ });
const boxOf = async (locator: Locator) => present(await locator.boundingBox(), "a box");

test("a story leads to its slider, whose picture and sentence follow the keyboard", async ({ page }) => {
  await page.goto("/story/pause-open-write/");
  await openScenes(page);
  await page.getByRole("link", { name: "How long a pause is too long?" }).click();
  await expect(sentence(page)).toHaveText(/^B’s update is lost: A resumes 3\ss after/);
  await expect(page.getByText("No. It expired 3 s ago.")).toBeVisible();
  const before = await pause(page).boundingBox();
  await pause(page).press("Home");
  await expect(sentence(page)).toHaveText(/^Nothing is lost/);
  await expect(page.getByText("No. It expired")).toBeHidden();
  await expect(pause(page)).toHaveAttribute("aria-valuetext", "A is paused for 1 s: Nothing is lost");
  expect(await pause(page).boundingBox()).toEqual(before);
  await expect(page).toHaveURL(/value=1$/);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await chooseInMenu(page, "Embed");
  await expect(page.getByRole("textbox", { name: /paste/i }).last()).toHaveValue(/control="pause" value="1"/);
});

test("a value that is still being simulated has no outcome", async ({ page }) => {
  const engine = Promise.withResolvers<void>();
  await page.route(/worker[^/]*\.js/, (route) => engine.promise.then(() => route.continue()));
  await page.goto("/?control=crashes");
  await expect(sentence(page)).toHaveText(/^The write commits/);
  await page.getByRole("slider", { name: "2 of 5 members have crashed" }).press("End");
  await expect(page.getByRole("slider", { name: "4 of 5 members have crashed" })).toBeVisible();
  await expect(sentence(page)).toHaveText("Simulating this value. The picture still shows the previous one.");
  engine.resolve();
  await expect(sentence(page)).toHaveText(/^Nothing commits/);
});

test("the outcomes’ names stand apart from the track, each beside a sample of its band", async ({ page }) => {
  await page.goto("/?control=pause");
  const luck = page.getByRole("listitem").filter({ hasText: "Only by luck" });
  expect((await boxOf(luck)).y).toBeGreaterThan((await boxOf(sentence(page))).y);
  const band = page.locator("[data-shown] i[data-tone=warn]").first();
  const colour = await band.evaluate((element) => getComputedStyle(element).backgroundColor);
  await expect(luck.locator("i")).toHaveCSS("background-color", colour);
});

test("the experiment measures 200 crashes, and a point opens its run", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/?control=election-timeout");
  await page.getByRole("slider", { name: /^Election timeout/ }).fill("5");
  await expect(page.getByRole("figure")).toContainText(
    /paper’s timer rule median 171 ms.*etcd’s timer rule median 270 ms/,
  );
  const plot = await boxOf(page.getByRole("figure").locator("svg"));
  await page.mouse.click(plot.x + plot.width, plot.y);
  await expect(page.getByRole("region", { name: "Selected run" })).toContainText(/^1,332 ms without a leader.*leads$/);
  await page.getByRole("slider", { name: "Selected run" }).press("Home");
  await expect(page.getByRole("region", { name: "Selected run" })).toContainText(/^85 ms.*Term 2: n\d leads$/);
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
});

test("an embed needs no engine until it is dragged, and keeps its height", async ({ page, hosts }) => {
  await page.goto(
    hosts.page(
      `<script src="${hosts.site}lockstep.js"></script><lockstep-story control="pause" style="width:700px"></lockstep-story>`,
    ),
  );
  const [element, frame] = [page.locator("lockstep-story"), page.frameLocator("iframe")];
  const height = (await boxOf(element)).height;
  await expect(sentence(frame)).toHaveText(/^B’s update is lost/);
  expect(
    hosts.fetched
      .filter((path) => path.includes("/player/"))
      .map((path) => /player\/([^.]+)/.exec(path)?.[1] ?? path)
      .sort(),
  ).toEqual(["control-pause", "d3-array", "drawing", "drawing-stack", "here", "main", "slider"]);
  const track = await boxOf(pause(frame));
  await page.mouse.move(track.x + track.width * 0.73, track.y + 22);
  await page.mouse.down();
  await page.mouse.move(track.x + track.width * 0.2, track.y + 22, { steps: 12 });
  await page.mouse.up();
  await expect(sentence(frame)).toHaveText(/^Nothing is lost/);
  await element.evaluate((story) => story.setAttribute("value", "24"));
  await expect(sentence(frame)).toHaveText(/A resumes 9\ss after/);
  expect([(await boxOf(element)).height, await pause(frame).boundingBox()]).toEqual([height, track]);
});

test("the SDK sets a slider and hears its changes, and mistakes list what is known", async ({ page, hosts }) => {
  await hosts.mount(page, { control: "crashes" });
  await page.evaluate(() => mounted.set({ value: 3 }));
  await page.frameLocator("iframe").getByRole("slider").press("Home");
  await expect
    .poll(async () => (await eventsOf(page, "control")).slice(-2))
    .toMatchObject([
      { name: "crashes", value: 3, tone: "bad", says: expect.stringContaining("Nothing commits") },
      { value: 0, tone: "good", values: [0, 1, 2, 3, 4] },
    ]);
  const refusals = await page.evaluate(() =>
    Promise.all(
      [mounted.set({ value: 9 }), mounted.open({ control: "x" })].map((asked) =>
        asked.catch(({ rule, figures }) => [rule, figures.allowed[0]]),
      ),
    ),
  );
  expect(refusals).toEqual([
    ["invalid", 0],
    ["unknown-control", "pause"],
  ]);
  await page.goto(`${hosts.site}player.html#control=<b>`);
  await expect(page.getByRole("alert")).toContainText(/control=<b>.*pause, renewal, ttl/);
  await page.goto(`${hosts.site}?control=paws`);
  await expect(page.getByRole("link", { name: "election-timeout" })).toBeVisible();
});

test("an exported slider works offline, and as a talk under a clicker", async ({ page, context, installed }) => {
  expect(installed.lockstep("export", "control-paws", "a.html")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("control-pause, "),
  });
  expect(installed.lockstep("export", "control-pause", "a.html")).toMatchObject({ status: 0, stderr: "" });
  await context.setOffline(true);
  await page.goto(pathToFileURL(join(installed.folder, "a.html")).href);
  await pause(page).press("End");
  await expect(sentence(page)).toHaveText(/A resumes 9\ss after/);
  await page.getByRole("link", { name: "Present" }).click();
  await expect(page.getByText("A is paused for 1 s")).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(page.getByText("A is paused for 9 s")).toBeVisible();
  await pause(page).press("ArrowRight");
  await expect(sentence(page)).toHaveText(/^Only by luck/);
});

test.describe("by touch", () => {
  test.use({ hasTouch: true, viewport: { width: 360, height: 900 } });
});

test("the sandbox starts a run with the paper's timer rule", async ({ page }) => {
  await page.goto("/?sandbox=raft");
  const panel = await openPanel(page, "Cluster");
  const rule = panel.getByLabel("Election timer rule");
  const start = panel.locator("button[type=submit]").last();
  const unchanged = await start.innerText();
  await rule.selectOption("paper");
  await expect(start).not.toHaveText(unchanged);
  await start.click();
  await expect(start).toHaveText(unchanged);
  await expect(rule).toHaveValue("paper");
});
