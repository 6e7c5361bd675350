/** The diagram is drawn once, with a pen that is a canvas or writes SVG. */
import type { Box } from "../../../shared/draw/svg.ts";

export type Point = readonly [x: number, y: number];

export interface Paint {
  readonly fill?: string;
  readonly stroke?: string;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly alpha?: number;
}

export interface Type {
  readonly fill: string;
  readonly size: number;
  readonly bold?: boolean;
  readonly centred?: boolean;
}

export interface Pen {
  line(points: readonly Point[], paint: Paint): void;
  box(box: Box, paint: Paint, radius?: number): void;
  /** Many plain ones at once. */
  boxes(boxes: readonly Box[], paint: Paint): void;
  shape(path: string, at: Point, scale: number, paint: Paint): void;
  /** `at` is half way up the letters. */
  text(text: string, at: Point, type: Type): void;
  measure(text: string, type: Type): number;
  clipped(box: Box, draw: () => void): void;
}

export function around([x, y]: Point, width: number, height = width): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

export function disc(pen: Pen, at: Point, radius: number, paint: Paint): void {
  pen.box(around(at, 2 * radius), paint, radius);
}

/** The area that they share. */
export function overlap(a: Box, b: Box): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  return width <= 0 ? 0 : width * Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));
}

/** From the middle of the letters to their baseline, in sizes of the type. */
export const BASELINE = 0.35;
