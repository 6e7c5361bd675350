/** What a speaker sees in the whole stack is what every export shows. */
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { FrameLocator, Page } from "@playwright/test";
import { expect, test } from "../embed/host.ts";
import { button } from "../harness.ts";
import { chooseInMenu } from "../header.ts";
import { scratchFolder } from "../installed.ts";
import { addSuggested, download, setTime } from "./editor.ts";

async function expectLayers(root: Page | FrameLocator): Promise<void> {
  await expect(root.getByText(/^I have (the lock|it)\.$/)).toBeVisible();
  await expect(root.locator("[data-key]")).toHaveCount(3);
  await expect(root.locator("[data-picture] [data-member]")).toHaveCount(3);
}

async function expectVotesToTravel(root: Page | FrameLocator): Promise<void> {
  const request = root.locator("[data-kind=vote-request]").first();
  await expect(request).toBeAttached();
  await expect(root.locator("[data-kind=vote]").first()).toBeAttached();
}

test("a captioned crash has the same layers in images, an offline file and reveal.js", async ({
  page,
  context,
  hosts,
}) => {
  test.slow();
  const folder = scratchFolder();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`${hosts.site}?story=lock-queue&stack&autoplay=0`);
  await button(page, "Crash the leader").click();
  await expect(page.locator("[data-fault]", { hasText: "Restart n1" })).toBeVisible();
  await chooseInMenu(page, "Annotate");
  await setTime(page, "End (s)", "4");
  await addSuggested(page, /The cluster has no leader/, "We lose the leader.");
  await addSuggested(page, /is elected for term 2/, "Another takes over.");
  await expectLayers(page);
  const html = await download(page, /^Download as HTML/, folder);
  hosts.file("crash.json", readFileSync(await download(page, /^Save story file/, folder), "utf8"));

  await expect(page.locator("input[readonly]")).toHaveValue(/#s=/);
  await page.goto(await page.locator("input[readonly]").inputValue());
  await page.getByRole("button", { name: /^Next: We lose/ }).click();
  await button(page, "Share").click();
  const [image] = await Promise.all([page.waitForEvent("download"), button(page, "SVG").first().click()]);
  expect(readFileSync(await image.path(), "utf8")).toMatch(/data-log="n3".*I have the lock.*data-key="A"/s);
  await page.getByLabel("plays for").fill("0.2");
  expect(readFileSync(await download(page, /^GIF/, folder), "latin1")).toMatch(/^GIF89a/);
  const config = { codec: "avc1.640028", width: 1920, height: 1080 };
  if (await page.evaluate(async (it) => (await VideoEncoder.isConfigSupported(it)).supported, config)) {
    const video = readFileSync(await download(page, /^MP4/, folder));
    const entry = video.indexOf("avc1", video.indexOf("stsd"));
    expect([video.readUInt16BE(entry + 28), video.readUInt16BE(entry + 30)]).toEqual([1920, 1080]);
  }
  await page.evaluate(() => Reflect.deleteProperty(globalThis, "VideoEncoder"));
  await button(page, "WebM").click();
  await expect(page.getByRole("dialog")).toContainText("Use GIF instead");

  await page.emulateMedia({ reducedMotion: "no-preference" });
  const reveal = `${hosts.site}examples/deck/reveal/reveal`;
  await page.goto(
    hosts.page(`<link rel="stylesheet" href="${reveal}.css">
      <main class="reveal"><div class="slides"><section data-lockstep="src=crash.json"></section></div></main>
      <script src="${reveal}.js"></script><script src="${hosts.site}lockstep-reveal.js"></script>
      <script>Reveal.initialize({ transition: "none" })</script>`),
  );
  await expect(page.locator("section:has(.fragment)")).toHaveCount(1);
  const slide = page.frameLocator("iframe");
  await expect(slide.locator("[data-stands=start]")).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(slide.locator("[data-stands='1'] h1")).toHaveText("We lose the leader.");
  await expectLayers(slide);
  await page.keyboard.press("PageDown");
  await expectVotesToTravel(slide);
  await expect(slide.getByRole("heading", { level: 1 })).toHaveText("Another takes over.");

  await context.setOffline(true);
  await page.goto(pathToFileURL(html).href);
  await expectLayers(page);
  await button(page, /^Play/).click();
  await expectVotesToTravel(page);
});
