/** The rows of notes at the foot of a lesson's cards and keys. */
import type { Box } from "../../marks/geometry.ts";
import type { GlyphName } from "../../marks/glyphs.ts";
import type { Mark, Paint } from "../../marks/marks.ts";
import { type Piece, placeIn, row, sign, words } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { NOTE, ROW, STRONG } from "./lesson.ts";

/** A card's stamp reaches this far into its footer. */
export const STAMP_ROOM = 9;
const GLYPH_ROOM = 16;

export interface Note {
  readonly wordings: Wordings;
  readonly glyph?: GlyphName;
  /** Default: a quiet ink. */
  readonly paint?: Paint;
  /** In the folded picture: it is the lesson's subject. */
  readonly isLarge?: true;
  /** In the folded picture: the same on two rows. */
  readonly halves?: readonly [Wordings, Wordings];
}

/** The sign gives way before the words do. */
function notePiece({ ruler }: SceneContent, { wordings, glyph, paint }: Note, room: number): Piece {
  const type = paint === undefined ? NOTE : STRONG;
  const text = words(ruler, ruler.fit(wordings, type, room - (glyph ? GLYPH_ROOM : 0)), type, paint ?? "ink-2", {
    room,
    isKey: true,
  });
  return row(3, glyph && text.width + GLYPH_ROOM <= room && sign(glyph, 13, paint ?? "ink-2"), text);
}

/** The card's own padding lies above its footer, so the rows begin a little higher. */
export const rowAt = (box: Box, place: number): Box => ({ ...box, y: box.y - 2 + place * ROW, height: ROW });

export const noteMarks = (scene: SceneContent, note: Note, box: Box, place: number): readonly Mark[] =>
  placeIn(notePiece(scene, note, box.width + 6), rowAt(box, place), "start");
