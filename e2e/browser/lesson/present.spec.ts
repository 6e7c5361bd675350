/** How a speaker finds, learns and leaves a talk on the site. */
import { expect, test } from "../embed/host.ts";
import { OUTAGE, storyLink } from "../embed/stories.ts";
import { chooseInMenu } from "../header.ts";

test.use({ reducedMotion: "reduce" });

const LINK = `#s=${storyLink("e8-raft-futures", OUTAGE)}`;

test("a lesson leads to its talk, which shows its controls and keys, and Escape leads back", async ({ page }) => {
  await page.goto("/?story=crash-the-leader&scene=2&autoplay=0");
  await expect(page.locator("[data-position]")).toContainText("Scene 2");
  await page.getByRole("button", { name: "Share" }).click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByLabel("Link to this scene")).toHaveValue(/\/story\/crash-the-leader\/\?scene=2$/);
  await expect(dialog.getByRole("button", { name: /^Embed/ })).toBeVisible();
  await dialog.getByRole("button", { name: "Present" }).click();

  const slide = page.getByRole("main");
  const controls = page.getByRole("navigation", { name: "Talk" });
  await expect(slide).toHaveAttribute("data-stands", "1");
  await expect(controls).toHaveCSS("opacity", "0");
  await page.mouse.move(300, 300);
  await expect(controls).toHaveCSS("opacity", "1");
  await expect(controls.getByRole("button")).toHaveText(["Previous", "Next", "Notes", "Full screen", "Keys", "Exit"]);
  await slide.getByRole("heading").click();
  await expect(slide).toHaveAttribute("data-stands", "2");
  // The controls hide again soon after the pointer has stopped.
  await expect(async () => {
    await page.mouse.move(300, 300, { steps: 2 });
    await controls.getByRole("button", { name: "Previous" }).hover({ timeout: 2_000 });
  }).toPass();
  await controls.getByRole("button", { name: "Previous" }).click();
  await expect(slide).toHaveAttribute("data-stands", "1");

  await page.keyboard.press("?");
  await expect(dialog).toContainText("Open the speaker window");
  await page.keyboard.press("Escape");
  await expect(dialog).toHaveCount(0);
  await page.keyboard.press("l");
  await expect(slide).toContainText("Off script");
  await page.keyboard.press("Escape");
  await expect(slide).toHaveAttribute("data-stands", "1");
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-position]")).toContainText("Scene 2");
});

test("a talk that was opened by its URL exits to its lesson, also after a turn", async ({ page }) => {
  await page.goto("/?present&story=crash-the-leader#stop=99");
  await expect(page.getByRole("button", { name: /crashed/ })).toBeVisible();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-position]")).toContainText(/Scene (\d+) of \1/);
});

test("somebody else's story is labelled until this browser has written it, and previews agree", async ({ page }) => {
  const slide = page.getByRole("main");
  const preview = page.getByRole("dialog").frameLocator("iframe").locator("main");
  await page.goto(`/?present${LINK}`);
  await expect(slide).toHaveAttribute("data-stands", "start");
  await expect(slide).toContainText("not written by Lockstep");
  await page.keyboard.press("Escape");
  await expect(page.getByText("These captions came with the run.")).toBeVisible();
  await chooseInMenu(page, "Annotate");
  await page.getByRole("button", { name: /^Embed/ }).click();
  await expect(preview).toContainText("Title not written by Lockstep");
  await page.keyboard.press("Escape");

  await page.getByLabel("Your title").fill("My own words");
  await page.getByRole("button", { name: /^Embed/ }).click();
  await expect(preview).toContainText("Made with Lockstep");
  await page.getByRole("radio", { name: "the code" }).check();
  await expect(preview).toContainText("Title not written by Lockstep");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: /^Present/ }).click();
  await expect(slide).toContainText("Made with Lockstep");
  await page.keyboard.press("Escape");
  await expect(page.getByLabel("Your title")).toHaveValue("My own words");

  await page.goto(`/?present${LINK}&stop=2`);
  await expect(slide).toContainText("Caption not written by Lockstep");
});

test("a wiki gets a URL, and its frame shows a story's link in the player but keeps a lesson's page", async ({
  page,
  hosts,
}) => {
  await page.goto("/?story=lease&autoplay=0");
  await chooseInMenu(page, "Embed");
  const dialog = page.getByRole("dialog");
  await dialog.getByRole("radio", { name: /^Notion/ }).check();
  await dialog.getByLabel(/^Where will/).fill("lockstep/");
  await expect(dialog.getByRole("alert")).toContainText("whole URL");
  await dialog.getByLabel(/^Where will/).fill(hosts.site);
  await expect(dialog).toContainText("600 px high");
  const player = await dialog.getByLabel("URL to paste").inputValue();
  await dialog.getByRole("radio", { name: "Medium" }).check();
  await dialog.getByRole("button", { name: "Save a GIF…" }).click();
  await expect(page.getByRole("button", { name: /GIF/ })).toBeFocused();

  const urls = [player, hosts.site + LINK, `${hosts.site}?story=lease&autoplay=0`];
  await page.goto(hosts.page(urls.map((url) => `<iframe src="${url}" width="708" height="600"></iframe>`).join("")));
  const frame = (index: number) => page.locator("iframe").nth(index).contentFrame();
  for (const index of [0, 1])
    await expect(frame(index).getByRole("button", { name: /^Play(, \d+ s)?: / })).toBeVisible();
  await expect(frame(1).locator("hgroup")).toContainText("Title not written by Lockstep");
  await expect(frame(2).getByRole("button", { name: "Share" })).toBeVisible();
});
