/** A member: its role on its disc, and its term and one note beside it. */
import { nameOf, type ProcessId } from "../../../../engine/index.ts";
import { STORY_MESSAGES } from "../../stage/words/messages.ts";
import type { MemberContent, Tone } from "../model/content.ts";
import { clamp, type Point } from "../marks/geometry.ts";
import type { GlyphName } from "../marks/glyphs.ts";
import type { Layout, SlotKind } from "../scene/layout.ts";
import { blend, type Edge, type Face, type Figure, type Mark, type Paint, plate, squareAt } from "../marks/marks.ts";
import { PICTURE_MESSAGES } from "../scene/messages.ts";
import { badge, coin, column, figure, place, placeIn, row, sign, words } from "../marks/pieces.ts";
import { laneAt, tallyOf } from "../scene/routes.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Type } from "../marks/text-fit.ts";
import { onLane } from "./lane.ts";
import { type Tones, tonesOf } from "./tones.ts";

export interface DiscFace extends Figure, Pick<MemberContent, "look" | "label"> {
  /** The colour of the ripple with which it changes its role. */
  readonly ripple: Paint;
}

export interface TermFace extends Figure {
  readonly term: number;
  /** The accessible name. */
  readonly label: string;
  readonly digits: Face;
}

export interface MemberFace extends Face {
  readonly id: ProcessId;
  readonly disc: DiscFace;
  readonly badge: TermFace;
  /** Its tally, or a few words. */
  readonly note: Face;
}

type Look = MemberContent["look"];

interface DiscLook {
  readonly fill: Paint;
  readonly name: Paint;
  readonly role: Paint;
  /** The colour of its timer's ring, its edge and its ripple. */
  readonly hue: Paint;
  readonly edge?: Omit<Edge, "paint">;
  readonly sign?: GlyphName;
}

/** The sizes of the ring and the sign are those for a disc of this radius. */
const FULL_RADIUS = 42;
const RING_WIDTH = 5;
const SIGN = { diameter: 28.8, glyph: 18.4, scaleMin: 0.6 };
/** The sign's centre, in diameters from the disc's upper left corner. Close lanes have no room above a disc. */
const SIGN_PLACE = { usual: { x: 0.09, y: 0.09 }, coin: { x: -0.18, y: 0.2 }, above: { x: 0.14, y: -0.1 } };
/** On a smaller disc, a sign in the usual place would cover the name. */
const SIGN_ON_DISC_FROM = 17;
/** The width that a role may take on its disc, in radii. */
const ROLE_ROOM = 1.7;
const ROLE_FROM_RADIUS = 34;
/** The name moves up for a term that stands on the disc's edge. */
const LIFT_FOR_TERM = 4;
/** The least size of a button. */
const TARGET = 24;
/** What a term's handle and padding add to its words. */
const HANDLE_ROOM = 28;
const BADGE_SIDE = 20.8;
/** The radius of a learner's corners, as a part of a disc's. */
const LEARNER_CORNER = 0.3;

/** `y` counts from the disc's centre, and `padding` is in ems. */
const TERMS: Readonly<
  Record<SlotKind, { y: number; size: number; height: number; padding: readonly [number, number] }>
> = {
  edge: { y: -2, size: 13, height: BADGE_SIDE, padding: [0.15, 0.15] },
  coin: { y: 0, size: 13, height: BADGE_SIDE, padding: [0.15, 0.15] },
  small: { y: -13, size: 13, height: BADGE_SIDE, padding: [0.4, 0.4] },
  large: { y: -18, size: 15, height: 27.2, padding: [0.55, 0.4] },
  named: { y: 10, size: 13, height: 19, padding: [0.3, 0.3] },
};

