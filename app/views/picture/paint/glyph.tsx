import type { CSSProperties } from "react";
import { GLYPH_LINE, GLYPH_SIDE, type GlyphName, GLYPHS, type GlyphShape } from "../marks/glyphs.ts";
import css from "./picture.module.css";

const VIEW_BOX = `${-GLYPH_SIDE / 2} ${-GLYPH_SIDE / 2} ${GLYPH_SIDE} ${GLYPH_SIDE}`;

/** By default, it has the size and the colour of the text around it. */
export function Glyph({ name, style }: { readonly name: GlyphName; readonly style?: CSSProperties }) {
  const { line, fill, width = GLYPH_LINE }: GlyphShape = GLYPHS[name];
  return (
    <svg className={css["glyph"]} style={style} data-glyph={name} viewBox={VIEW_BOX} aria-hidden>
      {fill && <path d={fill} fill="currentColor" />}
      {line && <path d={line} fill="none" stroke="currentColor" strokeWidth={width} />}
    </svg>
  );
}
