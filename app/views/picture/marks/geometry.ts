/** Points, boxes and paths. A curve is a list of points, so that a token and a line can follow the same one. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

export type Path = readonly Point[];

export interface Route {
  readonly path: Path;
  /** Where a cut is drawn, and where the messages that it stops come to rest. */
  readonly breakAt: Point;
}

const ORIGIN: Point = { x: 0, y: 0 };
const CURVE_PIECES = 12;

export const mix = (from: number, to: number, part: number): number => from + (to - from) * part;

export const clamp = (value: number, least: number, most: number): number => Math.max(least, Math.min(most, value));

export const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

export const centreOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export const endOf = (path: Path): Point => path.at(-1) ?? ORIGIN;

function toward(from: Point, to: Point, length: number): Point {
  const part = Math.min(1, length / (distance(from, to) || 1));
  return { x: mix(from.x, to.x, part), y: mix(from.y, to.y, part) };
}

function bezier(a: Point, b: Point, c: Point, d: Point): Path {
  return Array.from({ length: CURVE_PIECES + 1 }, (_, i) => {
    const p = i / CURVE_PIECES;
    const q = 1 - p;
    const on = (axis: keyof Point): number =>
      q ** 3 * a[axis] + 3 * q * q * p * b[axis] + 3 * q * p * p * c[axis] + p ** 3 * d[axis];
    return { x: on("x"), y: on("y") };
  });
}

/** A curve that leaves and arrives vertically. */
export function upright(from: Point, to: Point): Path {
  return bezier(from, { x: from.x, y: mix(from.y, to.y, 0.7) }, { x: to.x, y: mix(from.y, to.y, 0.3) }, to);
}

export function rounded(corners: Path, radius: number): Path {
  return corners.flatMap((corner, i) => {
    const before = corners[i - 1];
    const after = corners[i + 1];
    if (before === undefined || after === undefined) return corner;
    // A side between two corners has only half of its length for each.
    const roomTo = (other: Point, isEnd: boolean): number => distance(corner, other) / (isEnd ? 1 : 2);
    const reach = Math.min(radius, roomTo(before, i === 1), roomTo(after, i === corners.length - 2));
    return bezier(
      toward(corner, before, reach),
      toward(corner, before, reach * 0.45),
      toward(corner, after, reach * 0.45),
      toward(corner, after, reach),
    );
  });
}

export function lengthOf(path: Path): number {
  return path.reduce((sum, point, i) => sum + distance(path[i - 1] ?? point, point), 0);
}

export function upTo(path: Path, length: number): Path {
  const kept = path.slice(0, 1);
  let left = length;
  for (const point of path.slice(1)) {
    const piece = distance(endOf(kept), point);
    if (piece >= left) return [...kept, toward(endOf(kept), point, left)];
    kept.push(point);
    left -= piece;
  }
  return kept;
}

export const along = (path: Path, length: number): Point => endOf(upTo(path, length));

/** The path, moved to its own right by a distance. */
export function beside(path: Path, apart: number): Path {
  return path.map((point, i) => {
    const [before, after] = [path[i - 1] ?? point, path[i + 1] ?? point];
    const scale = apart / (distance(before, after) || 1);
    return { x: point.x - (after.y - before.y) * scale, y: point.y + (after.x - before.x) * scale };
  });
}

/** The path's direction at a length, in degrees. */
export function headingAt(path: Path, length: number): number {
  const from = along(path, Math.max(0, length - 2));
  const to = along(path, Math.max(2, length));
  return (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
}

/** The point of the path that is nearest to a target: how far along it is, and how far away. */
export function nearestOn(path: Path, target: Point): { readonly length: number; readonly away: number } {
  let best = { length: 0, away: Infinity };
  let passed = 0;
  for (const [i, to] of path.entries()) {
    const from = path[i - 1] ?? to;
    const piece = distance(from, to);
    const product = (target.x - from.x) * (to.x - from.x) + (target.y - from.y) * (to.y - from.y);
    const length = clamp(product / (piece || 1), 0, piece);
    const away = distance(toward(from, to, length), target);
    if (away < best.away) best = { length: passed + length, away };
    passed += piece;
  }
  return best;
}

/** For the `d` of an SVG path. */
export const pathData = (path: Path): string =>
  `M${path.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join("L")}`;

export interface HopRoute {
  readonly path: Path;
  /** Set if a cut lies on the path. */
  readonly breakAt?: Point;
}
