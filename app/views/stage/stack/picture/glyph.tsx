import { memo } from "react";
import { type GlyphName, GLYPHS, type GlyphShape } from "./glyphs.ts";
import css from "./picture.module.css";

/** It has the size and the colour of the text around it. */
export const Glyph = memo(function Glyph({ name }: { readonly name: GlyphName }) {
  const { line, fill }: GlyphShape = GLYPHS[name];
  return (
    <svg className={css["glyph"]} data-glyph={name} viewBox="-11 -11 22 22" aria-hidden>
      {fill && <path d={fill} fill="currentColor" />}
      {line && <path d={line} fill="none" stroke="currentColor" />}
    </svg>
  );
});
