/** A key with one large number, above a note and the time that it has left. */
import type { Note } from "../lesson/notes.ts";
import type { KeyContent } from "../../model/content.ts";
import { KEY_RADIUS, type KeyFace, keyLook } from "../../faces/key.ts";
import { leaseBar } from "../../faces/lease.ts";
import { type Box, centreOf, clamp } from "../../marks/geometry.ts";
import { type Mark, plate } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, type Piece, place, placeIn, row, sign, words } from "../../marks/pieces.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Wordings } from "../../marks/text-fit.ts";
import type { Details, KeyNumber } from "./details.ts";
import { fits, noteFits, notePiece, say, typeOf } from "./lettering.ts";

/** A key of this size has the scale 1, to which the sizes below belong. */
const USUAL = { width: 290, height: 104 };
const SCALE = { least: 0.56, most: 1.6 };
/** A narrower key has a padlock for its sign, in place of the holder's tab. */
const WIDE_FROM = 170;
const SIZES = { inset: 15, top: 42, letter: 28, number: 38, label: 16, note: 16, line: 26, seconds: 19, bar: 12 };
const ROW_MIN = 14;
/** The least size of a button. */
const TARGET = 24;

export function foldedKey(scene: SceneContent, key: KeyContent, box: Box, details: Details): KeyFace {
  const { is, id, letter, holds, lease } = key;
  const plain = details.clockOf ? asDeadline(scene, key) : key;
  const isWide = box.width >= WIDE_FROM;
  const scale = clamp(Math.min(box.width / USUAL.width, box.height / USUAL.height), SCALE.least, SCALE.most);
  const inset = isWide ? SIZES.inset * scale : 7;
  const hasTab = holds && isWide && box.height >= 76;
  const top = { x: box.x + inset, y: box.y + 0.5 * inset, width: box.width - 2 * inset, height: SIZES.top * scale };
  const lineHeight = Math.max(ROW_MIN, SIZES.line * scale);
  const line = { ...top, y: box.y + box.height - 0.4 * inset - lineHeight - 1, height: lineHeight };
  const hasBar = is !== "deleted" && lease !== null;
  const middle = {
    ...top,
    y: top.y + top.height,
    height: (hasBar ? line.y : line.y + line.height) - top.y - top.height,
  };

  const number = is === "lease" ? null : details.numberOf(scene, key);
  const figure = say(
    scene,
    number ? [number.text] : [],
    typeOf(SIZES.number * scale, 700),
    is === "deleted" ? "ink-3" : "ink",
    0.6 * top.width,
  );
  const name = nameOf(scene, plain, scale, top.width - figure.width - 4, holds && !hasTab);
  const remarkRoom = top.width - name.width - figure.width - 12;
  const fullName = details.nameOf?.(scene, key);
  const isNameOnTop = fullName && fits(scene, fullName.wordings.slice(0, 1), 500, remarkRoom);
  const remark = isNameOnTop
    ? notePiece(scene, fullName, SIZES.note * scale, remarkRoom)
    : remarkOf(scene, key, number, scale, remarkRoom);

  const rows = Math.floor((middle.height + 1) / Math.max(ROW_MIN, 1.15 * SIZES.note * scale));
  const notes = notesOf(scene, key, details, fullName && !isNameOnTop ? [fullName] : [])
    .filter((note) => noteFits(scene, note, middle.width))
    .slice(0, rows);
  const edge = { paint: "keeping", width: isWide ? 4 : 3, inset: 2 } as const;
  return {
    id,
    key,
    isMarked: false,
    box,
    part: [is, letter || key.name],
    marks: [plate(box, { radius: KEY_RADIUS, ...keyLook(key), ...(holds && { edge }) })],
    name: { box: { ...top, width: Math.max(TARGET, name.width) }, marks: placeIn(name, top, "start") },
    facts: {
      marks: [
        ...place(hasTab && tabOf(scene, scale), { x: top.x - 4, y: box.y - 4 }),
        ...placeIn(row(number?.isSuffix ? 1 : 7 * scale, remark, figure), top, "end"),
        ...notes.flatMap((note, i) => {
          const height = middle.height / notes.length;
          const piece = notePiece(scene, note, SIZES.note * scale, middle.width);
          return placeIn(piece, { ...middle, y: middle.y + i * height, height }, "start");
        }),
        ...(hasBar ? timeLeft(scene, plain, line, scale, isWide) : []),
      ],
    },
  };
}

