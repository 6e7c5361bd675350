/** In a log that is behind: how far its entries have come, and the place of those that it has not received. */
import { plate, type Mark, VACANT_EDGE } from "../marks/marks.ts";
import { badge, place, placeIn, words } from "../marks/pieces.ts";
import type { Type } from "../marks/text-fit.ts";
import type { LogContent } from "../model/content.ts";
import { FAULT_WORDS } from "../scene/fault-messages.ts";
import { boxAt, laneAt } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";

const TYPE: Type = { size: 13, weight: 600 };
const TAG = { height: 15, padding: 5, radius: 5 };
/** A tag stands on its cell's edge, and this far outside it. */
const OUTSIDE = 4;
/** A lower cell has no room for a tag, and in a narrower one only "in memory" is worth it. */
const TAGS_FROM = { height: 44, width: 90 };

/** Each tag ends its stretch of entries. */
export function stageMarks(scene: SceneContent, { cells }: LogContent, lane: number, edge: "upper" | "lower"): Mark[] {
  const { layout, ruler, language, first } = scene;
  const { width, height } = layout.log.cell;
  return cells.flatMap(({ stage, endsStage, index }): readonly Mark[] => {
    if (stage === undefined || !endsStage || height < TAGS_FROM.height) return [];
    if (stage !== "received" && width < TAGS_FROM.width) return [];
    const box = boxAt(laneAt(layout, lane).cells, index - first);
    const text = words(ruler, FAULT_WORDS[language.lang].stages[stage], TYPE, "paper", { leading: 1 });
    const tag = badge(text, { ...TAG, fill: stage === "received" ? "danger-ink" : "ink-2" });
    return place(tag, { x: box.x + width, y: edge === "upper" ? box.y - OUTSIDE : box.y + height + OUTSIDE }, "end");
  });
}

/** Empty unless the log lacks entries that have columns in sight. */
export function missingMarks(scene: SceneContent, { missing, filled }: LogContent, lane: number): readonly Mark[] {
  const { layout, ruler, language, first, members } = scene;
  const { pitch, columns } = layout.log;
  const end = Math.min(columns, (missing?.upTo ?? 0) - first + 1);
  // A count of votes or copies stands in the same place.
  if (missing === undefined || end <= filled || members[lane]?.count) return [];
  const start = boxAt(laneAt(layout, lane).cells, filled);
  const box = { ...start, width: start.width + (end - filled - 1) * pitch };
  const type: Type = { size: 13 };
  const [room, lines] = [box.width - 6, layout.log.hasTwoLines ? 2 : 1];
  const fits = (text: string): boolean =>
    ruler.wrap(text, type, room).length <= lines && text.split(" ").every((word) => ruler.roomFor(word, type) <= room);
  const text = FAULT_WORDS[language.lang].notReceived(missing.count).find(fits) ?? "";
  return [
    plate(box, { radius: 8, fill: "paper", edge: VACANT_EDGE }),
    ...placeIn(words(ruler, text, type, "ink-2", { room, lines }), box),
  ];
}
