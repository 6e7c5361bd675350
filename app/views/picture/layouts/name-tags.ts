/**
 * Draws an author's labels as tags beside the members' discs and on the clients' cards. The layouts keep no room for them, so
 * each tag takes the first place at its part's edge where it hides nothing. Only stories load this code.
 */
import { labelWordings } from "../../../../engine/api/replay.ts";
import { withLabelText } from "../../../shared/link/labels.ts";
import { clearSpot, inkIn, obstacleAt } from "../scene/clearing.ts";
import { marksIn } from "../marks/face-tree.ts";
import type { CardFace } from "../faces/card.ts";
import type { MemberFace } from "../faces/member.ts";
import { type Box, centreOf, type Point } from "../marks/geometry.ts";
import { type Anchor, type Mark, squareAt } from "../marks/marks.ts";
import { badge, figure, words } from "../marks/pieces.ts";
import type { SceneContent } from "../scene-content.ts";
import type { Scene } from "../scene.ts";
import { SIZE_MIN, type Type, type Wordings } from "../marks/text-fit.ts";

/** A point on the tag's middle line, and the most room that its text may take from there. */
interface Spot extends Point {
  readonly anchor: Anchor;
  readonly room?: number;
  /** A tag there could be taken for another member's, so every whole wording tries the other spots first. */
  readonly isOffLane?: boolean;
}

const PADDING = 4;
const LEADING = 1.2;
/** A tag in the first row may reach this far above the picture, as signs and rims do. */
const MARGIN = 6;
/** A label that has no room is cut short by this much at a time, down to about one letter and an ellipsis. */
const CUT = { step: 8, least: 24 };
/** A part of this height has a larger tag. */
const LARGE_FROM = { disc: 64, card: 88 };
const SIZE_LARGE = 15;
/** A tag may reach this far into the line height of a text above or below it. */
const OVERLAP = 1.5;
/** A disc's edge is its election timer, so a tag keeps this far from it. */
const DISC_GAP = 2;
/** The distances by which a tag may move along its lane. */
const SHIFTS = [8, 16, 24, 32, 48, 64];

/** Adds its box to `taken`. Only the last wording is cut short, and it is left out if not even its first letter has room. */
function tagAt(scene: SceneContent, wordings: Wordings, size: number, spots: readonly Spot[], taken: Box[]): Mark[] {
  const { ruler, layout } = scene;
  const isClear = (box: Box): boolean =>
    box.x >= 0 &&
    box.y >= -MARGIN &&
    box.x + box.width <= layout.width &&
    box.y + box.height <= layout.height + MARGIN &&
    obstacleAt(centreOf(box), { width: box.width, height: box.height - 2 * OVERLAP }, taken) === undefined;
  const wished: Type = { size, weight: 600 };
  const onLane = spots.filter(({ isOffLane }) => !isOffLane);
  const first = onLane.length < spots.length ? wordings : [];
  const tries = wordings.flatMap((label, i) => {
    const whole = ruler.roomFor(label, wished);
    const cuts = i < wordings.length - 1 ? 0 : Math.max(0, Math.floor((whole - CUT.least) / CUT.step));
    return Array.from({ length: cuts + 1 }, (_, cut) => ({ label, room: whole - cut * CUT.step, among: spots }));
  });
  tries.unshift(...first.map((label) => ({ label, room: ruler.roomFor(label, wished), among: onLane })));
  for (const { label, room, among } of tries) {
    const type = ruler.shrink(label, wished, room + 1);
    // Labels often differ only in their ends, such as "etcd-1" and "etcd-2".
    const piece = badge(words(ruler, label, type, "ink", { room, isKey: true }), {
      height: LEADING * type.size,
      padding: PADDING,
      radius: 5,
      fill: "raised",
      edge: { paint: "line-strong", width: 1 },
    });
    const tag = among
      .filter((spot) => piece.width <= (spot.room ?? Infinity))
      .map((spot) => figure(piece, spot, spot.anchor))
      .find(({ box }) => isClear(box));
    if (tag === undefined) continue;
    taken.push(tag.box);
    return [...tag.marks];
  }
  return [];
}

/** The tag stands on the card's upper edge. */
export function cardTag(
  scene: SceneContent,
  label: string | undefined,
  box: Box,
  taken: Box[],
  wordings?: Wordings,
): Mark[] {
  if (!label) return [];
  const { x, y, width, height } = box;
  const spots = [y - 1, y + 2, y - 5].flatMap((down): Spot[] => [
    { x: x + width - 6, y: down, anchor: "end", room: width - 8 },
    { x: x + 6, y: down, anchor: "start", room: width - 8 },
  ]);
  return tagAt(scene, wordings ?? [label], height >= LARGE_FROM.card ? SIZE_LARGE : SIZE_MIN, spots, taken);
}

