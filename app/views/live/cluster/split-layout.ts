/** Lays out a partitioned cluster as separate areas, each with its own ring. */
import { closest, ellipseIn, largestFit, type PartitionArea, rimOf, type StageLayout } from "./geometry.ts";

/** In pixels, at a 16 px root font. */
const COLUMN_LEAST = 66;

/**
 * @param whole the ordinary layout, which is kept if the sides do not fit. The cut links then show the partition.
 * @param model a layout of the same sides in another size, whose arrangement is copied
 */
export function layoutSplit(
  whole: StageLayout,
  sides: readonly (readonly string[])[],
  model?: StageLayout,
): StageLayout {
  const grounds = areasOf(whole, sides);
  const fits = sides.length > 1 && grounds.every(({ width }) => width >= COLUMN_LEAST * whole.scale);
  return fits ? splitRing(whole, grounds, model) : whole;
}

function areasOf({ area, scale }: StageLayout, sides: readonly (readonly string[])[]): PartitionArea[] {
  const gap = 8 * scale;
  const weights = sides.map(({ length }) => (length <= 2 ? 2 : length <= 4 ? 3 : 4));
  const sum = (count: number): number => weights.slice(0, count).reduce<number>((a, b) => a + b, 0);
  const unit = (area.width - gap * (sides.length - 1)) / sum(sides.length);
  return sides.map((ids, i) => ({
    ...area,
    ids,
    x: area.x + sum(i) * unit + i * gap,
    width: (weights[i] ?? 0) * unit,
  }));
}

/** Each side is an ellipse, or a zigzag if that keeps its members further apart. */
function splitRing(whole: StageLayout, grounds: readonly PartitionArea[], model?: StageLayout): StageLayout {
  const { scale } = whole;
  const { disc, points } = largestFit(scale, (radius) =>
    grounds.flatMap(({ ids, x, y, width, height }, side) => {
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
      const prefersZigzag = (model && isZigzag(model, side)) ?? closest(zigzag) > 1.1 * closest(ellipse);
      return ids.length > 2 && prefersZigzag ? zigzag : ellipse;
    }),
  );
  const fitting = Math.min(disc, ...grounds.map(({ width }) => width / 2 - 9 * scale));
  const placed = grounds
    .flatMap(({ ids }) => ids)
    .map((id, i) => [id, { x: 0, y: 0, ...points[i], rim: rimOf(fitting, scale) }] as const);
  return { ...whole, disc: fitting, grounds, places: new Map([...whole.places, ...placed]) };
}

/** An ellipse starts in the middle of its area, and a zigzag on the left. */
function isZigzag({ grounds, places }: StageLayout, side: number): boolean | undefined {
  const ground = grounds[side];
  return ground && (places.get(ground.ids[0] ?? "")?.x ?? 0) < ground.x + ground.width / 2 - 1;
}
