/** Fits SVG text into a width. The viewer's font cannot be measured, so widths are estimated for a wide one. */
import { escapeXml, tag } from "../../shared/draw/svg.ts";
import { Ruler } from "../picture/marks/text-fit.ts";

export interface TextStyle {
  readonly size: number;
  readonly fill: string;
  readonly bold?: boolean;
  readonly mono?: boolean;
  readonly anchor?: "middle" | "end";
  /** The available width. Longer text is shrunk, and then truncated. */
  readonly room?: number;
}

export const MONO_FAMILIES = "Menlo, Consolas, DejaVu Sans Mono, monospace";
/** How far the baseline lies below the middle of a line, in ems. */
export const BASELINE = 0.35;

const FONT_SCALE_MIN = 0.7;
const WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[\u2E80-\u{10FFFF}…]/u, 1],
  [/[ ijlI.,:;'’!|·]/, 0.31],
  [/[frt()/-]/, 0.39],
  [/[mwMW]/, 0.92],
  [/[A-Z]/, 0.7],
];

export function widthOf(content: string, { size, bold, mono }: Omit<TextStyle, "fill">): number {
  let ems = 0;
  for (const sign of content) {
    const em = WIDTHS.find(([kind]) => kind.test(sign))?.[1] ?? 0.62;
    ems += em === 1 ? em : mono ? 0.61 : em * (bold ? 1.13 : 1);
  }
  return ems * size;
}

export const IMAGE_RULER = new Ruler((content, { weight = 400, isMono = false }) =>
  widthOf(content, { size: 1, bold: weight >= 600, mono: isMono }),
);

/** @param y the vertical centre of the line */
export function text(content: string, x: number, y: number, type: TextStyle): string {
  if (content === "") return "";
  const { room = Number.POSITIVE_INFINITY, fill, bold, mono, anchor } = type;
  const size = type.size * Math.max(FONT_SCALE_MIN, Math.min(1, room / widthOf(content, type)));
  let shown = content.slice(0, 400);
  while (shown.length > 2 && widthOf(shown, { ...type, size }) > room + 1) shown = `${shown.slice(0, -2)}…`;
  const face = {
    "font-size": size,
    "font-weight": bold === true && 700,
    "font-family": mono === true && MONO_FAMILIES,
  };
  return tag("text", { x, y: y + size * BASELINE, fill, ...face, "text-anchor": anchor }, escapeXml(shown));
}

/** Breaks text into lines that fit the width: at spaces, between Chinese characters, or inside a word that is too long. */
export function wrap(content: string, type: Omit<TextStyle, "fill"> & { readonly room: number }): string[] {
  const { size, bold, mono = false, room } = type;
  const lines = content === "" ? [] : IMAGE_RULER.wrap(content, { size, weight: bold ? 700 : 400, isMono: mono }, room);
  return lines.map((line) => line.trimEnd());
}

/** Wraps the text into at most two lines of similar length, centred on `y`. */
export function twoLines(content: string, x: number, y: number, type: TextStyle & { readonly room: number }): string {
  const whole = widthOf(content, type);
  if (whole <= type.room) return text(content, x, y, type);
  const breaks = [...content.matchAll(/[.:,?] |[，。：；？]| |\p{Script=Han}(?=\p{Script=Han})/gu)].map(
    ({ index, 0: sign }) => {
      const at = index + sign.length;
      const longer = whole / 2 + Math.abs(widthOf(content.slice(0, at), type) - whole / 2);
      return { at, longer, cost: longer * (/\p{P}/u.test(sign) ? 0.8 : 1) };
    },
  );
  const [best] = breaks.toSorted((a, b) => a.cost - b.cost);
  if (best === undefined) return text(content, x, y, type);
  const size = type.size * Math.max(0.85, Math.min(1, type.room / best.longer));
  const lines = [content.slice(0, best.at).trim(), content.slice(best.at)];
  return lines.map((line, i) => text(line, x, y + (i - 0.5) * size * 1.25, { ...type, size })).join("");
}
