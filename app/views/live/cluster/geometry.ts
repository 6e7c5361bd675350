/** Lays out the ring of a live run's exported image in CSS pixels, from its size and its processes. */
import { type Point, ringPoints } from "../../stage/cluster/ring.ts";

export type { Point };

export interface NodePosition extends Point {
  /** The distance from the centre at which links and messages start. */
  readonly rim: number;
}

export interface StageBox extends Point {
  readonly width: number;
  readonly height: number;
}

/** The area of one side of a partition, and its members. */
export interface PartitionArea extends StageBox {
  readonly ids: readonly string[];
}

export interface StageLayout {
  readonly width: number;
  readonly height: number;
  /** The root font size, in units of 16 px. */
  readonly scale: number;
  /** The area left for the members by the client tiles. */
  readonly area: StageBox;
  /** Empty unless the cluster is partitioned. */
  readonly grounds: readonly PartitionArea[];
  /** The radius of a member's circle, inside its timer. */
  readonly disc: number;
  readonly places: ReadonlyMap<string, NodePosition>;
}

/** The height of a client's tile, at a 16 px root font. */
export const TILE = 26;

/** A tile is square, unless its client has a long name. */
export const tileWidth = (id: string): number => (id.length <= 3 ? TILE : 8 * id.length + 8);

/** An ellipse of members, above rows of client tiles. */
export function layoutRing(
  members: readonly string[],
  tiles: readonly string[],
  { width, height, scale }: Pick<StageLayout, "width" | "height" | "scale">,
): StageLayout {
  const rowHeight = (TILE + (tiles.length > 8 ? 5 : 16)) * scale;
  const step = (Math.max(TILE, ...tiles.map(tileWidth)) + (tiles.length > 8 ? 5 : 12)) * scale;
  const columns = Math.max(1, Math.floor(width / step));
  const below = Math.ceil(tiles.length / columns) * rowHeight;
  const area = { x: 0, y: 0, width, height: height - below };
  const { disc, points } = largestFit(scale, (radius) => {
    const outer = rimOf(radius, scale);
    return ellipseIn(members.length, {
      x: outer,
      y: outer,
      width: width - 2 * outer,
      height: area.height - 2 * outer - 6 * scale,
    });
  });
  const places = new Map(members.map((id, i) => [id, { x: 0, y: 0, ...points[i], rim: rimOf(disc, scale) }]));
  const side = TILE * scale;
  tiles.forEach((id, i) => {
    const x = width / 2 + ((i % columns) - (Math.min(columns, tiles.length) - 1) / 2) * step;
    places.set(id, { x, y: area.height + (Math.floor(i / columns) + 0.5) * rowHeight, rim: side * 0.7 });
  });
  return { width, height, scale, area, grounds: [], disc, places };
}

/** The largest radius at which the members that `arrange` places leave room for messages between them. */
export function largestFit(scale: number, arrange: (disc: number) => readonly Point[]) {
  for (let disc = 39 * scale; ; disc -= 1) {
    const points = arrange(disc);
    if (closest(points) >= 2 * rimOf(disc, scale) + 4 * scale || disc <= 16 * scale) return { disc, points };
  }
}

/** The smallest distance between two of the points. */
export function closest(points: readonly Point[]): number {
  return Math.min(...points.flatMap((p, i) => points.slice(i + 1).map((q) => Math.hypot(p.x - q.x, p.y - q.y))));
}

/** Points on an ellipse, clockwise from the top, stretched to touch every side of the box. */
export function ellipseIn(count: number, { x, y, width, height }: StageBox): readonly Point[] {
  return ringPoints(count).map((point) => ({ x: x + (point.x + 0.5) * width, y: y + (point.y + 0.5) * height }));
}

export function rimOf(disc: number, scale: number): number {
  return disc + 12 * scale;
}
