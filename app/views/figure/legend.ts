/** The legend of a figure, which lists only the kinds that are drawn. */
import type { BandKind } from "../../shared/draw/band-kinds.ts";
import { linearAxis } from "../../shared/draw/lanes.ts";
import { type Block, type Column, flowed, type FlowItem } from "../image/blocks.ts";
import { drawBands, drawLane } from "../image/lanes.ts";
import type { DrawStyle } from "../image/style.ts";
import { text, widthOf } from "../image/text.ts";
import type { Figure } from "./figure.ts";
import { FIGURE_MESSAGES } from "./messages.ts";
import { withUpLine } from "./plot.ts";

const SAMPLE = { width: 20, height: 11 };

export function kindsIn({ main, compared }: Figure): Set<BandKind> {
  const panels = compared ? [main, compared] : [main];
  const rows = panels.flatMap(({ groups }) => groups).flatMap((group) => group.rows);
  const kinds = rows.flatMap((row) =>
    "bands" in row ? row.bands.map(({ kind }) => kind) : "kind" in row ? row.kind : [],
  );
  return new Set(panels.some(({ stalls }) => stalls.length > 0) ? [...kinds, "stall"] : kinds);
}

export function legendBlock(style: DrawStyle, figure: Figure, column: Column): Block {
  const drawn = kindsIn(figure);
  const type = { size: 11.5, fill: style["ink-2"] };
  const entries = Object.entries(FIGURE_MESSAGES[style.lang].legend) as [BandKind | "up", string][];
  const items = entries
    .filter(([kind]) => kind === "up" || drawn.has(kind))
    .map(
      ([kind, words]): FlowItem => ({
        width: SAMPLE.width + 6 + widthOf(words, type),
        at: (x) => ({
          height: 16,
          draw(top) {
            const [axis, y] = [linearAxis({ from: 0, to: 10 }, x, SAMPLE.width), top + 8];
            // A sign is centred on its band's start.
            const from =
              kind === "failure" ? 5 : ["down", "value", "accepted", "stale-write", "undecided"].includes(kind) ? 2 : 0;
            return [
              kind === "up"
                ? drawLane(withUpLine(style), [], axis, y, 0)
                : drawBands(style, [{ kind, from, to: 10, label: "" }], axis, y, SAMPLE.height),
              text(words, x + SAMPLE.width + 6, y, type),
            ];
          },
        }),
      }),
    );
  return flowed(items, column, 12);
}