/** A generated name says nothing, so such a key is called after its owner. */
function nameOf(scene: SceneContent, key: KeyContent, scale: number, room: number, hasPadlock: boolean): Piece {
  const { is, letter, ownName } = key;
  const size = Math.max(16, SIZES.letter * scale);
  const gap = 5 * scale;
  const glyph = hasPadlock ? sign("lock", size, "keeping") : sign(is === "lease" ? "lease" : "key", size, "ink");
  const owner = say(scene, [letter], typeOf(size, 700), "ink");
  const free = room - glyph.width - owner.width - 2 * gap;
  const own = free >= 28 && words(scene.ruler, ownName, typeOf(17 * scale, 500), "ink-2", { room: free, isKey: true });
  return row(gap, free + gap >= 0 && glyph, own, owner);
}

function remarkOf(scene: SceneContent, key: KeyContent, number: KeyNumber | null, scale: number, room: number): Piece {
  const wordings: Wordings = key.is === "lease" ? PICTURE_MESSAGES[scene.language.lang].keyless : (number?.label ?? []);
  return say(scene, [...wordings, ""], typeOf(SIZES.label * scale), "ink-2", room);
}

/** That a key is deleted or orphaned comes first. */
function notesOf(scene: SceneContent, key: KeyContent, details: Details, names: readonly Note[]): readonly Note[] {
  const messages = PICTURE_MESSAGES[scene.language.lang];
  const own = [...names, ...(details.keyNotes?.(scene, key) ?? [])];
  const alarm = key.is === "deleted" ? messages.deleted : key.isOrphan ? messages.orphaned : null;
  return alarm === null ? own : [{ wordings: alarm, paint: "danger-ink" }, ...own];
}

function tabOf(scene: SceneContent, scale: number): Piece {
  const type = typeOf(15 * scale, 700);
  const content = row(4, sign("lock", type.size, "on-strong"), say(scene, scene.store.holder, type, "on-strong"));
  return badge(content, { height: 1.5 * type.size, padding: 9 * scale, fill: "keeping" });
}

/**
 * A key that holds a deadline belongs to nobody, since a client that has lost can be its last writer. Its bar has no
 * clock beside it, because the clients' clocks stand on their cards.
 */
const asDeadline = ({ view }: SceneContent, key: KeyContent): KeyContent => ({
  ...key,
  letter: "",
  ownName: view.lab?.lock ?? "",
  timer: [],
  left: [],
});

function timeLeft(scene: SceneContent, key: KeyContent, line: Box, scale: number, isWide: boolean): Mark[] {
  const timer = say(scene, isWide ? [...key.timer, ""] : [], typeOf(SIZES.label * scale), "ink-2", 0.3 * line.width);
  const type = key.draining ? typeOf(SIZES.seconds * scale, 700) : typeOf(SIZES.label * scale);
  const left = say(scene, [...key.left, ""], type, key.draining ? "ink" : "ink-3", 0.75 * line.width - timer.width);
  // The bar keeps its length while the seconds lose a digit.
  const leftRoom = left.width && Math.min(0.75 * line.width, Math.max(left.width, isWide ? 3.3 * type.size : 0)) + 5;
  const x = line.x + (timer.width && timer.width + 8 * scale);
  const height = SIZES.bar * scale;
  const bar = { x, y: centreOf(line).y - height / 2, width: line.x + line.width - leftRoom - x, height };
  return [
    ...placeIn(timer, line, "start"),
    ...leaseBar(key, bar, scene.view.at, key.holds),
    ...placeIn(left, line, "end"),
  ];
}
