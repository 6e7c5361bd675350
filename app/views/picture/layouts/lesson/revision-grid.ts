/** The rows and columns of a lesson's table of revisions. */
import type { Hop } from "../../model/hops.ts";
import type { Box } from "../../marks/geometry.ts";
import type { Face, Paint } from "../../marks/marks.ts";
import { type Piece, words } from "../../marks/pieces.ts";
import { boxAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";

/** An empty store has revision 1. */
export const FIRST_REVISION = 2;
const PADDING = 6;
const LARGE_FROM = { width: 480, rowHeight: 26 };
const NAME_SPARE = 54;

/** A table that takes the place of the list of keys. With a title, it is about more than one store. */
export interface StoreTable {
  readonly faceOf: (scene: SceneContent) => Face & { readonly title?: string };
  /** The column at which an entry arrives when it is applied. */
  readonly columnOf: (scene: SceneContent, hop: Hop) => Box;
}

export interface Grid {
  readonly scene: SceneContent;
  readonly rowAt: (place: number) => Box;
  /** The part of a row from one revision up to another. */
  readonly cellAt: (place: number, from: number, to?: number) => Box;
  /** A revision's whole column. Null gives that of the rows' names. */
  readonly columnAt: (revision: number | null) => Box;
  readonly say: (wordings: Wordings, room: number, paint: Paint, isStrong?: boolean) => Piece;
  readonly nameWidth: number;
}

/** @param nameLeast the width that the rows' names need */
export function gridOf(scene: SceneContent, columns: number, rows: number, nameLeast: number): Grid {
  const { ruler, layout } = scene;
  const box = boxAt(layout.keys, 0);
  const isLarge = box.width >= LARGE_FROM.width && box.height >= rows * LARGE_FROM.rowHeight;
  const side = isLarge ? 2 * PADDING : PADDING;
  const width = box.width - 2 * side;
  const height = Math.min(44, (box.height - 2 * PADDING) / rows);
  const nameWidth = nameLeast + (isLarge ? NAME_SPARE : 0);
  const pitch = (width - nameWidth) / columns;
  const rim = height / 10;
  const rowAt: Grid["rowAt"] = (place) => ({ x: box.x + side, y: box.y + PADDING + place * height, width, height });
  const leftOf = (revision: number): number => box.x + side + nameWidth + (revision - FIRST_REVISION) * pitch;
  return {
    scene,
    nameWidth,
    rowAt,
    cellAt: (place, from, to = from) => ({
      x: leftOf(from),
      y: rowAt(place).y + rim,
      width: (to - from + 1) * pitch - 3,
      height: height - 2 * rim,
    }),
    columnAt: (revision) =>
      revision === null
        ? { ...box, x: box.x + side, width: nameLeast }
        : { ...box, x: leftOf(revision), width: pitch - 3 },
    say(wordings, room, paint, isStrong) {
      const type = { size: isLarge ? 15 : 13, weight: isStrong ? 650 : 400 } as const;
      return words(ruler, ruler.fit(wordings, type, room), type, paint, { room });
    },
  };
}
