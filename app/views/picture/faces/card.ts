/** A client's card: its letter, its facts, what it believes, and a stamp on its lower edge. */
import type { CardContent } from "../scene/card-content.ts";
import type { Box } from "../marks/geometry.ts";
import {
  blend,
  CARD_EDGE,
  type Face,
  type Figure,
  FOLLOWED_EDGE,
  glyphAt,
  HALO,
  type Mark,
  type Paint,
  plate,
  type PlateLook,
  squareAt,
} from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, column, figure, type Piece, place, placeIn, row, sign, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Type } from "../marks/text-fit.ts";

export interface CardFace extends Figure {
  readonly client: CardContent;
  /** Whether its claim is true. Undefined if it makes none. */
  readonly belief: boolean | undefined;
  readonly isMarked: boolean;
  /** The card without its footer. */
  readonly body: Box;
  readonly letter: Figure;
  readonly padlock: Figure | null;
  readonly facts: Face;
  readonly menu: Figure | null;
  readonly says: Face;
  readonly footer: Face;
  readonly stamp: Face;
}

/** `padlockRoom` has the padlock and the gaps around it. */
const SIZES = {
  roomy: { inset: 15, gap: 4.8, padlock: 25.6, padlockRoom: 34, fact: 15 },
  tight: { inset: 9, gap: 3.2, padlock: 18.4, padlockRoom: 22, fact: 13 },
};
type Sizes = (typeof SIZES)["roomy"];

const ROOMY_FROM = { width: 170, height: 88 };
/** The letter stands this much nearer to the top than to the side. */
const LETTER_LIFT = 2.56;
const MENU = { width: 24, height: 30, glyph: 17.6, room: 17 };
const FACT: Type = { size: 13, weight: 700 };
/** A sentence may shrink by this much before a shorter one takes its place. */
const SAYS_SHRINK = 3;
const SAYS_LEADING = 1.1;
/** The stamp's centre is `drop` below the card, and the sentence moves up by `clearance` for it. */
const STAMP = { drop: 2.4, clearance: 6.4, margins: 34 };

export function cardFace(scene: SceneContent, client: CardContent, box: Box): CardFace {
  const { layout, model, ruler, hasControls } = scene;
  const { id, name, hasPadlock } = client;
  const body = { ...box, height: box.height - layout.footer };
  const isRoomy = body.width >= ROOMY_FROM.width && body.height >= ROOMY_FROM.height;
  const sizes = isRoomy ? SIZES.roomy : SIZES.tight;
  const { inset, gap } = sizes;
  const belief = beliefOf(client);
  const hue = belief === false ? "danger" : "keeping";
  const isMarked = model.marks.client.has(id);

  const side = isRoomy ? (body.height >= 104 ? 44 : 36) : 30;
  const square = { x: box.x + inset, y: box.y + inset - LETTER_LIFT, width: side, height: side };
  const y = square.y + side / 2;
  const letterType = ruler.shrink(name, { size: 0.6 * side, weight: 700 }, side - 4);
  const letter = [
    plate(square, { radius: 0.28 * side, fill: belief === undefined ? blend("ink", "5%", "raised") : hue }),
    ...placeIn(words(ruler, name, letterType, belief === undefined ? "ink" : "on-strong"), square),
  ];

  const afterLetter = square.x + side + gap;
  const factsRoom = box.width - 2 * inset - side - (hasPadlock ? sizes.padlockRoom : 6) - (hasControls ? MENU.room : 0);
  const facts = factsOf(scene, client, sizes, factsRoom, `${hue}-ink`);
  const stamp = stampFor(scene, client, facts);

  const menu = { x: box.x + box.width - inset / 4 - 1.6 - MENU.width / 2, y };
  const below = square.y + side;
  const bottom = body.y + body.height - (stamp === null ? 0 : STAMP.clearance);
  const saysBox = { x: square.x, y: below, width: box.width - 2 * inset, height: bottom - below };
  const saysSize = isRoomy ? 19 : box.width >= 124 ? 15 : 13;
  return {
    client,
    belief,
    isMarked,
    box,
    body,
    part: ["card", name],
    marks: [plate(box, { radius: 14, ...cardLook(client, belief), ...(isMarked && { edge: FOLLOWED_EDGE }) })],
    letter: { box: square, marks: letter },
    padlock: hasPadlock ? figure(sign("lock", sizes.padlock, hue), { x: afterLetter, y }) : null,
    facts: { marks: place(facts.piece, { x: afterLetter + (hasPadlock ? sizes.padlock + gap : 0), y }) },
    menu: hasControls
      ? {
          box: { ...squareAt(menu, MENU.width), y: y - MENU.height / 2, height: MENU.height },
          marks: [glyphAt("more", menu, MENU.glyph, "ink-3")],
        }
      : null,
    says: { marks: saysOf(scene, client, { size: saysSize, weight: belief === undefined ? 500 : 650 }, saysBox) },
    footer: {
      marks:
        scene.additions?.cardFooter(scene, id, { ...saysBox, y: body.y + body.height, height: layout.footer }) ?? [],
    },
    stamp: { marks: stamp === null ? [] : stampOf(scene, stamp, sizes.fact, box) },
  };
}