function memberTag(scene: SceneContent, wordings: Wordings, { disc, badge: term }: MemberFace, taken: Box[]): Mark[] {
  const { x, y } = centreOf(disc.box);
  const radius = disc.box.width / 2;
  const size = disc.box.height >= LARGE_FROM.disc ? SIZE_LARGE : SIZE_MIN;
  const reach = radius + DISC_GAP + (LEADING * size) / 2;
  const [above, below] = [y - reach, y + reach];
  const { stair, lanes, slotKind } = scene.layout;
  // In a strip, a tag beside its disc could as well belong to the next one.
  if ("tray" in scene.layout) {
    const room = lanes.length > 1 ? stair.x - 2 : Infinity;
    const heights = [above, above - 5, below];
    const centred = heights.map((down): Spot => ({ x, y: down, anchor: "middle", room }));
    return tagAt(scene, wordings, size, centred, taken);
  }
  const afterTerm = Math.max(x + radius, term.box.x + term.box.width) + DISC_GAP;
  const besideTerm: Spot = { x: afterTerm, y: centreOf(term.box).y, anchor: "start" };
  const spots: Spot[] = [
    // The note has a row of its own there, so the tag need not move for it.
    ...(slotKind === "small" || slotKind === "large" ? [besideTerm] : []),
    { x: x - radius - DISC_GAP, y, anchor: "end" },
    { x: afterTerm, y, anchor: "start" },
    { x: Math.min(...inkIn(disc).map((box) => box.x), x - radius) - 2 * DISC_GAP, y, anchor: "end" },
    // A wire's sign or a note may stand next to the disc.
    ...SHIFTS.flatMap((shift): Spot[] => [
      { x: x - radius - shift, y, anchor: "end" },
      { x: afterTerm + shift, y, anchor: "start" },
    ]),
  ];
  const offLane: Spot[] = [
    ...[above, below].flatMap((down): Spot[] => [
      { x, y: down, anchor: "middle" },
      // The crown stands on the upper left.
      { x: x - 0.15 * radius, y: down, anchor: "start" },
      { x: x - radius, y: down, anchor: "start" },
      { x: x + radius, y: down, anchor: "end" },
    ]),
    { x: x + radius + DISC_GAP, y: y - radius, anchor: "start" },
    { x: x - radius - DISC_GAP, y: y + 0.6 * radius, anchor: "end" },
  ];
  return tagAt(scene, wordings, size, [...spots, ...offLane.map((spot) => ({ ...spot, isOffLane: true }))], taken);
}

/** A crown comes and goes, and a tag should not move for it. */
const crownOf = ({ disc: { box } }: MemberFace): Box =>
  squareAt({ x: box.x + 0.09 * box.width, y: box.y + 0.09 * box.height }, 0.34 * box.width);

/** @param solids the boxes of any faces that the scene has beside the usual layers */
export function withNameTags<Drawn extends Scene>(scene: Drawn, solids: readonly Box[] = []): Drawn {
  const { labels, layout, faces } = scene;
  if (labels === undefined) return scene;
  const { raft, clients, store } = faces;
  const taken = [...inkIn([raft, clients, store]), ...[layout.resource, scene.cover?.box].flatMap((box) => box ?? [])];
  const cards = clients?.cards.map((face): CardFace => {
    const { client, stamp, box } = face;
    const label = labels[client.name];
    return {
      ...face,
      client: { ...client, label: withLabelText(client.label, label) },
      stamp: { marks: [...stamp.marks, ...cardTag(scene, label, box, taken, labelWordings(labels, client.name))] },
    };
  });
  taken.push(
    ...solids,
    ...(store?.solids ?? []),
    ...(cards ?? []).map(({ box }) => box),
    ...layout.lanes.flatMap(({ cells }) => (layout.log.columns > 0 ? cells : [])),
    ...marksIn([raft.breaks, raft.signs, clients?.bracket?.label]).flatMap((mark) =>
      mark.is === "plate" ? mark.box : [],
    ),
    ...raft.members.map(({ disc: { box } }) => ({ ...box, y: box.y - OVERLAP, height: box.height + 2 * OVERLAP })),
    ...raft.members.map(crownOf),
    ...raft.members.flatMap(({ badge: term }) => (term.marks.length > 0 ? term.box : [])),
  );
  const members = raft.members.map((face): MemberFace => {
    const label = labels[face.id];
    if (!label) return face;
    const tag = memberTag(scene, labelWordings(labels, face.id), face, taken);
    return {
      ...face,
      disc: { ...face.disc, label: withLabelText(face.disc.label, label) },
      note: { marks: [...face.note.marks, ...tag] },
    };
  });
  const tagged = { ...faces, raft: { ...raft, members }, clients: clients && { ...clients, cards: cards ?? [] } };
  return clearOfTags({ ...scene, faces: tagged }, taken);
}

/** The tags keep their places, so the trail's numbers and the tokens make way. */
export function clearOfTags<Drawn extends Scene>(scene: Drawn, taken: readonly Box[]): Drawn {
  const { faces, layout, obstacles } = scene;
  const all = [...taken];
  const numbers = faces.numbers.map((face) => {
    const { box, marks } = face;
    const from = centreOf(box);
    const to = clearSpot(from, box, all, layout) ?? from;
    const moved = (one: Box): Box => ({ ...one, x: one.x + to.x - from.x, y: one.y + to.y - from.y });
    all.push(moved(box));
    return {
      ...face,
      box: moved(box),
      marks: marks.map((mark) => ("box" in mark ? { ...mark, box: moved(mark.box) } : mark)),
    };
  });
  return { ...scene, faces: { ...faces, numbers }, obstacles: obstacles.length === 0 ? [] : [...obstacles, ...all] };
}
