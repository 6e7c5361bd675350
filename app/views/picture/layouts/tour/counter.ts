/** The shared counter. Its number grows with its box, because it is the subject while the servers are hidden. */
import type { ResourceView } from "../../../../../engine/index.ts";
import { notePiece, say, typeOf } from "../folded/lettering.ts";
import { FOLDED_WORDS } from "../folded/messages.ts";
import { fateOf, resourceFrame } from "../folded/resource.ts";
import { type Box, clamp } from "../../marks/geometry.ts";
import type { Mark } from "../../marks/marks.ts";
import { column, placeIn, row } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";

/** A lower box has its words beside the number. */
const STACKED_FROM = 100;

export function counterMarks(scene: SceneContent, resource: ResourceView, box: Box): Mark[] {
  const fate = fateOf(scene, resource);
  const isStacked = box.height >= STACKED_FROM;
  const size = clamp(Math.min(0.085 * box.width, isStacked ? 0.14 * box.height : 0.45 * box.height), 13, 34);
  const room = (isStacked ? 1 : 0.7) * box.width - 12;
  const title = say(
    scene,
    FOLDED_WORDS[scene.language.lang].counter,
    typeOf(isStacked ? size : Math.min(size, 19)),
    "ink-2",
    room,
  );
  const news = fate && notePiece(scene, fate, isStacked ? size : Math.min(size, 19), room);
  const valueType = typeOf(Math.min((isStacked ? 0.46 : 0.72) * box.height, 0.55 * box.width), 700);
  const value = say(scene, [String(resource.counter?.value ?? 0)], valueType, "ink");
  const texts = isStacked ? column(0, title, value, news) : row(14, column(0, title, news), value);
  return [...resourceFrame(scene, resource, box, Math.min(28, box.height / 3)), ...placeIn(texts, box)];
}
