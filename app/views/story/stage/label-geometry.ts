/** The geometry of placing a message's label, for both the stage and exported images. */
import type { ReplayMessage } from "../../../../engine/replay.ts";
import type { Point } from "../../stage/cluster/ring.ts";
import type { Ring } from "./ring.ts";

/** A rounded rectangle. A circle has no width or height, only a radius. */
export interface Shape extends Point {
  readonly halfWidth: number;
  readonly halfHeight: number;
  readonly radius: number;
}

export interface LabelRequest {
  readonly point: Point;
  readonly message: ReplayMessage;
  readonly ring: Ring;
}

/** The places are fixed, so a label that waits for its message to leave a server stands still. */
const PLACES = Array.from({ length: 41 }, (_, i) => i / 40);
const GAP = 1;

/**
 * The offsets from a label's default place, nearest first: above the link, below it, or else on it.
 *
 * @param lift the default place's height above the message
 */
export function movesFor({ point, message, ring }: LabelRequest, lift: number): Point[] {
  const along = [point, ...PLACES.flatMap((progress) => ring.between(message.from, message.to, progress) ?? [])]
    .map(({ x, y }) => ({ x: x - point.x, y: y - point.y }))
    .sort((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y));
  return [0, 2 * lift, lift].flatMap((drop) => along.map(({ x, y }) => ({ x, y: y + drop })));
}

export function touches(a: Shape, b: Shape): boolean {
  const gapX = Math.max(0, Math.abs(a.x - b.x) - a.halfWidth - b.halfWidth);
  const gapY = Math.max(0, Math.abs(a.y - b.y) - a.halfHeight - b.halfHeight);
  return Math.hypot(gapX, gapY) < a.radius + b.radius + GAP;
}

export function isInside(a: Shape, bounds: Shape): boolean {
  return (
    Math.abs(a.x - bounds.x) + a.halfWidth <= bounds.halfWidth &&
    Math.abs(a.y - bounds.y) + a.halfHeight <= bounds.halfHeight
  );
}
