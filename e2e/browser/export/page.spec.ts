/** What Share saves, opened again by the browser itself. */
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expectLoadedHash, hashIn } from "../cluster.ts";
import { expect, test } from "../harness.ts";

async function saved(page: Page, row: string, name: string): Promise<Buffer> {
  const coming = page.waitForEvent("download");
  await page.getByRole("group", { name: row }).getByRole("button", { name }).click();
  return readFileSync(await (await coming).path());
}

async function open(page: Page, buffer: Buffer): Promise<void> {
  await page.locator("input[type=file]").setInputFiles({ name: "run.json", mimeType: "application/json", buffer });
}

/** Of its last frame. */
async function decoded(page: Page, file: Buffer, type: string) {
  return await page.evaluate(
    async (given) => {
      const decoder = new ImageDecoder({
        type: given.type,
        data: Uint8Array.from(atob(given.file), (sign) => sign.charCodeAt(0)),
      });
      await Promise.all([decoder.completed, decoder.tracks.ready]);
      const frames = decoder.tracks.selectedTrack?.frameCount ?? 0;
      const { image } = await decoder.decode({ frameIndex: frames - 1 });
      const [pixels, width] = [new Uint32Array(image.allocationSize() / 4), image.displayWidth];
      await image.copyTo(pixels);
      image.close();
      return { frames, width, isDrawn: new Set(pixels).size > 100 };
    },
    { file: file.toString("base64"), type },
  );
}

test("a GIF shows its progress while it is made, and can be stopped", async ({ page }) => {
  const downloads: string[] = [];
  page.on("download", (download) => downloads.push(download.suggestedFilename()));
  await page.goto("/?story=figure-8&autoplay=0");
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByLabel("plays for").fill("120");
  await page.getByRole("button", { name: "GIF" }).click();
  const progress = page.getByRole("dialog").getByRole("progressbar");
  const framesDone = async () => Math.round(1_200 * Number(await progress.getAttribute("value")));
  const first = await framesDone();
  await expect.poll(framesDone).toBeGreaterThan(first);
  expect(await framesDone()).toBeLessThan(600);
  await page.getByRole("button", { name: "Stop" }).click();
  await expect(progress).toHaveCount(0);
  await saved(page, "Image of this moment", "SVG");
  expect(downloads).toEqual([expect.stringMatching(/\.svg$/)]);
});

test("an image has the page's theme", async ({ page }) => {
  await page.goto("/?story=figure-8&autoplay=0&theme=dark");
  await page.getByRole("button", { name: "Share" }).click();
  const background = /fill="(#\w{6})"/.exec(String(await saved(page, "Image of this moment", "SVG")))?.[1];
  expect(background).toMatch(/^#(?:[0-7]\w){3}$/);
});

test("a story is exported as images, a video and a run file that opens as the same run", async ({ page, context }) => {
  await page.goto("/?story=figure-8&autoplay=0");
  await page.getByRole("slider").press("End");
  await page.getByRole("button", { name: "Share" }).click();
  const hash = hashIn(await page.getByRole("textbox", { name: "Link", exact: true }).inputValue());
  expect(await decoded(page, await saved(page, "Image of this moment", "PNG"), "image/png")).toEqual({
    frames: 1,
    width: 1_600,
    isDrawn: true,
  });
  expect(await decoded(page, await saved(page, "Screenshot", "PNG"), "image/png")).toMatchObject({ isDrawn: true });

  await page.getByLabel("plays for").fill("-1");
  await page.getByRole("button", { name: "GIF" }).click();
  await expect(page.getByRole("dialog")).toContainText("Choose a range between");
  await page.getByLabel("plays for").fill("0.4");
  expect(await decoded(page, await saved(page, "Animation", "GIF"), "image/gif")).toEqual({
    frames: 4,
    width: 800,
    isDrawn: true,
  });
  const webm = await saved(page, "Animation", "WebM");
  const player = await context.newPage();
  await player.setContent(`<video src="data:video/webm;base64,${webm.toString("base64")}"></video>`);
  await expect(player.locator("video")).toHaveJSProperty("duration", 0.4);
  await player.close();

  const file = await saved(page, "Run file", "Save");
  await open(page, file);
  await page.locator("[data-menu=what-if] > summary").click();
  await expect(page.getByRole("button", { name: "Turn the rule on", exact: true }).first()).toBeVisible();
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByRole("textbox", { name: /^This story/ })).toHaveValue(/\/story\/figure-8\/$/);
  expect(String(await saved(page, "Image of this moment", "SVG"))).toContain("Invariant violated.");
  await open(page, file.subarray(0, 200));
  await expect(page.getByText(/The file is truncated.*The current run is unchanged/)).toBeVisible();
  await expectLoadedHash(page, hash);
});
