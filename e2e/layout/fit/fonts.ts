/** Rulers for Node, which shape text as a browser does: in the site's Inter, and in Debian's wider DejaVu Sans. */
import { readFileSync } from "node:fs";
import * as hb from "harfbuzzjs";
import subsetFont from "subset-font";
import { type Font, Ruler } from "../../../app/views/stage/stack/picture/text-fit.ts";

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url));
const faceOf = (file: Uint8Array) => new hb.Face(new hb.Blob(file));
const dejaVu = (name: string) => new hb.Font(faceOf(read(`node_modules/dejavu-fonts-ttf/ttf/${name}.ttf`)));

const FALLBACKS = { plain: dejaVu("DejaVuSans"), bold: dejaVu("DejaVuSans-Bold"), mono: dejaVu("DejaVuSansMono") };
const fallbackOf = ({ weight = 400, isMono }: Font) => FALLBACKS[isMono ? "mono" : weight > 500 ? "bold" : "plain"];

const ALL_SIGNS = Array.from({ length: 0x3000 }, (_, code) => String.fromCodePoint(code)).join("");
// HarfBuzz does not read WOFF2. The page leaves the hyphen to the system's font.
const INTER = faceOf(
  await subsetFont(read("app/shared/styles/inter.woff2"), ALL_SIGNS.replace("-", ""), {
    targetFormat: "sfnt",
    variationAxes: {},
  }),
);

function interAt(weight: number): hb.Font {
  const font = new hb.Font(INTER);
  font.setVariations([new hb.Variation("wght", weight)]);
  return font;
}

/** In ems. Each sign that a font lacks is measured in the next one, and a Chinese one is square. */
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
      codepoint === 0 ? widthIn(fallbacks, text.charAt(cluster)) : positions[i]!.xAdvance / font.face.upem,
    )
    .reduce((sum, width) => sum + width, 0);
}

export const RULERS = {
  Inter: new Ruler((text, font) =>
    widthIn([...(font.isMono ? [] : [interAt(font.weight ?? 400)]), fallbackOf(font)], text),
  ),
  "DejaVu Sans": new Ruler((text, font) => widthIn([fallbackOf(font)], text)),
};

export type FontName = keyof typeof RULERS;