/** Whether the client's claim is true. Undefined if it makes none. */
export const beliefOf = ({ hasPadlock, card: { isTrue } }: CardContent): boolean | undefined =>
  hasPadlock || isTrue === false ? isTrue : undefined;

export function cardLook({ card: { isDown } }: CardContent, belief: boolean | undefined): PlateLook {
  if (isDown) return { fill: "paper", edge: { paint: "danger", width: 2, style: "dotted", inset: 1 } };
  if (belief === undefined) return { fill: "raised", edge: CARD_EDGE, shadow: "resting" };
  const edge = { width: 2.5, inset: 1 };
  if (belief)
    return { fill: blend("keeping-wash", "80%", "raised"), edge: { ...edge, paint: "keeping" }, shadow: "resting" };
  return {
    fill: "danger-wash",
    hatching: { paint: blend("danger", "12%", "danger-wash"), width: 1.6, pitch: 8.8 },
    edge: { ...edge, paint: "danger", style: "dashed" },
    shadow: "resting",
  };
}

interface Facts {
  readonly piece: Piece;
  readonly hasToken: boolean;
  readonly hasFault: boolean;
}

/** A fact that has no room beside the letter goes into the stamp. Two believers are told apart by their tokens. */
function stampFor({ language }: SceneContent, client: CardContent, facts: Facts): CardContent["stamp"] {
  const messages = PICTURE_MESSAGES[language.lang];
  const { stamp, token, fault, isPaused, card, isJudged } = client;
  const usual = stamp ?? (fault && !facts.hasFault && !isPaused ? { isTrue: false, wordings: fault } : null);
  if (token === null || facts.hasToken || (usual !== null && !isJudged)) return usual;
  const isTrue = card.isTrue === true;
  const verdict = isJudged ? [(isTrue ? messages.yesToken : messages.noToken)(token)] : [];
  return { isTrue, wordings: [...verdict, messages.token(token), `#${token}`] };
}

/** The token stands above the fault. */
function factsOf(
  { ruler, language }: SceneContent,
  { token, fault, isPaused }: CardContent,
  sizes: Sizes,
  room: number,
  tokenPaint: Paint,
): Facts {
  const lines = sizes === SIZES.roomy && token === null ? 2 : 1;
  // Two lines seldom break in the middle.
  const faultText = ruler.fit([...(fault ?? []), ""], FACT, room * (lines === 2 ? 1.6 : 1));
  const hasFault = faultText !== "";
  const tokenText = token === null ? "" : ruler.fit([PICTURE_MESSAGES[language.lang].token(token), ""], FACT, room);
  const typeOf = (text: string): Type => ruler.shrink(text, { ...FACT, size: sizes.fact }, room);
  const piece = column(
    0,
    words(ruler, tokenText, typeOf(tokenText), tokenPaint),
    words(ruler, faultText, { ...typeOf(faultText), weight: 650 }, "danger-ink", { room, lines }),
    isPaused && !hasFault && sign("pause", FACT.size, "danger-ink"),
  );
  return { piece, hasFault, hasToken: tokenText !== "" };
}

function saysOf({ ruler }: SceneContent, { says, isIdle, card }: CardContent, wished: Type, box: Box): readonly Mark[] {
  const text = ruler.fit(says, { ...wished, size: Math.max(13, wished.size - SAYS_SHRINK) }, box.width);
  const type = ruler.shrink(text, wished, box.width);
  const lines = Math.max(1, Math.round(box.height / (type.size * SAYS_LEADING)));
  const options = { room: box.width + 3.2, lines, leading: SAYS_LEADING };
  return placeIn(words(ruler, text, type, isIdle || card.isDown ? "ink-3" : "ink", options), box, "start");
}

export function stampOf(
  { ruler }: SceneContent,
  { isTrue, wordings }: NonNullable<CardContent["stamp"]>,
  wished: number,
  { x, y, width, height }: Box,
): readonly Mark[] {
  const text = ruler.fit(wordings, FACT, width - STAMP.margins);
  const { size } = ruler.shrink(text, { ...FACT, size: wished }, width - STAMP.margins - 6);
  const content = row(
    0.25 * size,
    sign(isTrue ? "tick" : "cross", size, "on-strong"),
    words(ruler, text, { size, weight: 650 }, "on-strong"),
  );
  const stamp = badge(content, {
    height: 1.75 * size,
    padding: [0.45 * size + HALO.width, 0.6 * size + HALO.width],
    fill: isTrue ? "keeping" : "danger",
    edge: HALO,
  });
  return place(stamp, { x: x + width / 2, y: y + height + STAMP.drop }, "middle");
}
