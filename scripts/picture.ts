/** `npm run picture`: `lockstep export` with WebM and MP4, which need a browser. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { VideoEncoder } from "../app/cli/export/image.ts";
import { runExport } from "../bin/export.mjs";
import { findChromium } from "./lib/browsers.ts";
import { ROOT, write } from "./lib/files.ts";
import { bundleScript } from "./vite/bundle.ts";

export async function main(args: string[]) {
  process.exitCode = await runExport(args, {
    command: `${process.platform === "win32" ? "npm.cmd" : "npm"} run picture --`,
    encodeVideo,
  });
}

async function encodeVideo(video: Parameters<VideoEncoder>[0]) {
  const executablePath = await findChromium();
  if (executablePath === null)
    throw new Error("A video needs Chromium or Chrome. Install one, set CHROMIUM_PATH, or make a GIF.");
  // The video encoder needs a secure context, which a file URL is and about:blank is not.
  const empty = join(ROOT, ".tmp/empty.html");
  write(empty, "<!doctype html>");
  const browser = await (await import("@playwright/test")).chromium.launch({ executablePath });
  try {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(empty).href);
    await page.addScriptTag({ content: await bundleScript("app/features/export/video-page.ts") });
    if (!(await page.evaluate((kind) => Reflect.get(globalThis, "canEncode")(kind), video.kind)))
      throw new Error(
        `${executablePath} has no encoder for .${video.kind}. Set CHROMIUM_PATH to Chrome, or make a GIF.`,
      );
    const [download] = await Promise.all([
      page.waitForEvent("download", { timeout: 0 }),
      page.evaluate(
        ({ kind, frames, perSecond, width }) => Reflect.get(globalThis, "saveVideo")(kind, frames, perSecond, width),
        video,
      ),
    ]);
    return readFileSync(await download.path());
  } finally {
    await browser.close();
  }
}
