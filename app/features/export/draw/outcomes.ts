/** Draws a table of outcomes for an exported image. */
import type { FilledTable } from "../../../../engine/api/replay.ts";
import type { Shapes } from "../../../shared/draw/svg.ts";
import type { Box } from "../../../views/picture/marks/geometry.ts";
import { blend, CARD_EDGE, type Mark, plate, type PlateLook } from "../../../views/picture/marks/marks.ts";
import { placeIn, words } from "../../../views/picture/marks/pieces.ts";
import type { ImageFrame } from "../../../views/image/frame.ts";
import { paintFaces } from "./stack/paint.ts";
import type { DrawStyle } from "../../../views/image/style.ts";
import { IMAGE_RULER } from "../../../views/image/text.ts";

/** The part of the width that the questions take. */
const QUESTION_SHARE = 0.4;
/** In ems. */
const HEIGHTS = { head: 2, rowMax: 4.5 };
const GAP = 6;

const PLAIN: PlateLook = { radius: 10, fill: "raised", edge: CARD_EDGE };
const BAD: PlateLook = {
  radius: 10,
  fill: "danger-wash",
  hatching: { paint: blend("danger", "12%", "danger-wash"), width: 2, pitch: 9 },
  edge: { paint: "danger", width: 1.5 },
};

export function drawOutcomes(style: DrawStyle, { columns, rows }: FilledTable, { inside }: ImageFrame): Shapes {
  const size = Math.min(20, inside.width / 32);
  const strong = { size, weight: 650 } as const;
  const questionWidth = QUESTION_SHARE * inside.width;
  const pitch = (inside.width - questionWidth) / columns.length;
  const head: Box = { ...inside, height: HEIGHTS.head * size };
  const height = Math.min(HEIGHTS.rowMax * size, (inside.height - head.height) / rows.length);
  const cellOf = (line: Box, column: number): Box => ({
    ...line,
    x: line.x + questionWidth + column * pitch + GAP,
    width: pitch - GAP,
  });
  const names = columns.flatMap((name, i) => placeIn(words(IMAGE_RULER, name, strong, "ink"), cellOf(head, i)));
  const lines = rows.flatMap(({ question, cells }, place): Mark[] => {
    const line: Box = { ...inside, y: inside.y + head.height + place * height, height: height - GAP };
    const asked = words(IMAGE_RULER, style.of(question), { size }, "ink", { room: questionWidth - GAP, lines: 3 });
    return [
      ...placeIn(asked, line, "start"),
      ...cells.flatMap(({ label, isBad }, i) => [
        plate(cellOf(line, i), isBad ? BAD : PLAIN),
        ...placeIn(words(IMAGE_RULER, style.of(label), strong, isBad ? "danger-ink" : "ink"), cellOf(line, i)),
      ]),
    ];
  });
  return paintFaces(style, { part: ["table", "outcomes"], marks: [...names, ...lines] });
}
