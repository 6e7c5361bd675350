/** The indexes that the leader keeps for each follower: as signs under the cells, and as numbers at the row's end. */
import type { Box, Point } from "../../marks/geometry.ts";
import { centreOf } from "../../marks/geometry.ts";
import { glyphAt, type Mark, plate, squareAt } from "../../marks/marks.ts";
import { type Piece, place, row, words } from "../../marks/pieces.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Type } from "../../marks/text-fit.ts";
import { type RegisterLayout, sizeAt } from "./measures.ts";

export type FollowerIndex = "match" | "next";
export type IndexValue = readonly [name: FollowerIndex, index: number];

export const BOTH_INDEXES: readonly FollowerIndex[] = ["match", "next"];

const SMALL: Type = { size: 13 };
const SIGN = { side: 10, arrow: 13 };
/** From the end of one number to the end of the next, and from the last to the end of the row. */
const FIELD = { pitch: { wide: 88, narrow: 45 }, margin: 4 };

/** A dot for `matchIndex`, and an arrowhead that points up for `nextIndex`. */
function signAt(name: FollowerIndex, centre: Point): Mark {
  if (name === "next") return { ...glyphAt("play", centre, SIGN.arrow, "ink"), turn: -90 };
  return plate(squareAt(centre, SIGN.side), { fill: "keeping-ink", edge: { paint: "paper", width: 1 } });
}

/** The signs stand on the lower edge of their cells. An index that is out of sight has none. */
export function indexSigns({ layout, first, logs }: SceneContent, lane: number, values: readonly IndexValue[]): Mark[] {
  // Between two rows, a sign could belong to either. So it moves into its own, unless two lines of text fill the cells.
  const lift = logs[lane]?.cells.every(({ verb }) => verb.length === 0) ? 2 : -1;
  return values.flatMap(([name, index]) => {
    const cell = laneAt(layout, lane).cells[index - first];
    return cell === undefined ? [] : signAt(name, { x: centreOf(cell).x, y: cell.y + cell.height - lift });
  });
}

/** An index's name after its sign. */
export function indexKey({ ruler }: SceneContent, name: FollowerIndex, isWhole: boolean): Piece {
  const sample: Piece = {
    width: SIGN.side,
    height: SIGN.side,
    marksAt: ({ x, y }) => [signAt(name, { x: x + SIGN.side / 2, y: y + SIGN.side / 2 })],
  };
  return row(3, sample, words(ruler, isWhole ? `${name}Index` : name, SMALL, "ink-2"));
}

/** Places one piece for each index in its column, on the middle line of a box. */
export function inFields(layout: RegisterLayout, pieces: readonly Piece[], box: Box): Mark[] {
  const { tail } = laneAt(layout, 0);
  const pitch = FIELD.pitch[sizeAt(layout.rowsHead.width)];
  const endOf = (i: number): number => tail.x + tail.width - FIELD.margin - (pieces.length - 1 - i) * pitch;
  return pieces.flatMap((piece, i) => place(piece, { x: endOf(i), y: centreOf(box).y }, "end"));
}
