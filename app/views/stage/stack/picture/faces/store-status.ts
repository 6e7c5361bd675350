/** The revision at the end of a store's heading. */
import { STACK_MESSAGES } from "../../messages.ts";
import type { Face, Paint } from "../marks.ts";
import { PICTURE_MESSAGES } from "../messages.ts";
import { placeIn, words } from "../pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import { MENU_ARROW, REMARK } from "./heading.ts";

/** On a live page it has no marks, because its text labels the menu of members. */
export interface StatusFace extends Face {
  readonly text: string;
  readonly paint: Paint;
  /** With the arrow of its menu. */
  readonly width: number;
}

export function statusFace(
  { layout, language, model, view, ruler, hasControls }: SceneContent,
  room: number,
): StatusFace {
  const messages = PICTURE_MESSAGES[language.lang];
  const stack = STACK_MESSAGES[language.lang];
  const { revision } = model.store.etcd;
  const behind = (view.etcd?.revision ?? revision) - revision;
  const wordings = [stack.revision(revision), messages.shortRevision(revision)];
  const lagging = [...wordings.map((one) => `${one} · ${stack.behind(behind)}`), stack.behind(behind)];
  const text = ruler.fit(behind > 0 ? lagging : wordings, REMARK, room);
  const paint = behind > 0 ? "danger-ink" : "ink-3";
  return {
    text,
    paint,
    width: ruler.roomFor(text, REMARK) + MENU_ARROW,
    marks: hasControls ? [] : placeIn(words(ruler, text, REMARK, paint), layout.heads.store, "end"),
  };
}
