/** The drawing interface of the diagram, with one implementation for canvas and one for SVG. */
import type { Rect } from "../../../shared/draw/svg.ts";

export type XY = readonly [x: number, y: number];

export interface Paint {
  readonly fill?: string;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly alpha?: number;
}

export interface CanvasTextStyle {
  readonly fill: string;
  readonly size: number;
  readonly bold?: boolean;
  readonly centred?: boolean;
}

export interface Renderer {
  line(points: readonly XY[], paint: Paint): void;
  box(box: Rect, paint: Paint, radius?: number): void;
  boxes(boxes: readonly Rect[], paint: Paint): void;
  shape(path: string, at: XY, scale: number, paint: Paint): void;
  /** `at` is at the vertical centre of the text. */
  text(text: string, at: XY, type: CanvasTextStyle): void;
  measure(text: string, type: CanvasTextStyle): number;
  clipped(box: Rect, draw: () => void): void;
}

export function boxAt([x, y]: XY, width: number, height = width): Rect {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function segment(gfx: Renderer, from: XY, to: XY, paint: Paint): void {
  gfx.line([from, to], paint);
}

export function disc(gfx: Renderer, at: XY, radius: number, paint: Paint): void {
  gfx.box(boxAt(at, 2 * radius), paint, radius);
}

/** The area of the intersection. */
export function overlap(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  return width <= 0 ? 0 : width * Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));
}

/** The distance from the text's vertical centre to its baseline, in ems. */
export const BASELINE = 0.35;
