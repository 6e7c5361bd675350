/** A client's card: its letter, one sentence, and the number that it has read and the one that it has written. */
import type { LabView } from "../../../../../engine/index.ts";
import { hasLock } from "../../../stage/lock/card-model.ts";
import { say, typeOf } from "../folded/lettering.ts";
import type { CardContent } from "../../scene/card-content.ts";
import { beliefOf, type CardFace, cardLook } from "../../faces/card.ts";
import { type Box, clamp } from "../../marks/geometry.ts";
import { blend, type Mark, plate, VACANT_EDGE } from "../../marks/marks.ts";
import { figure, place, placeIn, sign } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import { TOUR_MESSAGES } from "./messages.ts";

const NO_MARKS = { marks: [] };
/** A card that is at least this high for its width has its two steps one under the other. */
const UPRIGHT_FROM = 0.6;

export function tourCard(scene: SceneContent, content: CardContent, box: Box, lab: LabView): CardFace {
  const messages = TOUR_MESSAGES[scene.language.lang];
  const { id, name, hasPadlock, isIdle, card } = content;
  const read = lab.resource?.counter?.reads.findLast(({ client }) => client === id)?.value ?? undefined;
  const wrote = lab.resource?.writes.findLast(({ client }) => client === id)?.count?.value;
  const steps = [
    { text: messages.read(read), isDone: read !== undefined },
    { text: messages.wrote(wrote), isDone: wrote !== undefined },
  ];
  const isWorking = !hasLock(lab) && !isIdle && !card.isDown;
  const own = isWorking ? messages[wrote === undefined ? "adds" : "done"] : content.says;
  const sentence: Wordings = (content.isPaused && content.fault) || own;

  const belief = beliefOf(content);
  const hue = belief === false ? "danger" : "keeping";
  const isUpright = box.height >= UPRIGHT_FROM * box.width;
  const side = clamp(Math.min(0.36 * box.height, 0.15 * box.width), 24, 84);
  const inset = Math.min(0.3 * side, 0.08 * box.height);
  const square = { x: box.x + inset, y: box.y + inset, width: side, height: side };
  const y = square.y + side / 2;
  const padlock = hasPadlock ? figure(sign("lock", 0.62 * side, hue), { x: square.x + 1.12 * side, y }) : null;
  const saysX = square.x + (padlock ? 1.85 : 1.25) * side;
  const saysType = typeOf(0.6 * side, belief === undefined ? 500 : 700);
  const saysPaint = isIdle || card.isDown ? "ink-3" : "ink";

  const top = square.y + side + inset;
  const lower = { x: square.x, y: top, width: box.width - 2 * inset, height: box.y + box.height - inset - top };
  const width = isUpright ? lower.width : (lower.width - inset) / 2;
  const height = isUpright ? (lower.height - inset) / 2 : lower.height;
  const stepBox = (i: number): Box => ({
    x: lower.x + (isUpright ? 0 : i * (width + inset)),
    y: lower.y + (isUpright ? i * (height + inset) : 0),
    width,
    height,
  });
  const said = [sentence[0], ...steps.flatMap(({ text, isDone }) => (isDone ? text : []))];
  return {
    client: { ...content, label: `${name}: ${said.join(" · ")}`, description: "" },
    belief,
    isMarked: false,
    box,
    body: box,
    part: ["card", name],
    marks: [plate(box, { radius: 6 + 0.3 * side, ...cardLook(content, belief) })],
    letter: {
      box: square,
      marks: [
        plate(square, { radius: 0.28 * side, fill: belief === undefined ? blend("ink", "5%", "raised") : hue }),
        ...placeIn(say(scene, [name], typeOf(0.6 * side, 700), belief === undefined ? "ink" : "on-strong"), square),
      ],
    },
    padlock,
    facts: NO_MARKS,
    menu: null,
    says: {
      marks: place(say(scene, sentence, saysType, saysPaint, box.x + box.width - inset - saysX), { x: saysX, y }),
    },
    footer: { marks: steps.flatMap(({ text, isDone }, i) => stepMarks(scene, text, isDone, stepBox(i))) },
    stamp: NO_MARKS,
  };
}

/** A step that is still to come has only its outline and its name, so it gives no number away. */
function stepMarks(scene: SceneContent, text: string, isDone: boolean, box: Box): Mark[] {
  const size = Math.min(0.58 * box.height, 0.19 * box.width, 16 + 0.3 * box.height);
  const look = isDone ? { fill: blend("cause", "12%", "raised") } : { edge: VACANT_EDGE };
  const type = isDone ? typeOf(size, 700) : typeOf(0.8 * size);
  return [
    plate(box, { radius: Math.min(14, box.height / 4), ...look }),
    ...placeIn(say(scene, [text], type, isDone ? "ink" : "ink-3", box.width - 4), box),
  ];
}
