/** Arranges texts and glyphs in rows, columns and badges, so that a face need not add up their widths. */
import type { Box, Point } from "./geometry.ts";
import type { GlyphName } from "./glyphs.ts";
import { type Anchor, type Figure, type Mark, type Paint, plate, type PlateLook, SHARE_BEFORE } from "./marks.ts";
import type { Ruler, Type } from "./text-fit.ts";

/** Marks that have a size, and no place yet. */
export interface Piece {
  readonly width: number;
  readonly height: number;
  /** @param corner the top left one */
  readonly marksAt: (corner: Point, anchor: Anchor) => Mark[];
}

/** A piece that is absent, or has no width, takes no gap either. */
type Optional = Piece | false | null | undefined;

/** The height of a line, in ems. */
export const LEADING = 1.15;

const NOTHING: Piece = { width: 0, height: 0, marksAt: () => [] };

const shown = (pieces: readonly Optional[]): Piece[] => pieces.flatMap((one) => (one && one.width > 0 ? one : []));

interface WordsOptions {
  /** A longer text is wrapped, and its last line is cut short. */
  readonly room?: number;
  /** The most lines. Default: 1. */
  readonly lines?: number;
  readonly leading?: number;
  readonly isStruck?: boolean;
  /** Keys often differ only in their ends, so they are shortened in the middle. */
  readonly isKey?: boolean;
}

export function words(ruler: Ruler, text: string, type: Type, paint: Paint, options: WordsOptions = {}): Piece {
  if (text === "") return NOTHING;
  const { room = Infinity, lines: most = 1, leading = LEADING, isStruck, isKey } = options;
  const wrapped = most > 1 ? ruler.wrap(text, type, room) : [text];
  const kept = wrapped.slice(0, Math.min(most, wrapped.length) - 1);
  const rest = wrapped.slice(kept.length).join("");
  const last = ruler.abridge(rest, type, room, isKey);
  const lines = [...kept, last];
  const width = Math.max(...lines.map((line) => ruler.widthOf(line.trimEnd(), type)));
  const height = lines.length * type.size * leading;
  const mark = {
    is: "text",
    lines,
    type,
    paint,
    ...(last !== rest && { whole: text }),
    ...(isStruck && { isStruck }),
  } as const;
  return { width, height, marksAt: ({ x, y }, anchor) => [{ ...mark, anchor, box: { x, y, width, height } }] };
}

export function sign(name: GlyphName, size: number, paint: Paint): Piece {
  const square = { width: size, height: size };
  return { ...square, marksAt: (corner) => [{ is: "glyph", name, paint, box: { ...corner, ...square } }] };
}

/** Side by side, on one middle line. */
export function row(gap: number, ...all: readonly Optional[]): Piece {
  const pieces = shown(all);
  const startOf = (i: number): number => pieces.slice(0, i).reduce((sum, { width }) => sum + width + gap, 0);
  const height = Math.max(0, ...pieces.map((piece) => piece.height));
  return {
    width: Math.max(0, startOf(pieces.length) - gap),
    height,
    marksAt: ({ x, y }, anchor) =>
      pieces.flatMap((piece, i) => piece.marksAt({ x: x + startOf(i), y: y + (height - piece.height) / 2 }, anchor)),
  };
}

/** One under another, aligned by the anchor at which the column is placed. */
export function column(gap: number, ...all: readonly Optional[]): Piece {
  const pieces = shown(all);
  const topOf = (i: number): number => pieces.slice(0, i).reduce((sum, { height }) => sum + height + gap, 0);
  const width = Math.max(0, ...pieces.map((piece) => piece.width));
  return {
    width,
    height: Math.max(0, topOf(pieces.length) - gap),
    marksAt: ({ x, y }, anchor) =>
      pieces.flatMap((piece, i) =>
        piece.marksAt({ x: x + (width - piece.width) * SHARE_BEFORE[anchor], y: y + topOf(i) }, anchor),
      ),
  };
}

interface BadgeLook extends PlateLook {
  /** Default: that of its content. */
  readonly height?: number;
  readonly padding?: number | readonly [before: number, after: number];
  readonly widthMin?: number;
}

/** A plate around its content. */
export function badge(
  content: Piece,
  { height = content.height, padding = 0, widthMin = 0, ...look }: BadgeLook,
): Piece {
  const [before, after] = typeof padding === "number" ? [padding, padding] : padding;
  const width = Math.max(widthMin, before + content.width + after);
  return {
    width,
    height,
    marksAt: ({ x, y }) => [
      plate({ x, y, width, height }, look),
      ...place(content, { x: x + (width + before - after) / 2, y: y + height / 2 }, "middle"),
    ],
  };
}

/** A round badge. */
export const coin = (content: Piece, diameter: number, look: PlateLook): Piece =>
  badge(
    { ...content, width: 0, marksAt: ({ x, y }) => content.marksAt({ x: x - content.width / 2, y }, "middle") },
    {
      ...look,
      height: diameter,
      widthMin: diameter,
    },
  );

/** @param point on the piece's middle line, at its start, middle or end */
export function figure(piece: Piece, { x, y }: Point, anchor: Anchor = "start"): Figure {
  const { width, height } = piece;
  const corner = { x: x - width * SHARE_BEFORE[anchor], y: y - height / 2 };
  return { box: { ...corner, width, height }, marks: piece.marksAt(corner, anchor) };
}

export const place = (piece: Optional, point: Point, anchor: Anchor = "start"): readonly Mark[] =>
  piece ? figure(piece, point, anchor).marks : [];

/** On the middle line of a box. */
export const placeIn = (piece: Optional, box: Box, anchor: Anchor = "middle"): readonly Mark[] =>
  place(piece, { x: box.x + box.width * SHARE_BEFORE[anchor], y: box.y + box.height / 2 }, anchor);
