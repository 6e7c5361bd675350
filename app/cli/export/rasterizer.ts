/** Rasterizes SVG with resvg's WebAssembly build and bundled fonts, so that the installed package needs no native code. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { initWasm, Resvg } from "@resvg/resvg-wasm";
import type { Bitmap } from "../../features/export/gif.ts";
import { findChineseFonts } from "./system-fonts.ts";

const CJK = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\u3000-\u303f\uff00-\uffef]/u;
/** A noncharacter, which every font draws as a missing glyph. */
const NO_GLYPH = "\ufdd0";
const PROBES_MAX = 100;

/** resvg may be started only once in a process. */
let starting: Promise<void> | undefined;

/**
 * @param assets the folder with `resvg.wasm` and `fonts/`
 * @param extraFonts the paths that `--font` names
 * @param images everything that will be drawn, which decides the fonts that are needed
 */
export async function createRasterizer(assets: string, extraFonts: readonly string[], images: readonly string[]) {
  await (starting ??= initWasm(readFileSync(join(assets, "resvg.wasm"))));
  const bundled = readdirSync(join(assets, "fonts")).map((name) => join(assets, "fonts", name));
  const fonts = [...bundled.sort().map((path) => readFileSync(path)), ...extraFonts.map(readFont)];
  const characters = [...new Set(images.flatMap((svg) => svg.match(/[^\s -~\p{M}\p{Cf}]/gu) ?? []))];
  const chinese = characters.find((char) => /\p{Script=Han}/u.test(char)) ?? characters.find((char) => CJK.test(char));
  if (chinese !== undefined && missingIn(fonts, [chinese]).length > 0) {
    fonts.push(...findChineseFonts().map((path) => readFileSync(path)));
    if (missingIn(fonts, [chinese]).length > 0)
      throw new Error(
        `No font on this machine has "${chinese}". Install a Chinese font (on Debian or Ubuntu: apt-get install ` +
          "fonts-noto-cjk), name one with --font FILE, or export SVG or HTML.",
      );
  }
  const missing = missingIn(fonts, characters.filter((char) => !CJK.test(char)).slice(0, PROBES_MAX));
  if (missing.length > 0)
    throw new Error(`No font has ${missing.join(" ")}. Name one with --font FILE, or export SVG or HTML.`);
  return {
    png: (svg: string, width: number): Uint8Array => draw(fonts, svg, width, (image) => image.asPng()),
    bitmap: (svg: string, width: number): Bitmap =>
      draw(fonts, svg, width, ({ height, pixels }) => ({ width, height, data: pixels })),
  };
}

function readFont(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (cause) {
    throw new Error(`--font ${path} could not be read (${(cause as NodeJS.ErrnoException).code}).`, { cause });
  }
}

function missingIn(fonts: Uint8Array[], characters: readonly string[]): string[] {
  const pixelsOf = (char: string): string => {
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="32" height="32"><text y="24" font-size="24">${char}</text></svg>`;
    return draw(fonts, svg, 32, ({ pixels }) => pixels.join());
  };
  const box = pixelsOf(NO_GLYPH);
  return characters.filter((char) => pixelsOf(char) === box);
}

/** WebAssembly memory is not garbage collected, and every renderer holds a copy of the fonts. */
function draw<T>(
  fonts: Uint8Array[],
  svg: string,
  width: number,
  read: (image: ReturnType<InstanceType<typeof Resvg>["render"]>) => T,
): T {
  const font = { fontBuffers: fonts, defaultFontFamily: "DejaVu Sans" };
  const renderer = new Resvg(svg, { fitTo: { mode: "width", value: width }, font });
  const image = renderer.render();
  try {
    return read(image);
  } finally {
    image.free();
    renderer.free();
  }
}
