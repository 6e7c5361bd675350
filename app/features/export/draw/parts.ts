/** The small shapes that the parts of an image share. */
import { type Shapes, stroke, tag } from "../../../shared/draw/svg.ts";
import type { Point } from "../../../views/picture/marks/geometry.ts";
import {
  GLYPH_LINE,
  GLYPH_SIDE,
  type GlyphName,
  GLYPHS,
  type GlyphShape,
} from "../../../views/picture/marks/glyphs.ts";

export const ROUND = { "stroke-linecap": "round", "stroke-linejoin": "round" };

/** @param turn in degrees */
export function glyph(name: GlyphName, { x, y }: Point, size: number, color: string, turn?: number): Shapes {
  const { line, fill, width = GLYPH_LINE }: GlyphShape = GLYPHS[name];
  const rotation = turn === undefined ? "" : ` rotate(${turn.toFixed(0)})`;
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${(size / GLYPH_SIDE).toFixed(2)})${rotation}`;
  return tag("g", { transform, "data-glyph": name }, [
    fill && tag("path", { d: fill, fill: color }),
    line && tag("path", { d: line, fill: "none", ...stroke(color, width), ...ROUND }),
  ]);
}
