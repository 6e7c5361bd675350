/** Positions the servers in a box, in pixels: on a ring with the first at the top, or in a row if the box is flat. */
import type { Size } from "../../../shared/ui/use-size.ts";
import { normalize, type Point, ringPoints } from "../../stage/cluster/ring.ts";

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
  const points =
    isRow && !(large && ids.length === 3)
      ? normalize([...ids.keys()]).map((x) => ({ x, y: 0 }))
      : ringPoints(ids.length);
  const tall = height - 2 * radius;
  const wide = Math.min(width - 2 * radius, isRow || (large && tall < FLAT) ? width : tall * ASPECT_MAX);
  const placeOf = (id: string): Point => {
    const point = points[ids.indexOf(id)];
    if (point === undefined) return { x: width + 1.5 * radius, y: 0 };
    return { x: width / 2 + point.x * wide, y: height / 2 + (isRow ? 0 : point.y) * tall };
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
