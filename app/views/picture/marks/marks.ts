/**
 * The picture's vocabulary. A face is plain data that has a list of marks, each with its place and its colours. The page
 * (`paint.tsx`) and the exporter know how to paint each kind of mark, and decide nothing. Sizes are in pixels at a root
 * font of 16 px, and places count from the picture's corner.
 */
import type { Micros } from "../../../../engine/index.ts";
import type { ColorToken } from "../../../shared/styles/color-tokens.ts";
import type { Box, Path, Point } from "./geometry.ts";
import type { GlyphName } from "./glyphs.ts";
import type { Type } from "./text-fit.ts";

/** A colour of `tokens.css`, or a mixture of two. A term's colours are those of the face's term. */
export type Paint =
  | ColorToken
  | "keeping-ink"
  | "danger-ink"
  | "on-strong"
  | "on-leading"
  | "term-ink"
  | "term-wash"
  | `color-mix(${string})`;

export const cssOf = (paint: Paint): string => (paint.startsWith("color-mix") ? paint : `var(--${paint})`);

/** @param share of the first colour, as CSS writes it */
export const blend = (paint: Paint, share: string, base: Paint): Paint =>
  `color-mix(in oklab, ${cssOf(paint)} ${share}, ${cssOf(base)})`;

export interface TimeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

export interface Edge {
  readonly paint: Paint;
  readonly width: number;
  readonly style?: "dashed" | "dotted";
  /** How far it reaches into its box. Default: all of its width. */
  readonly inset?: number;
}

export type Corners = readonly [topLeft: number, topRight: number, bottomRight: number, bottomLeft: number];

/** Diagonal stripes. */
export interface Hatching {
  readonly paint: Paint;
  readonly width: number;
  readonly pitch: number;
}

export interface PlateLook {
  /** Default: the ends are half circles. */
  readonly radius?: number | Corners;
  readonly fill?: Paint | undefined;
  readonly hatching?: Hatching;
  readonly edge?: Edge | undefined;
  readonly shadow?: "resting" | "lifted";
}

export interface PlateMark extends PlateLook {
  readonly is: "plate";
  readonly box: Box;
}

export type Anchor = "start" | "middle" | "end";

/** The part of a text that lies before its anchor. */
export const SHARE_BEFORE: Readonly<Record<Anchor, number>> = { start: 0, middle: 0.5, end: 1 };

export interface TextMark {
  readonly is: "text";
  /** A line keeps the space at which it was broken. */
  readonly lines: readonly string[];
  /** Set if the lines are cut short. */
  readonly whole?: string;
  readonly type: Type;
  /** As large as the lines are in the ruler's font. In another font, they grow or shrink from the anchor. */
  readonly box: Box;
  readonly anchor: Anchor;
  readonly paint: Paint;
  readonly isStruck?: boolean;
}

export interface GlyphMark {
  readonly is: "glyph";
  readonly name: GlyphName;
  readonly box: Box;
  readonly paint: Paint;
  /** In degrees. */
  readonly turn?: number;
}

export interface LineMark {
  readonly is: "line";
  readonly path: Path;
  readonly paint: Paint;
  readonly width: number;
  readonly dashes?: readonly [dash: number, gap: number];
  /** The lengths along the path at which it has arrowheads. */
  readonly arrows?: readonly number[];
  /** The radius of a dot at its start. */
  readonly dot?: number;
  /** Its ends are square. */
  readonly isBlunt?: boolean;
}

/** Time that runs out. */
interface Level {
  readonly box: Box;
  /** The part that is left, from 0 to 1. */
  readonly level: number;
  /** The time over which it drains. Null while it stands still. */
  readonly draining: TimeSpan | null;
  readonly paint: Paint;
  readonly track: Paint;
}

export interface BarMark extends Level {
  readonly is: "bar";
  /** It fills over that time instead, and `level` is the part that has passed. */
  readonly isFilling?: boolean;
}

export interface RingMark extends Level {
  readonly is: "ring";
  /** The ring lies inside its box. */
  readonly width: number;
}

export type Mark = PlateMark | TextMark | GlyphMark | LineMark | BarMark | RingMark;

/** A face's own marks lie under those of the faces among its fields, and a later field lies over an earlier one. */
export interface Face {
  readonly marks: readonly Mark[];
  /** It gives the colours `term-ink` and `term-wash`. */
  readonly term?: number;
  /** Names its group in an image, such as `["card", "A"]`. */
  readonly part?: readonly [kind: string, name: string];
}

/** A face that has an element of its own on the page. */
export interface Figure extends Face {
  readonly box: Box;
}

export const ARROWHEAD = "M-7-6 0 0-7 6";

export const SHADOWS = {
  resting: { drop: 1, blur: 2, opacity: 0.08 },
  lifted: { drop: 4, blur: 8, opacity: 0.22 },
} as const;
export const SHADOW_COLOR = [20, 28, 58] as const;

export const plate = (box: Box, look: PlateLook): PlateMark => ({ is: "plate", box, ...look });

export const squareAt = ({ x, y }: Point, side: number): Box => ({
  x: x - side / 2,
  y: y - side / 2,
  width: side,
  height: side,
});

export const glyphAt = (name: GlyphName, centre: Point, size: number, paint: Paint): GlyphMark => ({
  is: "glyph",
  name,
  box: squareAt(centre, size),
  paint,
});

export function cornersOf({ box, radius = Infinity }: PlateMark): Corners {
  if (typeof radius !== "number") return radius;
  const round = Math.min(radius, box.width / 2, box.height / 2);
  return [round, round, round, round];
}

/** The thin edge of a card. */
export const CARD_EDGE: Edge = { paint: "line", width: 1.5, inset: 1 };
/** The edge of what the user follows. */
export const FOLLOWED_EDGE: Edge = { paint: "ink", width: 2.5, inset: 1 };
/** It sets a sign apart from the lines under it. */
export const HALO: Edge = { paint: "paper", width: 2 };
/** The edge of a place that nothing takes. */
export const VACANT_EDGE: Edge = { paint: "line-strong", width: 2, style: "dotted" };
