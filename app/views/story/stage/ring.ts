/** Positions the servers in a box, in pixels: on a ring with the first at the top, or in a row if the box is flat. */
import type { Size } from "../../../shared/ui/use-size.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Ring {
  readonly radius: number;
  readonly middle: number;
  placeOf(id: string): Point;
  /** A point at a fraction of a link. Clients are beyond the top right corner. Null if neither end is a server. */
  between(from: string, to: string, way: number): (Point & { readonly angle: number }) | null;
}

/** Half the minimum touch target. */
const RADIUS_MIN = 22;
/** The ring's maximum aspect ratio, unless the box is so flat that it needs the full width. */
const ASPECT_MAX = 1.7;
const FLAT = 110;

export function ringOf(ids: readonly string[], { width, height }: Size, large: boolean): Ring {
  const isRow = height < 4 * RADIUS_MIN;
  const radius = Math.max(RADIUS_MIN, Math.min(width, height) * (large ? (ids.length > 3 ? 0.135 : 0.175) : 0.21));
  const turns = ids.map((_, i) => (2 * Math.PI * i) / ids.length);
  const xs = normalize(isRow && !(large && ids.length === 3) ? turns : turns.map((turn) => -Math.sin(turn)));
  const ys = normalize(turns.map((turn) => (isRow ? 0 : -Math.cos(turn))));
  const tall = height - 2 * radius;
  const wide = Math.min(width - 2 * radius, isRow || (large && tall < FLAT) ? width : tall * ASPECT_MAX);
  const placeOf = (id: string): Point => {
    const i = ids.indexOf(id);
    if (i < 0) return { x: width + 1.5 * radius, y: 0 };
    return { x: width / 2 + (xs[i] ?? 0) * wide, y: height / 2 + (ys[i] ?? 0) * tall };
  };
  return {
    radius,
    middle: height * 0.6,
    placeOf,
    between(from, to, way) {
      if (!ids.includes(from) && !ids.includes(to)) return null;
      const [a, b] = [placeOf(from), placeOf(to)];
      const angle = Math.atan2(b.y - a.y, b.x - a.x);
      const far = radius + way * (Math.hypot(b.x - a.x, b.y - a.y) - 2 * radius);
      return { x: a.x + far * Math.cos(angle), y: a.y + far * Math.sin(angle), angle };
    },
  };
}

/** Normalises the values to the range -0.5 to 0.5. */
function normalize(values: readonly number[]): number[] {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (most === least ? 0 : (value - least) / (most - least) - 0.5));
}
