/** A watch is an arrow to the key that it watches. It is grey, because blue means a travelling cause. */
import { type Box, centreOf, lengthOf, type Path, rounded } from "../../marks/geometry.ts";
import { type Mark, plate } from "../../marks/marks.ts";
import { place, placeIn, row, sign } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import { say, typeOf } from "./lettering.ts";
import { FOLDED_WORDS } from "./messages.ts";

/** An arrow stops this far before its key. */
const CLEARANCE = 4;
const LABEL_SIZE = 15;

/** Between two neighbours it is straight, and has its name. Otherwise it runs under the keys between them. */
export function watchArrow(scene: SceneContent, from: Box, to: Box): Mark[] {
  const { keyGap, keys, height } = scene.layout;
  const isRoomy = keyGap >= 50;
  const { y } = centreOf(from);
  const toLeft = to.x < from.x;
  const start = toLeft ? from.x : from.x + from.width;
  const end = toLeft ? to.x + to.width + CLEARANCE : to.x - CLEARANCE;
  const arrow = (path: Path): Mark => ({
    is: "line",
    path,
    paint: "ink-2",
    width: isRoomy ? 3 : 2,
    dot: isRoomy ? 5 : 3,
    arrows: [lengthOf(path)],
  });
  if (Math.abs(start - end) > keyGap + (keys[0]?.width ?? 0)) {
    const low = (to.y + to.height + height) / 2;
    const side = end + (toLeft ? 1 : -1) * Math.min(26, keyGap / 2);
    const level = to.y + 0.8 * to.height;
    const below = { x: centreOf(from).x, y: from.y + from.height };
    const corners = [below, { ...below, y: low }, { x: side, y: low }, { x: side, y: level }, { x: end, y: level }];
    return [arrow(rounded(corners, 8))];
  }
  const room = Math.abs(start - end) - 4;
  const text = say(scene, FOLDED_WORDS[scene.language.lang].watches, typeOf(LABEL_SIZE, 650), "ink-2", room);
  const eyeSize = Math.min(LABEL_SIZE + 2, room + 4);
  const label = row(4, (text.width === 0 || text.width + eyeSize + 8 <= room) && sign("eye", eyeSize, "ink-2"), text);
  return [
    arrow([
      { x: start, y },
      { x: end, y },
    ]),
    ...place(label, { x: (start + end) / 2, y: y - LABEL_SIZE - 2 }, "middle"),
  ];
}

/** A client without a key watches from a tag in its own column. */
export function watcherTag(scene: SceneContent, name: string, column: Box): { box: Box; marks: readonly Mark[] } {
  const wordings = FOLDED_WORDS[scene.language.lang].watcher(name);
  const content = row(4, sign("eye", 18, "ink-2"), say(scene, wordings, typeOf(17, 650), "ink-2", column.width - 42));
  const box = { x: column.x, y: centreOf(column).y - 17, width: content.width + 20, height: 34 };
  return {
    box,
    marks: [plate(box, { fill: "raised", edge: { paint: "ink-2", width: 1.5 } }), ...placeIn(content, box)],
  };
}