/** `x` counts from the slot's start, or under a name from its end, and `y` from the disc's centre. */
const NOTES: Readonly<Record<SlotKind, Point & { size: number }>> = {
  edge: { x: 6, y: -14, size: 13 },
  coin: { x: 34, y: 0, size: 13 },
  small: { x: 0, y: 13, size: 13 },
  large: { x: 0, y: 18, size: 14 },
  named: { x: 0, y: 10, size: 13 },
};

export function memberFace(scene: SceneContent, member: MemberContent, lane: number): MemberFace {
  const { slotKind } = scene.layout;
  const hasRow = slotKind === "small" || slotKind === "large";
  // The row under the term has room for one thing, so the most urgent wins.
  const hasTally = hasRow && member.tally.length > 0 && !member.isAlone;
  return {
    id: member.id,
    part: ["member", member.id],
    marks: [],
    disc: discFace(scene, member, lane),
    badge: termFace(scene, member, lane),
    note: {
      marks: hasTally ? ballotsOf(scene, member, lane) : noteOf(scene, member, lane, hasRow || slotKind === "named"),
    },
  };
}

function lookOf(look: Look, { ink, fill }: Tones, scale: number): DiscLook {
  const usual: DiscLook = { fill: "raised", name: ink("ink"), role: ink("ink-2"), hue: fill("following") };
  const onLeading = ink("on-leading", "ink");
  const looks: Readonly<Record<Look, Partial<DiscLook>>> = {
    follower: {},
    "pre-vote": { hue: "asking" },
    candidate: { fill: "asking", name: "on-strong", role: "on-strong", hue: "asking" },
    leader: { fill: fill("leading"), name: onLeading, role: onLeading, hue: fill("leading"), sign: "crown" },
    isolated: {
      fill: blend("leading", "30%", "leading-wash"),
      role: usual.name,
      hue: "danger",
      edge: { width: 3 * scale, style: "dashed" },
      sign: "crown",
    },
    neutral: { edge: { width: 3 } },
    learner: { edge: { width: 2 } },
    paused: { edge: { width: 2, style: "dashed" }, sign: "pause" },
    down: {
      fill: "paper",
      name: "ink-3",
      role: "danger-ink",
      hue: "danger",
      edge: { width: 2, style: "dotted" },
      sign: "cross",
    },
    removed: { fill: "sunk", name: "ink-3", hue: "ink-3", sign: "minus" },
    unstarted: { fill: "paper", hue: "ink-3", edge: { width: 2, style: "dashed" }, sign: "plus" },
  };
  return { ...usual, ...looks[look] };
}

/** So that the discs look alike, a role stands on its disc only if the longest usual one would fit there too. */
function hasRoleOnDisc({ layout: { radius }, language, ruler }: SceneContent, role: string): boolean {
  const { candidate } = STORY_MESSAGES[language.lang].roles;
  const type: Type = { size: 13, weight: 500 };
  const widest = Math.max(ruler.roomFor(candidate, type), ruler.widthOf(role, type));
  return radius >= ROLE_FROM_RADIUS && widest <= ROLE_ROOM * radius;
}

