/** The ring around the part that a caption points at. It has a gap wherever it would cross a label. */
import { inkIn, obstacleAt } from "../scene/clearing.ts";
import { marksIn } from "../marks/face-tree.ts";
import { type Box, centreOf, distance, mix, type Path, type Point, rounded } from "../marks/geometry.ts";
import type { Figure, LineMark, Mark } from "../marks/marks.ts";

const WIDTH = 3;
/** From the part's edge to the middle of the ring. */
const OFFSET = 5;
const RADIUS = 16;
/** The ring's pen with a margin, which must not touch a label. */
const PEN = { width: WIDTH + 2, height: WIDTH + 2 };
/** A larger plate is a card or a lane, and not the background of a label. */
const LABEL_MAX = { width: 200, height: 30 };
/** A shorter piece between two labels would look like a speck. */
const PIECE_MIN = 6;

/** @param faces everything that is drawn around the part */
export function highlightFace(box: Box, name: string, faces: unknown): Figure {
  // A stamp may reach the ring while its text does not.
  const reach = { width: box.width + 2 * LABEL_MAX.height, height: box.height + 2 * LABEL_MAX.height };
  const near = marksIn(faces).filter((mark) => mark.is !== "line" && obstacleAt(centreOf(box), reach, [mark.box]));
  const labels = labelsAmong(near);
  const pieces: Point[][] = [[]];
  for (const point of pixelsOf(ringAround(box))) {
    if (obstacleAt(point, PEN, labels) === undefined) pieces.at(-1)?.push(point);
    else pieces.push([]);
  }
  const marks = pieces
    .filter((piece) => piece.length > PIECE_MIN)
    .map((piece): LineMark => ({ is: "line", path: withoutStraights(piece), paint: "accent", width: WIDTH }));
  return { box, marks, part: ["highlighted", name] };
}

/** The texts and signs, and the stamps and badges that they stand on. */
function labelsAmong(marks: readonly Mark[]): Box[] {
  const ink = inkIn({ marks });
  const plates = marks.flatMap((mark) => (mark.is === "plate" ? mark.box : []));
  const isLabel = (plate: Box): boolean =>
    plate.width <= LABEL_MAX.width &&
    plate.height <= LABEL_MAX.height &&
    ink.some((box) => obstacleAt(centreOf(box), { width: 0, height: 0 }, [plate]) !== undefined);
  return [...ink, ...plates.filter(isLabel)];
}

function ringAround({ x, y, width, height }: Box): Path {
  const left = x - OFFSET;
  const top = y - OFFSET;
  const right = x + width + OFFSET;
  const bottom = y + height + OFFSET;
  const start = { x: x + width / 2, y: top };
  const corners = [
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
    { x: left, y: top },
  ];
  return rounded([start, ...corners, start], RADIUS);
}

/** The path with a point on every pixel. */
function pixelsOf(path: Path): Path {
  return path.flatMap((to, i) => {
    const from = path[i - 1] ?? to;
    const length = Math.max(1, Math.ceil(distance(from, to)));
    return Array.from({ length }, (_, step) => ({
      x: mix(from.x, to.x, (step + 1) / length),
      y: mix(from.y, to.y, (step + 1) / length),
    }));
  });
}

/** Leaves out the inner points of each horizontal or vertical stretch. */
function withoutStraights(points: Path): Path {
  return points.filter(({ x, y }, i) => {
    const before = points[i - 1];
    const after = points[i + 1];
    return !((before?.x === x && after?.x === x) || (before?.y === y && after?.y === y));
  });
}
