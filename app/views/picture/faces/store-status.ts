/** The status at the end of a store's heading. */
import type { Face, Paint } from "../marks/marks.ts";
import { placeIn, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import { MENU_ARROW, REMARK } from "./heading.ts";

/** On a live page it has no marks, because its text labels the menu of members. */
export interface StatusFace extends Face {
  readonly text: string;
  readonly paint: Paint;
  /** With the arrow of its menu. */
  readonly width: number;
}

export function statusFace({ layout, model: { store }, ruler, hasControls }: SceneContent, room: number): StatusFace {
  const text = ruler.fit(store.status, REMARK, room);
  const paint = store.isBehind ? "danger-ink" : "ink-3";
  return {
    text,
    paint,
    width: ruler.roomFor(text, REMARK) + MENU_ARROW,
    marks: hasControls ? [] : placeIn(words(ruler, text, REMARK, paint), layout.heads.store, "end"),
  };
}
