/** Inter, the site's font. `app/shared/styles/inter.woff2` is a subset of Fontsource's file, so that no build waits for one. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Options } from "subset-font";
import { ROOT, write } from "../lib/files.ts";
import { withInlineScript } from "../vite/policy.ts";
import { recordPackage } from "./notices.ts";

export const FONT_FILE = join(ROOT, "app/shared/styles/inter.woff2");
const PACKAGE = join(ROOT, "node_modules/@fontsource-variable/inter");
const SITE_NAME = "inter.woff2";

const between = (first: number, last: number): string =>
  String.fromCodePoint(...Array.from({ length: last - first + 1 }, (_, i) => first + i));
const CHARACTERS = `${between(0x20, 0x7e)}${between(0xc0, 0xff)}\u00a0§°±µ·–—‘’“”•…‹›↑↓−`;

const subset = async (source: string, options: Options): Promise<Buffer> =>
  await (await import("subset-font")).default(readFileSync(source), CHARACTERS, options);

/**
 * The contents of `FONT_FILE`. Contextual forms are dropped, because they would turn a user's `->` into an arrow.
 *
 * @internal The test of this file writes the font with it.
 */
export function webFont() {
  return subset(join(PACKAGE, "files/inter-latin-wght-normal.woff2"), {
    targetFormat: "woff2",
    variationAxes: { wght: { min: 400, max: 700 } },
    keepFeatures: ["kern", "tnum"],
  });
}

/**
 * resvg reads no variable fonts, so it gets one file for each weight.
 *
 * @returns their paths
 */
export function writeStaticFonts(folder: string): Promise<string[]> {
  recordPackage(PACKAGE);
  return Promise.all(
    [400, 700].map(async (wght) => {
      const path = join(folder, `Inter-${wght}.ttf`);
      write(path, await subset(FONT_FILE, { targetFormat: "sfnt", variationAxes: { wght } }));
      return path;
    }),
  );
}

/** A page may not fetch anything, so one that puts the font into an image imports it as a script. */
export function writeWebFont(site: string) {
  recordPackage(PACKAGE);
  const font = readFileSync(FONT_FILE);
  write(join(site, SITE_NAME), font);
  write(join(site, "inter.js"), `export default "data:font/woff2;base64,${font.toString("base64")}";`);
}

/**
 * Runs in a page's head, so it cannot refer to anything outside itself. On a slow network the font would delay the
 * first picture, so there it is fetched later, for the next page. With `optional`, text is never drawn twice.
 * The hyphen is left to the system's font, because tabular figures make Inter's as wide as a digit.
 */
function loadFont(url: string) {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const isNear =
    navigation !== undefined && (navigation.responseEnd || performance.now()) - navigation.requestStart < 100;
  const face = new FontFace("Inter", `url(${url})`, {
    weight: "400 700",
    display: "optional",
    unicodeRange: "U+0-2C,U+2E-FFFF",
  });
  const load = () =>
    face
      .load()
      .then(() => localStorage.setItem("lockstep.font", "cached"))
      .catch(() => null);
  if (!isNear && localStorage.getItem("lockstep.font") === null) return void setTimeout(() => void load(), 15_000);
  document.fonts.add(face);
  document.documentElement.dataset["font"] = "";
  void load();
}

/** @param path the page's path on the site */
export function withFont(path: string, html: string) {
  const url = "../".repeat(path.replace(/^\//, "").split("/").length - 1) + SITE_NAME;
  // A browser that blocks storage throws when it is named, and keeps the system's font.
  const script = `try{(${loadFont.toString().replaceAll(/\/\*.*?\*\/|\n */g, "")})("${url}")}catch{}`;
  return withInlineScript(html.replace("script-src ", "font-src 'self'; script-src "), script);
}
