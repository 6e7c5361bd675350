/** Rasterizes the site's link previews. There are hundreds, so this uses resvg's native build, which runs in parallel. */
import { copyFileSync, existsSync, mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { renderAsync } from "@resvg/resvg-js";
import { UserError } from "../../bin/errors.mjs";
import { digest, ROOT } from "../lib/files.ts";
import { writeStaticFonts } from "./font.ts";

const KEPT = join(ROOT, ".tmp/previews");
const PREVIEW_WIDTH = 1_200;

let fontFiles: Promise<string[]> | undefined;

export async function raster(svg: string, width: number) {
  const font = { fontFiles: await (fontFiles ??= writeStaticFonts(join(ROOT, ".tmp/fonts"))) };
  return await renderAsync(svg, { fitTo: { mode: "width", value: width }, font, logLevel: "off" });
}

const FONTS = {
  en: { signs: ["A", "B"], name: "English", debian: "fonts-dejavu-core" },
  "zh-CN": { signs: ["锁", "约"], name: "Chinese", debian: "fonts-noto-cjk" },
};

/**
 * Detects a missing font, with which all characters render identically: blank or as a box.
 *
 * @param svg an image in that language, which names its fonts
 */
async function needFont(lang: keyof typeof FONTS, svg: string) {
  const { signs, name, debian } = FONTS[lang];
  const head = svg.slice(0, svg.indexOf(">") + 1);
  const drawn = await Promise.all(
    signs.map((sign) => raster(`${head}<text y="300" font-size="300">${sign}</text></svg>`, 64)),
  );
  if (new Set(drawn.map(({ pixels }) => pixels.toString("hex"))).size === 1)
    throw new UserError(
      `This machine has no font for pictures in ${name}. On Debian or Ubuntu: apt-get install ${debian}`,
    );
}

/**
 * Each preview is rendered once, and cached under the hash of its SVG.
 *
 * @param site the folder of a built site
 */
export async function writePreviews(site: string, previews: readonly (readonly [path: string, svg: string])[]) {
  for (const lang of ["en", "zh-CN"] as const)
    await needFont(lang, previews.find(([path]) => path.includes(`.${lang}.`))?.[1] ?? "");
  mkdirSync(KEPT, { recursive: true });
  const queue = previews.values();
  const work = async () => {
    for (const [path, svg] of queue) {
      const kept = join(KEPT, `${digest(svg)}.png`);
      if (!existsSync(kept)) {
        // The rename keeps a half-written image out of the cache.
        const partial = `${kept}.${process.pid}`;
        writeFileSync(partial, (await raster(svg, PREVIEW_WIDTH)).asPng());
        renameSync(partial, kept);
      }
      copyFileSync(kept, join(site, path));
    }
  };
  await Promise.all([work(), work(), work()]);
}
