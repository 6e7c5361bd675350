/** In the folded picture, type grows with its box. It is never smaller than the usual picture's smallest. */
import type { Note } from "../lesson/notes.ts";
import type { Paint } from "../../marks/marks.ts";
import { type Piece, row, sign, words } from "../../marks/pieces.ts";
import type { Moment } from "../../scene/moment.ts";
import { SIZE_MIN, type Type, type Wordings } from "../../marks/text-fit.ts";

/** A text may shrink to this part of its size before a shorter wording takes its place. */
const SHRINKS_TO = 0.75;
const GLYPH_GAP = 4;

export const typeOf = (size: number, weight: Type["weight"] = 400): Type => ({
  size: Math.max(SIZE_MIN, Math.round(size)),
  weight,
});

/** The longest wording that fits its room. */
export function say({ ruler }: Moment, wordings: Wordings, type: Type, paint: Paint, room = Infinity): Piece {
  const text = ruler.fit(wordings, typeOf(SHRINKS_TO * type.size, type.weight), room);
  return words(ruler, text, ruler.shrink(text, type, room), paint, { room: room + 3, isKey: text.includes("/") });
}

export const noteType = ({ paint }: Note, size: number): Type => typeOf(size, paint === undefined ? 500 : 650);

/** The sign gives way before the words do. */
export function notePiece(moment: Moment, note: Note, size: number, room: number): Piece {
  const { wordings, glyph, paint = "ink-2" } = note;
  const type = noteType(note, size);
  const besideGlyph = room - type.size - GLYPH_GAP;
  const shortest = moment.ruler.roomFor(wordings.at(-1) ?? "", { ...type, size: SIZE_MIN });
  const hasGlyph = glyph !== undefined && shortest <= besideGlyph;
  const text = say(moment, wordings, type, paint, hasGlyph ? besideGlyph : room);
  return row(GLYPH_GAP, hasGlyph && text.width > 0 && sign(glyph, type.size, paint), text);
}

/** Whether the shortest wording fits at the least size. */
export const fits = ({ ruler }: Moment, wordings: Wordings, weight: Type["weight"], room: number): boolean =>
  ruler.roomFor(wordings.at(-1) ?? "", typeOf(SIZE_MIN, weight)) <= room;

/** A key's name may be cut short, but any other note is left out instead. */
export const noteFits = (moment: Moment, note: Note, room: number): boolean =>
  note.wordings.at(-1)?.includes("/") === true || fits(moment, note.wordings, noteType(note, SIZE_MIN).weight, room);
