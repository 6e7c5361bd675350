/** The clients that have no card of their own share the last place, with a tile each. */
import { cellOf } from "../../../shared/draw/grid.ts";
import type { TileModel } from "../../stage/lock/model.ts";
import type { CardContent } from "../scene/card-content.ts";
import type { Box } from "../marks/geometry.ts";
import { type Edge, type Figure, type Mark, type Paint, plate } from "../marks/marks.ts";
import { placeIn, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";

export interface TilesFace extends Figure {
  readonly tiles: readonly (Figure & { readonly client: CardContent })[];
  /** It counts the clients that have no tile either, and is two tiles wide. */
  readonly rest: (Figure & { readonly count: number }) | null;
}

const PITCH_MIN = 28;
const PADDING = 4;
const GAP = 2;
const EDGE: Edge = { paint: "line", width: 1 };
const FAULTY: Edge = { paint: "danger", width: 1, style: "dashed" };

const LOOKS: Readonly<Record<TileModel["state"], { edge?: Edge; fill?: Paint; ink?: Paint }>> = {
  holds: { edge: { ...EDGE, paint: "keeping" }, fill: "keeping-wash" },
  wrong: { edge: FAULTY },
  down: { edge: FAULTY, ink: "ink-3" },
  away: { ink: "ink-3" },
  woken: {},
  waits: {},
};

export function tilesFace({ tiles: clients, ruler }: SceneContent, box: Box): TilesFace {
  const inner = {
    x: box.x + PADDING,
    y: box.y + PADDING,
    width: box.width - 2 * PADDING,
    height: box.height - 2 * PADDING,
  };
  const columns = Math.floor((inner.width + GAP) / PITCH_MIN);
  const rows = Math.floor((inner.height + GAP) / PITCH_MIN);
  const shown = clients.length > rows * columns ? clients.slice(0, rows * columns - 2) : clients;
  const boxOf = (i: number): Box => cellOf(inner, i, columns, rows, GAP);
  const marksOf = (text: string, state: TileModel["state"], tile: Box): Mark[] => {
    const { edge = EDGE, fill = "raised", ink = "ink" } = LOOKS[state];
    return [
      plate(tile, { radius: 8, fill, edge }),
      ...placeIn(words(ruler, text, { size: 13, weight: 650 }, ink), tile),
    ];
  };
  const count = clients.length - shown.length;
  const next = boxOf(shown.length);
  const rest = { ...next, width: 2 * next.width + GAP };
  return {
    box,
    marks: [plate(box, { radius: 14, fill: "sunk", edge: EDGE })],
    tiles: shown.map((client, i) => ({
      client,
      box: boxOf(i),
      marks: marksOf(client.name, client.tile.state, boxOf(i)),
    })),
    rest: count === 0 ? null : { count, box: rest, marks: marksOf(`+${count}`, "waits", rest) },
  };
}
