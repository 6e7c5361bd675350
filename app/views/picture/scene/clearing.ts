/** Finds room for what lies over the picture, such as a token or a step's number, where it hides nothing. */
import { marksIn } from "../marks/face-tree.ts";
import { type Box, clamp, distance, type Point } from "../marks/geometry.ts";
import type { Room } from "./layout.ts";

/** A search that has tried this many places is far from where it began. */
const TRIES_MAX = 600;
const GAP = 1;
/** Places that are nearer to each other than this count as one. */
const GRAIN = 2;

/** The boxes of the texts and signs of some faces. */
export function inkIn(faces: unknown): Box[] {
  return marksIn(faces).flatMap((mark) => (mark.is === "text" || mark.is === "glyph" ? mark.box : []));
}

/** The first obstacle that something of this size would touch, with its centre at the point. */
export function obstacleAt({ x, y }: Point, size: Room, obstacles: readonly Box[]): Box | undefined {
  return obstacles.find(
    (box) =>
      Math.abs(2 * (x - box.x) - box.width) < box.width + size.width &&
      Math.abs(2 * (y - box.y) - box.height) < box.height + size.height,
  );
}

/** The nearest centre at which something of this size is inside the room. */
export const inside = ({ x, y }: Point, { width, height }: Room, room: Room): Point => ({
  x: clamp(x, width / 2, room.width - width / 2),
  y: clamp(y, height / 2, room.height - height / 2),
});

/** Tries the four sides of each obstacle in the way, nearest first. Null if no place nearby is clear. */
export function clearSpot(wanted: Point, size: Room, obstacles: readonly Box[], room: Room): Point | null {
  const untried = [{ point: inside(wanted, size, room), away: 0 }];
  const seen = new Set<string>();
  for (let tries = 0; tries < TRIES_MAX; tries += 1) {
    const point = untried.sort((a, b) => b.away - a.away).pop()?.point;
    if (point === undefined) break;
    const box = obstacleAt(point, size, obstacles);
    if (box === undefined) return point;
    const sides = [
      { ...point, x: box.x - size.width / 2 - GAP },
      { ...point, x: box.x + box.width + size.width / 2 + GAP },
      { ...point, y: box.y - size.height / 2 - GAP },
      { ...point, y: box.y + box.height + size.height / 2 + GAP },
    ];
    for (const side of sides.map((one) => inside(one, size, room))) {
      const name = `${Math.round(side.x / GRAIN)} ${Math.round(side.y / GRAIN)}`;
      if (!seen.has(name)) untried.push({ point: side, away: distance(side, wanted) });
      seen.add(name);
    }
  }
  return null;
}
