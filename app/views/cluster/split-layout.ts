/** Lays out a partitioned cluster as separate areas, each with its own ring. */
import {
  closest,
  ellipseIn,
  largestFit,
  type PartitionArea,
  type NodePosition,
  pairsOf,
  type Point,
  rimOf,
  spread,
  type StageLayout,
  tailFor,
} from "./geometry.ts";

/** In pixels, at a 16 px root font. */
const DISC_LEAST = 18;
const COLUMN_LEAST = 66;

/** @param whole the ordinary layout, which is kept if the sides do not fit. The cut links then show the partition. */
export function layoutSplit(whole: StageLayout, sides: readonly (readonly string[])[]): StageLayout {
  const { scale, cell } = whole;
  const grounds = areasOf(whole, sides);
  if (sides.length < 2 || grounds.some(({ width }) => width < COLUMN_LEAST * scale)) return whole;
  if (whole.compact) return splitRing(whole, grounds);
  const members = sides.flat();
  const column = Math.min(...grounds.map(({ width, ids }) => width / columnsOf(ids)));
  for (let disc = whole.disc; disc >= DISC_LEAST * scale; disc -= 1) {
    const places = new Map([...whole.places, ...grounds.flatMap((ground) => placesOn(ground, disc, whole))]);
    const least = 2 * disc + 18 * scale + (disc > 24 * scale ? cell + disc * 0.7 : 0);
    if (pairsOf(members).some(({ a, b }) => distance(places.get(a), places.get(b)) < least)) continue;
    return { ...whole, disc, places, grounds, tail: tailFor(members, places, disc, cell, scale, column - 12 * scale) };
  }
  return whole;
}

const columnsOf = ({ length }: readonly string[]): number => (length <= 2 ? 1 : length <= 4 ? 2 : 3);
const distance = (p?: Point, q?: Point): number => (p && q ? Math.hypot(p.x - q.x, p.y - q.y) : 0);

function areasOf(
  { area, scale, clientsBelow, compact }: StageLayout,
  sides: readonly (readonly string[])[],
): PartitionArea[] {
  const gap = (compact ? 8 : clientsBelow ? 14 : 40) * scale;
  const weights = sides.map((ids) => columnsOf(ids) + (compact ? 1 : 0.3));
  const sum = (count: number): number => weights.slice(0, count).reduce((a, b) => a + b, 0);
  const unit = (area.width - gap * (sides.length - 1)) / sum(sides.length);
  return sides.map((ids, i) => ({
    ...area,
    ids,
    x: area.x + sum(i) * unit + i * gap,
    width: (weights[i] ?? 0) * unit,
  }));
}

/** Places a side's members clockwise, below its label. */
function placesOn(
  { ids, x, y, width, height }: PartitionArea,
  disc: number,
  whole: StageLayout,
): [string, NodePosition][] {
  const { scale, cell, clientsBelow } = whole;
  const top = y + disc + (clientsBelow ? 48 : 76) * scale;
  const bottom = y + height - disc - cell - (clientsBelow ? 32 : 48) * scale;
  const wide = Math.min(width - width / columnsOf(ids), 420 * scale);
  const tall = Math.max(0, Math.min(bottom - top, 360 * scale));
  const angles = ids.map((_, i) => ((i - (ids.length === 4 ? 0.5 : 0)) / ids.length) * 2 * Math.PI);
  const [xs, ys] = [spread(angles.map(Math.sin)), spread(angles.map(Math.cos))];
  return ids.map((id, i) => [
    id,
    { x: x + width / 2 + (xs[i] ?? 0) * wide, y: (top + bottom) / 2 - (ys[i] ?? 0) * tall, rim: rimOf(disc, scale) },
  ]);
}

/** Each side of a compact ring is an ellipse, or a zigzag if that keeps its members further apart. */
function splitRing(whole: StageLayout, grounds: readonly PartitionArea[]): StageLayout {
  const { scale } = whole;
  const { disc, points } = largestFit(scale, (radius) =>
    grounds.flatMap(({ ids, x, y, width, height }) => {
      const outer = rimOf(radius, scale);
      const label = (width < 165 * scale ? 40 : 24) * scale;
      const wide = Math.max(0, width - 2 * outer);
      const box = {
        x: x + (width - wide) / 2,
        y: y + label + outer,
        width: wide,
        height: height - label - 2 * outer - 10 * scale,
      };
      const ellipse = ellipseIn(ids.length, box);
      const zigzag = ids.map((_, i) => ({ x: box.x + (i % 2) * wide, y: box.y + (i / (ids.length - 1)) * box.height }));
      return ids.length > 2 && closest(zigzag) > 1.1 * closest(ellipse) ? zigzag : ellipse;
    }),
  );
  const fitting = Math.min(disc, ...grounds.map(({ width }) => width / 2 - 9 * scale));
  const placed = grounds
    .flatMap(({ ids }) => ids)
    .map((id, i) => [id, { x: 0, y: 0, ...points[i], rim: rimOf(fitting, scale) }] as const);
  return { ...whole, disc: fitting, grounds, places: new Map([...whole.places, ...placed]) };
}
