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
const ASPECT_MAX = { large: 3, small: 1.7 };
const FLAT = 110;

/** The share of a large ring's smaller side that a server's radius takes. */
const shareOf = (count: number): number => (count > 5 ? 0.11 - (count - 6) * 0.006 : count > 3 ? 0.135 : 0.175);

export function ringOf(ids: readonly string[], { width, height }: Size, large: boolean): Ring {
  const count = ids.length;
  // A slide has large text, so the few servers in a strip take all of its height.
  const isStrip = large && count <= 3 && width > 4 * height && height < 6 * RADIUS_MIN;
  const isRow = isStrip || height < 4 * RADIUS_MIN;
  const share = large ? shareOf(count) : count > 3 ? 0 : 0.21;
  // A ring that has the whole stage leaves its servers more room between them.
  const side = large && count > 3 && width > 2 * height ? 1.15 * height : Math.min(width, height);
  const radius = Math.max(RADIUS_MIN, isStrip ? height / 2 : side * share);
  const tall = height - 2 * radius;
  const spread = (points: readonly Point[], wide: number): Point[] =>
    points.map(({ x, y }) => ({ x: width / 2 + x * wide, y: height / 2 + (isRow ? 0 : y) * tall }));
  const full = width - 2 * radius;
  const ring = spread(
    isRow && !(large && count === 3) ? inRows(count, count) : ringPoints(count),
    isRow || (large && tall < FLAT) ? full : Math.min(full, tall * ASPECT_MAX[large ? "large" : "small"]),
  );
  const isTight =
    count > (large ? 5 : 3) &&
    ring.some((a, i) => ring.some((b, j) => i < j && Math.hypot(a.x - b.x, a.y - b.y) < 2 * radius));
  const points = isTight && !isRow ? spread(inRows(count, Math.ceil(count / 2)), full) : ring;
  const fitting = isTight && isRow ? width / count / 2 : radius;
  const places = isTight && isRow ? spread(inRows(count, count), width - 2 * fitting) : points;
  return ringAt(new Map(ids.map((id, i) => [id, places[i]])), fitting, { width, height });
}

/** One or two rows, clockwise from the top left. */
function inRows(count: number, columns: number): Point[] {
  const xs = normalize([...Array(columns).keys()]);
  return [...xs.map((x) => ({ x, y: -0.5 })), ...xs.map((x) => ({ x: -x, y: 0.5 }))].slice(0, count);
}

export function ringAt(places: ReadonlyMap<string, Point | undefined>, radius: number, { width, height }: Size): Ring {
  const placeOf = (id: string): Point => places.get(id) ?? { x: width + 1.5 * radius, y: 0 };
  return {
    radius,
    middle: height * 0.6,
    placeOf,
    between(from, to, way) {
      if (!places.has(from) && !places.has(to)) return null;
      const [a, b] = [placeOf(from), placeOf(to)];
      const angle = Math.atan2(b.y - a.y, b.x - a.x);
      const far = radius + way * (Math.hypot(b.x - a.x, b.y - a.y) - 2 * radius);
      return { x: a.x + far * Math.cos(angle), y: a.y + far * Math.sin(angle), angle };
    },
  };
}
