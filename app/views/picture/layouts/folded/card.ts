/** A client's card: its letter and one sentence, a few notes, and one number, which is its clock or its token. */
import type { Note } from "../lesson/notes.ts";
import type { CardContent } from "../../scene/card-content.ts";
import { beliefOf, type CardFace, cardLook, stampOf } from "../../faces/card.ts";
import { type Box, clamp, type Point } from "../../marks/geometry.ts";
import { blend, type Figure, type Mark, type Paint, plate } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, column, figure, type Piece, place, placeIn, row, sign } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import { SIZE_MIN } from "../../marks/text-fit.ts";
import type { Clock } from "./details.ts";
import { fits, noteFits, notePiece, noteType, say, typeOf } from "./lettering.ts";
import { FOLDED_WORDS } from "./messages.ts";

export interface CardFacts {
  /** The most important comes first. */
  readonly notes: readonly Note[];
  readonly clock: Clock | null;
  readonly token: string | null;
}

/** A card of this size has the scale 1, to which the sizes below belong. */
const USUAL = { width: 370, height: 116 };
const SCALE = { least: 0.56, most: 1.6 };
const WIDE_FROM = 196;
const SIZES = { inset: 15, letter: 42, says: 27, note: 18, largeNote: 21, row: 24, number: 24, stamp: 17 };
const NOTE_ROW_MIN = 15;

/** The first line of a card: its letter, and its padlock if it has one. */
interface Head {
  readonly scale: number;
  readonly inset: number;
  readonly square: Box;
  readonly padlock: Figure | null;
  /** The middle of the line. */
  readonly y: number;
  /** The free part of the line. */
  readonly left: number;
  readonly right: number;
}

/** Where a form of the card has its parts. */
interface Body {
  readonly head: Head;
  readonly says: Point & { readonly size: number };
  /** Null if the card has no number, or no room for it. */
  readonly number: readonly Mark[] | null;
  /** The box of the notes, and the width that they may take of it. */
  readonly lower: Box;
  readonly noteRoom: number;
}

const hueOf = (client: CardContent): Paint => (beliefOf(client) === false ? "danger" : "keeping");
const stampSizeAt = (scale: number): number => Math.max(SIZE_MIN, Math.round(SIZES.stamp * scale));

export function foldedCard(scene: SceneContent, client: CardContent, box: Box, facts: CardFacts): CardFace {
  const { name, isIdle, card } = client;
  const belief = beliefOf(client);
  const scale = clamp(Math.min(box.width / USUAL.width, box.height / USUAL.height), SCALE.least, SCALE.most);
  const body = (box.width >= WIDE_FROM ? wideBody : narrowBody)(scene, client, box, facts, scale);
  const { head, number, lower, noteRoom } = body;
  const { square } = head;
  const says = say(
    scene,
    isIdle ? [...client.says, "…"] : client.says,
    typeOf(body.says.size, belief === undefined ? 500 : 700),
    isIdle || card.isDown ? "ink-3" : "ink",
    head.right - body.says.x,
  );

  const rows = Math.floor(lower.height / Math.max(NOTE_ROW_MIN, SIZES.row * scale * 0.9));
  const notes = inRows(scene, [...(number ? [] : numberNote(facts)), ...facts.notes], rows, noteRoom);
  // Where no note has room, a fault or a comparison becomes the stamp.
  const urgent = rows > 0 ? undefined : facts.notes.find(({ paint, isLarge }) => isLarge || paint === "danger-ink");
  const stamp = client.stamp ?? (urgent && { isTrue: urgent.paint !== "danger-ink", wordings: urgent.wordings });
  const noteSize = ({ isLarge }: Note): number =>
    Math.min((isLarge ? SIZES.largeNote : SIZES.note) * scale, lower.height / notes.length / 1.15);
  return {
    client,
    belief,
    isMarked: false,
    box,
    body: box,
    part: ["card", name],
    marks: [plate(box, { radius: 10 + 8 * scale, ...cardLook(client, belief) })],
    letter: {
      box: square,
      marks: [
        plate(square, {
          radius: 0.28 * square.width,
          fill: belief === undefined ? blend("ink", "5%", "raised") : hueOf(client),
        }),
        ...placeIn(
          say(scene, [name], typeOf(0.6 * square.width, 700), belief === undefined ? "ink" : "on-strong"),
          square,
        ),
      ],
    },
    padlock: head.padlock,
    facts: { marks: number ?? [] },
    menu: null,
    says: { marks: place(says, body.says) },
    footer: {
      marks: placeIn(
        column(0, ...notes.map((note) => notePiece(scene, note, noteSize(note), noteRoom))),
        lower,
        "start",
      ),
    },
    stamp: { marks: stamp ? stampOf(scene, stamp, stampSizeAt(scale), box) : [] },
  };
}