function discFace(scene: SceneContent, member: MemberContent, lane: number): DiscFace {
  const { id, look, role, label, draining, sync, isLearner } = member;
  const { layout, view, ruler, clock } = scene;
  const { radius, slotKind } = layout;
  const centre = laneAt(layout, lane).disc;
  const box = squareAt(centre, 2 * radius);
  const scale = clamp(radius / FULL_RADIUS, SIGN.scaleMin, 1);
  const tones = tonesOf(scene);
  const own = lookOf(look, tones, scale);

  const level = draining === null ? 1 : clamp((draining.to - clock) / (draining.to - draining.from), 0, 1);
  const width = (RING_WIDTH * radius) / FULL_RADIUS;
  const ring: Mark = {
    is: "ring",
    box,
    width,
    level,
    draining,
    paint: sync?.isSilent ? "line-strong" : own.hue,
    track: "line",
  };

  const name = nameOf(view, id, "disc");
  const hasRole = hasRoleOnDisc(scene, role);
  const nameType: Type = { size: hasRole ? radius * 0.6 : clamp(radius * 0.7, 13, 22), weight: 700 };
  const roleType = ruler.shrink(role, { size: 14, weight: 500 }, ROLE_ROOM * radius);
  const names = column(
    0,
    words(ruler, name, ruler.shrink(name, nameType, 1.6 * radius), own.name, {
      leading: 1.05,
      isStruck: look === "removed",
    }),
    hasRole && words(ruler, role, roleType, own.role, { leading: 1.05 }),
  );

  const glyph = own.sign ?? (view.slow.disks.some((disk) => disk.id === id) ? "disk" : undefined);
  const isCrown = glyph === "crown";
  const corner = SIGN_PLACE[slotKind === "coin" ? "coin" : radius < SIGN_ON_DISC_FROM ? "above" : "usual"];
  const emblem =
    glyph &&
    coin(sign(glyph, SIGN.glyph * scale, isCrown ? tones.ink("leading-ink") : "on-strong"), SIGN.diameter * scale, {
      fill: isCrown ? "raised" : glyph === "plus" || glyph === "minus" ? "ink-2" : "danger",
      shadow: "resting",
    });

  const marks = [
    plate(box, {
      fill: own.fill,
      edge: own.edge && { ...own.edge, paint: own.hue },
      ...(look !== "removed" && { shadow: "resting" }),
      ...(isLearner && { radius: LEARNER_CORNER * radius }),
    }),
    ...(look === "follower" || look === "pre-vote" ? [ring] : []),
    ...place(names, { ...centre, y: centre.y - (slotKind === "edge" ? LIFT_FOR_TERM : 0) }, "middle"),
    ...place(emblem, { x: box.x + corner.x * box.width, y: box.y + corner.y * box.height }, "middle"),
  ];
  return { box, marks, look, label, ripple: own.hue };
}

/** Where a term stands, and how much of it has room there. */
interface TermPlace {
  readonly at: Point;
  readonly anchor: "start" | "middle";
  /** It shows only its number. */
  readonly isShort: boolean;
  readonly hasHandle: boolean;
}

/** @param needed the width of the term's words */
function termPlaceOf({ layout, hasControls }: SceneContent, lane: number, needed: number): TermPlace {
  const { slotKind, radius } = layout;
  const { disc, slot } = laneAt(layout, lane);
  const { y } = TERMS[slotKind];
  if (slotKind === "edge")
    return {
      at: { x: disc.x, y: disc.y + radius + y },
      anchor: "middle",
      isShort: needed > 2 * radius + 6,
      hasHandle: false,
    };
  if (slotKind === "coin")
    return { at: { x: slot.x - 2, y: disc.y + y }, anchor: "start", isShort: true, hasHandle: false };
  const hasHandle = hasControls && needed + HANDLE_ROOM <= slot.width;
  return {
    at: { x: slot.x, y: disc.y + y },
    anchor: "start",
    isShort: slotKind === "named" && needed > slot.width,
    hasHandle,
  };
}

