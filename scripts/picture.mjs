/** `npm run picture`: exports one frame of a run as SVG or PNG, or a time range as GIF or WebM. */
import { readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { findChromium } from "./lib/browsers.mjs";
import { ROOT, write } from "./lib/files.mjs";
import { bundleScript, importSource } from "./vite/bundle.mjs";

const HELP = `Usage: npm run picture -- SOURCE FILE [options]

SOURCE is a story's id, a link or a run file. FILE ends in .svg, .png, .gif or .webm.

  --at MOMENT      of a still (default: a story's poster, a run's end)
  --from MOMENT    of a GIF or a video (default: start)
  --to MOMENT      (default: verdict)
  --seconds N      how long it lasts, 0.2 to 120 (default: as the story is watched; else 10)
  --width N        in pixels, 200 to 4000 (default: 800 for GIF, 1280 for WebM, 1600 for PNG)
  --lang L         en or zh-CN
  --theme T        light or dark

A MOMENT is a second, start, poster, scene:N or verdict.`;

const WIDTHS = { ".svg": 800, ".png": 1_600, ".gif": 800, ".webm": 1_280 };
const WORD = /** @type {const} */ ({ type: "string" });

/** @param {string[]} args */
export async function main(args) {
  try {
    const request = parseRequest(args);
    write(request.file, await make(request));
    process.stdout.write(`${request.file}\n`);
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 2;
  }
}

/** @param {string[]} args */
function parseRequest(args) {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      at: WORD,
      from: WORD,
      to: WORD,
      seconds: WORD,
      width: WORD,
      lang: WORD,
      theme: WORD,
      help: { type: "boolean", short: "h" },
    },
  });
  if (values.help === true) {
    process.stdout.write(`${HELP}\n`);
    process.exit(0);
  }
  const [source = "", file = ""] = positionals;
  if (positionals.length !== 2) throw new Error(HELP);
  const kind = oneOf("The file's ending", extname(file).toLowerCase(), [".svg", ".png", ".gif", ".webm"]);
  const still = kind === ".svg" || kind === ".png";
  const stray = (still ? ["from", "to", "seconds"] : ["at"]).find((name) => name in values);
  if (stray !== undefined)
    throw new Error(`--${stray} is not for ${kind}: a still takes --at, a stretch --from and --to.`);
  return {
    source,
    file,
    kind,
    still,
    from: values.from,
    to: values.at ?? values.to,
    seconds: within("--seconds", values.seconds, 0.2, 120),
    width: Math.round(within("--width", values.width, 200, 4_000) ?? WIDTHS[kind]),
    lang: oneOf("--lang", values.lang?.replace(/^zh$/, "zh-CN") ?? "en", ["en", "zh-CN"]),
    theme: oneOf("--theme", values.theme ?? "light", ["light", "dark"]),
  };
}

/** @param {ReturnType<typeof parseRequest>} request */
async function make(request) {
  const { kind, still, width, seconds } = request;
  /** @type {typeof import("./picture/source.ts")} */
  const pictures = await importSource("scripts/picture/source.ts");
  const { clip, span } = await pictures.find({ ...request, seconds: still ? pictures.STILL_SECONDS : seconds });
  const last = pictures.imageAt(clip, span.to, request);
  if (kind === ".svg")
    return last.replace(/width="(\d+)" height="(\d+)"/, (_, w, h) => `width="${width}" height="${(width * h) / w}"`);
  const { needFont, raster } = await import("./picture/raster.mjs");
  await needFont(request.lang, last);
  if (kind === ".png") return (await raster(last, width)).asPng();
  const perSecond = kind === ".gif" ? pictures.GIF_FRAMES_A_SECOND : pictures.VIDEO_FRAMES_A_SECOND;
  const frames = pictures.framesOf(clip, span, request, perSecond * (seconds ?? pictures.secondsOf(clip, span)));
  if (kind === ".webm") return await webm({ frames, perSecond, width });
  return await pictures.gifOf(frames, async (svg) => {
    const { height, pixels } = await raster(svg, width);
    return { width, height, data: pixels };
  });
}

/** @param {{ frames: string[], perSecond: number, width: number }} video */
async function webm(video) {
  const executablePath = await findChromium();
  if (executablePath === null)
    throw new Error("WebM needs Chromium or Chrome. Install one, set CHROMIUM_PATH, or make a GIF.");
  // The video encoder needs a secure context, which a file URL is and about:blank is not.
  const empty = join(ROOT, ".tmp/empty.html");
  write(empty, "<!doctype html>");
  const browser = await (await import("@playwright/test")).chromium.launch({ executablePath });
  try {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(empty).href);
    await page.addScriptTag({ content: await bundleScript("app/features/export/webm-page.ts") });
    const [download] = await Promise.all([
      page.waitForEvent("download", { timeout: 0 }),
      page.evaluate(
        ({ frames, perSecond, width }) => Reflect.get(globalThis, "saveWebm")(frames, perSecond, width),
        video,
      ),
    ]);
    return readFileSync(await download.path());
  } finally {
    await browser.close();
  }
}

/**
 * @template {string} Word
 * @param {string} name
 * @param {string} given
 * @param {readonly Word[]} words
 */
function oneOf(name, given, words) {
  const word = words.find((one) => one === given);
  if (word === undefined) throw new Error(`${name} is "${given}", and must be one of ${words.join(", ")}.`);
  return word;
}

/**
 * @param {string} name
 * @param {string | undefined} given
 * @param {number} least
 * @param {number} most
 */
function within(name, given, least, most) {
  if (given === undefined) return undefined;
  if (Number(given) >= least && Number(given) <= most) return Number(given);
  throw new Error(`${name} is "${given}", and must be a number from ${least} to ${most}.`);
}
