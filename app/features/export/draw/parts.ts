/** The small shapes that the parts of an image share. */
import { path, rect, type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import { along, headingAt, type Path, pathData, type Point } from "../../../views/stage/stack/picture/geometry.ts";
import { GLYPHS, type GlyphName, type GlyphShape } from "../../../views/stage/stack/picture/glyphs.ts";
import type { Wordings } from "../../../views/stage/stack/picture/text-fit.ts";
import { text, widthOf } from "./text.ts";

const ROUND = { "stroke-linecap": "round", "stroke-linejoin": "round" };

/** The first wording that fits, or else the last. */
export const fitting = (wordings: Wordings, size: number, room: number, bold = false): string =>
  wordings.find((one) => widthOf(one, { size, bold }) <= room) ?? wordings.at(-1) ?? "";

export function glyph(name: GlyphName, { x, y }: Point, size: number, color: string): Shapes {
  const { line: outline, fill }: GlyphShape = GLYPHS[name];
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${(size / 22).toFixed(2)})`;
  return tag("g", { transform }, [
    outline && tag("path", { d: outline, fill: "none", ...stroke(color, 2.8), ...ROUND }),
    fill && tag("path", { d: fill, fill: color }),
  ]);
}

export const line = (points: Path, color: string, width: number, dashes?: string | false): Shapes =>
  path(pathData(points), { ...stroke(color, width, dashes), ...ROUND });

export function arrowhead(points: Path, at: number, color: string, width: number): Shapes {
  const { x, y } = along(points, at);
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) rotate(${headingAt(points, at).toFixed(0)})`;
  return path("M-7-6 0 0-7 6", { ...stroke(color, width), ...ROUND, transform });
}

interface PillLook {
  readonly fill: string;
  readonly ink: string;
  readonly edge?: string;
  readonly sign?: GlyphName | null;
  readonly size?: number;
}

export const pillWidth = (words: string, { sign, size = 13 }: Pick<PillLook, "sign" | "size">): number =>
  Math.max(size + 9, widthOf(words, { size, bold: true }) + (words ? 14 : 6) + (sign ? size + 2 : 0));

/** A rounded label around a point. */
export function pill(words: string, { x, y }: Point, look: PillLook): Shapes {
  const { fill, ink, edge, sign, size = 13 } = look;
  const width = pillWidth(words, look);
  const height = size + 9;
  const left = x - width / 2;
  return [
    rect({ x: left, y: y - height / 2, width, height }, height / 2, fill, edge === undefined ? {} : stroke(edge, 1.5)),
    sign && glyph(sign, { x: words ? left + 6 + size / 2 : x, y }, size, ink),
    text(words, x + (sign ? size / 2 : 0), y, { size, fill: ink, bold: true, anchor: "middle" }),
  ];
}