/** A click on the disc crashes the member, so its term is the handle of its panel. Without a term, that is a sign. */
function termFace(scene: SceneContent, member: MemberContent, lane: number): TermFace {
  const term = member.term ?? 0;
  const hasTerm = member.term !== null;
  const { layout, language, ruler, hasControls } = scene;
  const { size, height, padding } = TERMS[layout.slotKind];
  const tones = tonesOf(scene);
  const ink = tones.ink(hasTerm ? "term-ink" : "ink-2");
  const type: Type = { size, weight: 650 };
  const label = hasTerm ? PICTURE_MESSAGES[language.lang].term(term) : "";
  const { at, anchor, isShort, hasHandle } = termPlaceOf(scene, lane, ruler.roomFor(label, type));
  const content = row(
    0.15 * size,
    words(ruler, isShort ? String(term) : label, type, ink),
    hasHandle && sign("down", 0.85 * size, ink),
  );
  const piece = badge(hasTerm ? content : sign("more", size, ink), {
    height,
    widthMin: BADGE_SIDE,
    padding: [1 + padding[0] * size, 1 + padding[1] * size],
    fill: hasTerm ? tones.fill("term-wash") : "raised",
    edge: { paint: hasTerm ? "raised" : "line-strong", width: 1.5 },
  });
  // The button is larger than its badge, so that a finger can hit it.
  const target = { ...piece, width: Math.max(TARGET, piece.width), height: Math.max(TARGET, height) };
  const { box } = figure(target, at, anchor);
  const marks = placeIn((hasTerm || (hasControls && member.look !== "unstarted")) && piece, box);
  const digits = { term, marks: marks.filter(({ is }) => is === "text") };
  return { box, term, label, marks: marks.filter(({ is }) => is !== "text"), digits };
}

function ballotsOf({ layout }: SceneContent, { tally }: MemberContent, lane: number): readonly Mark[] {
  return tallyOf(layout, lane, tally.length).flatMap((box, i) => {
    const size = 0.75 * (box.width - 2);
    if (tally[i] === "granted")
      return placeIn(coin(sign("tick", size, "on-strong"), box.width, { fill: "asking" }), box);
    if (tally[i] === "asked")
      return plate(box, { fill: "raised", edge: { paint: "asking", width: 1, style: "dashed" } });
    const edge: Edge = { paint: "line-strong", width: 1 };
    return placeIn(coin(sign("cross", size, "ink-3"), box.width, { fill: "raised", edge }), box);
  });
}

/** The start of a member's note, on its middle line. */
export function noteStart(layout: Layout, lane: number): Point {
  const { disc, slot } = laneAt(layout, lane);
  const { x, y } = NOTES[layout.slotKind];
  return { x: slot.x + (layout.slotKind === "named" ? slot.width : x), y: disc.y + y };
}

function noteOf(scene: SceneContent, member: MemberContent, lane: number, hasRow: boolean): readonly Mark[] {
  const { layout, language, ruler } = scene;
  const { isAlone, note, role, look } = member;
  const { size } = NOTES[layout.slotKind];
  const start = noteStart(layout, lane);
  const room = layout.log.x - start.x - 3;
  if (isAlone) {
    const text = ruler.fit([PICTURE_MESSAGES[language.lang].noQuorum, ""], { size: 13, weight: 650 }, room - 10);
    const type = ruler.shrink(text, { size, weight: 650 }, room - 12);
    const alarm = badge(words(ruler, text, type, "on-strong"), {
      height: 1.55 * type.size,
      padding: 4.8,
      fill: "danger",
    });
    return place(text !== "" && alarm, start);
  }
  // Without a row, the disc's colour, ring and sign show Raft's usual roles. They show none of another system's.
  const isUsual = member.term !== null && !["paused", "learner", "down", "removed"].includes(look);
  const showsRole = member.sync === undefined && !hasRoleOnDisc(scene, role) && (hasRow || !isUsual);
  const choices = [
    ...(note?.wordings.map((text) => ({ text, tone: note.tone })) ?? []),
    ...(showsRole ? [{ text: role, tone: look === "down" ? "danger" : "neutral" } as const] : []),
  ];
  const chosen = choices.find(({ text }) => ruler.roomFor(text, { size: 13, weight: 500 }) <= room - 3);
  if (chosen === undefined) return [];
  const paints: Record<Tone, Paint> = { neutral: tonesOf(scene).ink("ink-2"), asking: "asking", danger: "danger-ink" };
  const type = ruler.shrink(chosen.text, { size, weight: 500 }, room - 12);
  return place(onLane(scene, lane, words(ruler, chosen.text, type, paints[chosen.tone])), {
    ...start,
    x: start.x + 3.2,
  });
}