/** The sentence stands beside the letter, and the number beside the notes. */
function wideBody(scene: SceneContent, client: CardContent, box: Box, facts: CardFacts, scale: number): Body {
  const head = headOf(client, box, scale, SIZES.inset * scale);
  const lower = lowerOf(client, box, head, head.square.y + head.square.height + 2 * scale);
  const number = numberOf(scene, facts, scale, { width: 0.45 * lower.width, height: lower.height });
  return {
    head,
    says: { x: head.left, y: head.y, size: SIZES.says * scale },
    number: number && placeIn(number, lower, "end"),
    lower,
    noteRoom: lower.width - (number ? number.width + 8 : 0),
  };
}

/** The number stands beside the letter, and the sentence under both. */
function narrowBody(scene: SceneContent, client: CardContent, box: Box, facts: CardFacts, scale: number): Body {
  const head = headOf(client, box, scale, 6);
  const { square, left, right, y } = head;
  const says = { x: square.x, y: square.y + square.height + 10, size: box.width >= 140 ? 17 : 14 };
  const lower = lowerOf(client, box, head, says.y + 8);
  const number = numberOf(scene, facts, scale, { width: right - left + 3, height: square.height });
  return { head, says, number: number && place(number, { x: right, y }, "end"), lower, noteRoom: lower.width };
}

function headOf(client: CardContent, box: Box, scale: number, inset: number): Head {
  const side = Math.max(24, SIZES.letter * scale);
  const square = { x: box.x + inset, y: box.y + 0.7 * inset, width: side, height: side };
  const y = square.y + side / 2;
  const padlock = client.hasPadlock
    ? figure(sign("lock", 0.62 * side, hueOf(client)), { x: square.x + side + 5 * scale, y })
    : null;
  const left = square.x + side + (padlock ? padlock.box.width + 5 * scale : 0) + 8 * scale;
  return { scale, inset, square, padlock, y, left, right: box.x + box.width - inset };
}

/** From `top` to the stamp, or to the card's lower edge. */
function lowerOf({ stamp }: CardContent, box: Box, { scale, inset, square, right }: Head, top: number): Box {
  const bottom = box.y + box.height - (stamp ? 0.875 * stampSizeAt(scale) - 2 : 0.3 * inset + 1);
  return { x: square.x, y: top, width: right - square.x, height: bottom - top };
}

/** The notes that have a row. A note that is too long takes two rows, if it has halves, before it gives one up. */
function inRows(scene: SceneContent, notes: readonly Note[], rows: number, room: number): readonly Note[] {
  const split = notes.flatMap((note): Note | Note[] => {
    const { halves, wordings } = note;
    const width = scene.ruler.roomFor(wordings[0] ?? "", noteType(note, SIZE_MIN));
    if (halves === undefined || rows < 2 || width + SIZE_MIN + 4 <= room) return note;
    return [{ wordings: halves[0] }, { ...note, wordings: halves[1] }];
  });
  return split.filter((note) => noteFits(scene, note, room)).slice(0, Math.max(0, rows));
}

/** A number that has no room beside the letter becomes the first note. */
function numberNote({ clock, token }: CardFacts): Note[] {
  if (clock !== null) return [{ wordings: clock.reading, glyph: "lease", paint: "ink" }];
  return token === null ? [] : [{ wordings: [`#${token}`], paint: "cause" }];
}

/** Null if the card has no number, or no room for it. */
function numberOf(
  scene: SceneContent,
  { clock, token }: CardFacts,
  scale: number,
  room: Pick<Box, "width" | "height">,
): Piece | null {
  const { lang } = scene.language;
  const fitting = (piece: Piece): Piece | null =>
    piece.width <= room.width && piece.height <= room.height + 2 ? piece : null;
  if (clock !== null) {
    if (!fits(scene, clock.reading, 700, room.width)) return null;
    const paint = clock.error.length > 0 ? "danger-ink" : "ink";
    const reading = say(scene, clock.reading, typeOf(Math.max(15, SIZES.number * scale), 700), paint, room.width);
    const label = say(scene, [FOLDED_WORDS[lang].clock], typeOf(15 * scale), "ink-2");
    const labelled = fitting(row(5, label, reading)) ?? fitting(row(2, sign("lease", 14, paint), reading)) ?? reading;
    return fitting(column(0, labelled, say(scene, clock.error, typeOf(16 * scale, 650), paint))) ?? fitting(labelled);
  }
  if (token === null) return null;
  const padding = Math.max(4, 10 * scale);
  if (!fits(scene, [`#${token}`], 700, room.width - 2 * padding)) return null;
  const type = typeOf(20 * scale, 700);
  const text = say(
    scene,
    [PICTURE_MESSAGES[lang].token(token), `#${token}`],
    type,
    "on-strong",
    room.width - 2 * padding,
  );
  const height = Math.min(room.height, 1.6 * type.size);
  return text.height <= height ? badge(text, { height, padding, radius: 8 * scale, fill: "cause" }) : null;
}
