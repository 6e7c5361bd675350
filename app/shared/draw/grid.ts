import type { Rect } from "./svg.ts";

/** Cell `i` of a grid that fills the box. */
export function cellOf(box: Rect, i: number, columns: number, rows: number, gap: number): Rect {
  const [across, down] = [(box.width + gap) / columns, (box.height + gap) / rows];
  return {
    x: box.x + (i % columns) * across,
    y: box.y + Math.floor(i / columns) * down,
    width: across - gap,
    height: down - gap,
  };
}
