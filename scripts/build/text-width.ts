/** Measures text in Node as a browser does: in the site's Inter, and in Debian's wider DejaVu Sans. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import * as hb from "harfbuzzjs";
import subsetFont from "subset-font";
import { ROOT } from "../lib/files.ts";

type Font = { readonly weight?: number; readonly isMono?: boolean };

const read = (path: string) => readFileSync(join(ROOT, path));
const faceOf = (file: Uint8Array) => new hb.Face(new hb.Blob(file));
const dejaVu = (name: string) => new hb.Font(faceOf(read(`node_modules/dejavu-fonts-ttf/ttf/${name}.ttf`)));

const FALLBACKS = { plain: dejaVu("DejaVuSans"), bold: dejaVu("DejaVuSans-Bold"), mono: dejaVu("DejaVuSansMono") };

const fallbackOf = ({ weight = 400, isMono }: Font): hb.Font =>
  FALLBACKS[isMono ? "mono" : weight > 500 ? "bold" : "plain"];

const ALL_SIGNS = Array.from({ length: 0x3000 }, (_, code) => String.fromCodePoint(code)).join("");
// HarfBuzz does not read WOFF2. The page leaves the hyphen to the system's font.
const INTER = faceOf(
  await subsetFont(read("app/shared/styles/inter.woff2"), ALL_SIGNS.replace("-", ""), {
    targetFormat: "sfnt",
    variationAxes: {},
  }),
);

function interAt(weight: number) {
  const font = new hb.Font(INTER);
  font.setVariations([new hb.Variation("wght", weight)]);
  return font;
}

/**
 * Each sign that a font lacks is measured in the next one, and a Chinese one is square.
 *
 * @returns ems
 */
function widthIn([font, ...fallbacks]: readonly hb.Font[], text: string): number {
  if (font === undefined) return 1;
  const buffer = new hb.Buffer();
  buffer.addText(text);
  buffer.guessSegmentProperties();
  hb.shape(font, buffer, [new hb.Feature("tnum")]);
  const positions = buffer.getGlyphPositions();
  return buffer
    .getGlyphInfos()
    .map(({ codepoint, cluster }, i) =>
      codepoint === 0 ? widthIn(fallbacks, text.charAt(cluster)) : (positions[i]?.xAdvance ?? 0) / font.face.upem,
    )
    .reduce((sum, width) => sum + width, 0);
}

export const widthInInter = (text: string, font: Font): number =>
  widthIn([...(font.isMono ? [] : [interAt(font.weight ?? 400)]), fallbackOf(font)], text);

export const widthInDejaVu = (text: string, font: Font): number => widthIn([fallbackOf(font)], text);
