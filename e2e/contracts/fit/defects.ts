/** Finds the texts of a picture that do not fit. It knows only the marks, and nothing of the rules that placed them. */
import { type Box, centreOf } from "../../../app/views/picture/marks/geometry.ts";
import type { Room } from "../../../app/views/picture/scene/layout.ts";
import {
  cornersOf,
  type LineMark,
  type Mark,
  type PlateMark,
  SHARE_BEFORE,
  type TextMark,
} from "../../../app/views/picture/marks/marks.ts";
import type { Ruler } from "../../../app/views/picture/marks/text-fit.ts";

const SIZE_MIN = 13;
/** Letters may share this many pixels with something else. */
const TOLERANCE = 1.5;
/** Nearer to the letters than this, a dash reads as a part of them. */
const DASHES_CLEAR = 0.9;
/** Signs and rims reach this far into the page's margins. */
const MARGIN = 6;
/** How far letters reach from the middle of their line, in ems. */
const REACH = { latin: 0.4, chinese: 0.5 };

export const textOf = ({ lines }: TextMark): string => lines.join("");

/** The box of each line's letters. */
function linesOf({ lines, type, box, anchor }: TextMark, ruler: Ruler): Box[] {
  return lines.map((line, i) => {
    const width = ruler.widthOf(line.trimEnd(), type);
    const middle = box.y + ((i + 0.5) * box.height) / lines.length;
    const x = box.x + SHARE_BEFORE[anchor] * (box.width - width);
    const reach = type.size * (/\p{Script=Han}/u.test(line) ? REACH.chinese : REACH.latin);
    return { x, y: middle - reach, width, height: 2 * reach };
  });
}

/** How far a point lies inside a plate. It is negative outside. */
function depthIn(plate: PlateMark, x: number, y: number): number {
  const { box } = plate;
  const isLeft = x < box.x + box.width / 2;
  const isUpper = y < box.y + box.height / 2;
  const radius = cornersOf(plate)[isUpper ? (isLeft ? 0 : 1) : isLeft ? 3 : 2];
  const across = radius - (isLeft ? x - box.x : box.x + box.width - x);
  const down = radius - (isUpper ? y - box.y : box.y + box.height - y);
  return radius - (across > 0 && down > 0 ? Math.hypot(across, down) : Math.max(across, down));
}

function depthsIn(plate: PlateMark, { x, y, width, height }: Box): number[] {
  const steps = Math.ceil(width / 2);
  return [y + 1, y + height / 2, y + height - 1].flatMap((down) =>
    Array.from({ length: steps + 1 }, (_, i) => depthIn(plate, x + (width * i) / steps, down)),
  );
}

const overlap = (a: Box, b: Box): boolean =>
  Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) > TOLERANCE &&
  Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) > TOLERANCE;

const touches = (plate: PlateMark, line: Box): boolean =>
  overlap(plate.box, line) && depthsIn(plate, line).some((depth) => depth > TOLERANCE);

/** A wire or a link is always there, whereas a trail, with its arrows and its channel, passes. */
const isWire = (mark: Mark): mark is LineMark => mark.is === "line" && mark.arrows === undefined && !mark.isBlunt;

export function runsThrough({ path }: LineMark, line: Box): boolean {
  const centre = centreOf(line);
  return path.slice(1).some((to, i) => {
    const from = path[i]!;
    // Each axis allows a range of the segment, and the segment meets the box where both ranges overlap.
    const ranges = (["x", "y"] as const).map((axis) => {
      const reach = (axis === "x" ? line.width : line.height) / 2 - TOLERANCE;
      return [-reach, reach].map((side) => (centre[axis] + side - from[axis]) / (to[axis] - from[axis]));
    });
    const start = Math.max(0, ...ranges.map((range) => Math.min(...range)));
    return start < Math.min(1, ...ranges.map((range) => Math.max(...range)));
  });
}

/** A glyph leaves a margin in its square. */
const inkOf = ({ x, y, width }: Box): Box => ({
  x: x + 0.15 * width,
  y: y + 0.15 * width,
  width: 0.7 * width,
  height: 0.7 * width,
});

/**
 * @param marks from the bottom to the top
 * @param mayBeCut tells the texts that a user or a program wrote, which may have any length
 * @returns one sentence for each defect
 */
export function fitDefects(
  marks: readonly Mark[],
  room: Room,
  ruler: Ruler,
  mayBeCut: (mark: TextMark) => boolean,
): string[] {
  const inks = marks.map((mark) =>
    mark.is === "text" ? linesOf(mark, ruler) : mark.is === "glyph" ? [inkOf(mark.box)] : [],
  );
  return marks.flatMap((mark, i) => {
    if (mark.is !== "text") return [];
    const found = new Set<string>();
    if (mark.type.size < SIZE_MIN) found.add("is too small");
    if (mark.whole !== undefined && !mayBeCut(mark)) found.add("is cut short");
    for (const line of inks[i]!) {
      const { x, y, width, height } = line;
      if (Math.min(x, y, room.width - x - width, room.height - y - height) < -MARGIN) found.add("leaves the picture");
      const groundAt = marks.findLastIndex((one, j) => j < i && one.is === "plate" && touches(one, line));
      const ground = marks[groundAt];
      if (ground?.is === "plate" && depthsIn(ground, line).some((depth) => depth < -TOLERANCE))
        found.add("crosses the edge of its plate");
      if (ground?.is === "plate" && ground.edge?.style === "dashed") {
        const away = Math.abs(centreOf(line).y - centreOf(ground.box).y) + REACH.latin * mark.type.size;
        if (ground.box.height / 2 - away < ground.edge.width + DASHES_CLEAR) found.add("touches the dashes around it");
      }
      const opaqueAt = marks.findLastIndex((one, j) => j < i && one.is === "plate" && one.fill && touches(one, line));
      for (const [j, other] of marks.entries()) {
        if (opaqueAt < j && j < i && isWire(other) && runsThrough(other, line)) found.add("is crossed by a wire");
        if (j > i && other.is === "plate" && other.fill && touches(other, line)) found.add("is covered");
        // What lies under the text's own plate is either out of sight, or reported as covered.
        if (j !== i && j > groundAt && inks[j]!.some((ink) => overlap(ink, line)))
          found.add(other.is === "text" ? `overlaps “${textOf(other)}”` : "overlaps a sign");
      }
    }
    return [...found].map((defect) => `“${mark.whole ?? textOf(mark)}” ${defect}`);
  });
}
