/** The comparison of a transaction that has just failed. */
import { clientName } from "../../../../engine/index.ts";
import type { ComparisonContent } from "../model/content.ts";
import type { Box } from "../marks/geometry.ts";
import { type Mark, plate } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, placeIn, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import { KEY_RADIUS } from "./key.ts";

const PADDING = { x: 11.6, y: 4.4 };
const THREE_LINES_FROM = 88;

export function comparisonMarks(
  { ruler, language }: SceneContent,
  comparison: ComparisonContent,
  box: Box,
): readonly Mark[] {
  const { client, text, actual } = comparison;
  const messages = PICTURE_MESSAGES[language.lang];
  const room = box.width - 2 * PADDING.x;
  const found = words(ruler, messages.actual(actual), { size: 13, weight: 650 }, "on-strong", { room: room / 2 });
  const verdict = badge(found, { height: 20.2, padding: 6.5, fill: "danger" });
  const titleRoom = room - verdict.width - 4;
  const title = words(ruler, messages.transactionOf(clientName(client)), { size: 13, weight: 700 }, "ink", {
    room: titleRoom,
  });
  const condition = messages.condition(text);
  const skipped = messages.skipped(comparison.skipped.join(", "));
  const lines = [
    { ...title, height: verdict.height },
    words(ruler, condition, ruler.shrink(condition, { size: 15, isMono: true }, room), "ink", { room }),
    ...(box.height >= THREE_LINES_FROM ? [words(ruler, skipped, { size: 13 }, "ink-3", { room })] : []),
  ];
  const heightOf = (count: number): number => lines.slice(0, count).reduce((sum, { height }) => sum + height, 0);
  const gap = (box.height - 2 * PADDING.y - heightOf(lines.length)) / (lines.length + 1);
  const rowOf = (i: number): Box => ({
    x: box.x + PADDING.x,
    y: box.y + PADDING.y + (i + 1) * gap + heightOf(i),
    width: room,
    height: lines[i]?.height ?? 0,
  });
  return [
    plate(box, { radius: KEY_RADIUS, fill: "raised", edge: { paint: "danger", width: 2 } }),
    ...placeIn(title, rowOf(0), "start"),
    ...placeIn(verdict, rowOf(0), "end"),
    ...lines.slice(1).flatMap((line, i) => placeIn(line, rowOf(i + 1), "start")),
  ];
}
