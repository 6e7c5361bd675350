/** Draws two branches' lanes. Shared history is drawn once, then the lane forks: first branch above, second below. */
import { sum } from "d3-array";
import type { Both } from "../../../engine/index.ts";
import type { TimeAxis } from "../../shared/draw/lanes.ts";
import { circle, path, rect, type Shapes, stroke } from "../../shared/draw/svg.ts";
import { drawLane, drawTicks } from "../../views/image/lanes.ts";
import type { DrawStyle } from "../../views/image/style.ts";
import { text } from "../../views/image/text.ts";
import type { ForkedLane } from "./forked-lanes.ts";

const TICKS_HEIGHT = 28;

const rowHeightOf = ({ length }: readonly ForkedLane[]): number => (length > 9 ? 12 : length > 4 ? 20 : 26);
const heightOf = ({ forksAt }: ForkedLane, row: number): number => (forksAt === null ? row : 2 * row) + row / 4;

export function lanesHeight(lanes: readonly ForkedLane[]): number {
  return Math.ceil(sum(lanes, (lane) => heightOf(lane, rowHeightOf(lanes)))) + TICKS_HEIGHT;
}

/** @param room the width for the branch names, to the right of the axis */
export function drawForkedLanes(
  style: DrawStyle,
  lanes: readonly ForkedLane[],
  names: Both<string>,
  axis: TimeAxis,
  room: number,
): Shapes {
  const row = rowHeightOf(lanes);
  const [left, right] = [axis.xOf(axis.from), axis.xOf(axis.to)];
  let top = 4;
  const drawn = lanes.map((lane) => {
    const { name, bands, forksAt } = lane;
    const y = top + heightOf(lane, row) / 2;
    top += heightOf(lane, row);
    const common = [
      text(name, 0, y, { size: Math.min(13, row), bold: true, fill: style.ink, room: left - 10 }),
      drawLane(style, bands[0], { ...axis, to: Math.max(axis.from, forksAt ?? axis.to) }, y, row * 0.78),
    ];
    if (forksAt === null) return common;
    const from = Math.max(axis.from, forksAt);
    const x = axis.xOf(from);
    const ys = [y - row / 2, y + row / 2] as const;
    return [
      common,
      rect({ x, y, width: right + room - x, height: row }, 3, style.sunk),
      ([0, 1] as const).map((side) => [
        drawLane(
          side === 0 ? style : { ...style, paper: style.sunk },
          bands[side],
          { ...axis, from },
          ys[side],
          row * 0.74,
        ),
        path(`M${x - 9} ${y}Q${x - 9} ${ys[side]} ${x} ${ys[side]}`, stroke(style.ink)),
        room > 50 &&
          text(names[side], right + 8, ys[side], {
            size: Math.min(12, row - 2),
            fill: style["ink-2"],
            room: room - 10,
          }),
      ]),
      circle(x - 9, y, row / 5, style.paper, stroke(style.ink, 2)),
    ];
  });
  return [drawn, drawTicks(style, axis, top + 2)];
}
