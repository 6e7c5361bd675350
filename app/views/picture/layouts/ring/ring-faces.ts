/** What the ring adds around its members: the sides of a partition, and each member's note. */
import { present, type ProcessId, sidesOf } from "../../../../../engine/index.ts";
import { labelOf, type Labels } from "../../../../shared/link/labels.ts";
import { shorten } from "../../../../shared/shorten.ts";
import { inkIn, inside, obstacleAt } from "../../scene/clearing.ts";
import type { MemberContent, Tone } from "../../model/content.ts";
import type { MemberFace } from "../../faces/member.ts";
import { centreOf } from "../../marks/geometry.ts";
import type { LinkContent } from "../../scene/link-content.ts";
import { blend, type Mark, type Paint, plate, squareAt } from "../../marks/marks.ts";
import { PICTURE_MESSAGES } from "../../scene/messages.ts";
import { badge, figure, words } from "../../marks/pieces.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { RaftFaces } from "../../scene.ts";
import type { Type, Wordings } from "../../marks/text-fit.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";
import { VALUE_SHOWN } from "../../systems/register/step-text.ts";

const NOTE: Type = { size: 13, weight: 500 };
const NOTE_HEIGHT = 17;
/** From a disc's edge to the middle of its note. The term stands on the lower edge. */
const NOTE_GAP = { above: 12, below: 19 };
const NOTE_PAINTS: Readonly<Record<Tone, Paint>> = { neutral: "ink-2", asking: "asking", danger: "danger-ink" };
const SIDE_PAINTS = { quorum: blend("following", "22%", "paper"), alone: blend("danger", "20%", "paper") };
const BREAK_ROOM = 30;
const SIDE_RIM = 9;
const CROSSINGS_UP_TO = { ring: 5, stairs: 3 };

/** Each side is one shape: a rim around each of its members, and a band from each to the next. A side without a quorum is red. */
export function sideMarks({ view, layout, members }: SceneContent): Mark[] {
  const sides = sidesOf(view.memberIds, view.cuts);
  if (sides.length < 2) return [];
  return sides
    .sort((a, b) => b.length - a.length)
    .flatMap((side): Mark[] => {
      const own = members.filter(({ id, look }) => side.includes(id) && look !== "down");
      const discs = own.map((member) => laneAt(layout, members.indexOf(member)).disc);
      const paint = own.some(({ isAlone, look }) => !isAlone && look !== "paused")
        ? SIDE_PAINTS.quorum
        : SIDE_PAINTS.alone;
      const band: Mark = { is: "line", path: [...discs, ...discs.slice(0, 1)], paint, width: layout.radius };
      return [
        ...(discs.length > 1 ? [band] : []),
        ...discs.map((disc) => plate(squareAt(disc, 2 * (layout.radius + SIDE_RIM)), { fill: paint })),
      ];
    });
}

/** A note stands on the ring's outside, or else on its inside. One that has no room is left out. */
export function withRingNotes(
  scene: SceneContent,
  { members: faces, breaks }: RaftFaces,
  width: number,
  labels: Labels,
): MemberFace[] {
  const { layout, members, ruler } = scene;
  const { radius } = layout;
  const middle = layout.lanes.reduce((sum, { disc }) => sum + disc.y, 0) / layout.lanes.length;
  const room = { width, height: layout.height };
  const taken = [
    ...layout.cards,
    ...breaks.map(({ link }) => squareAt(link.breakAt, BREAK_ROOM)),
    ...faces.flatMap(({ disc, badge: term }) => [disc.box, term.box]),
    ...inkIn(faces.map(({ disc }) => disc)),
  ];
  return faces.map((face, lane) => {
    const { disc } = laneAt(layout, lane);
    const { wordings, tone } = noteOf(scene, present(members[lane], "a member"), labelOf(labels, face.id));
    const heights = [disc.y + radius + NOTE_GAP.below, disc.y - radius - NOTE_GAP.above];
    const choices = (disc.y < middle - 1 ? heights.toReversed() : heights).flatMap((y) =>
      wordings.map((text) => {
        const piece = badge(words(ruler, text, NOTE, NOTE_PAINTS[tone]), {
          height: NOTE_HEIGHT,
          padding: 4,
          fill: "paper",
        });
        return figure(piece, inside({ x: disc.x, y }, piece, room), "middle");
      }),
    );
    const note = choices.find(({ box }) => obstacleAt(centreOf(box), box, taken) === undefined);
    if (note !== undefined) taken.push(note.box);
    return { ...face, note: note ?? { marks: [] } };
  });
}

/** A label stands before its member's note. Without room for both, only a warning takes its place. */
export function labelled(label: string, note: Wordings, tone: Tone): Wordings {
  const joined = note.map((text) => `${label} ${text}`);
  return label === "" ? note : [...joined, ...(tone === "danger" ? note : []), label];
}

function noteOf(
  { view, language: { lang } }: SceneContent,
  { id, isAlone, note, look, sync }: MemberContent,
  label: string,
): NonNullable<MemberContent["note"]> {
  if (isAlone) return { wordings: labelled(label, [PICTURE_MESSAGES[lang].noQuorum], "danger"), tone: "danger" };
  const value =
    look === "down" || look === "removed" || sync ? "" : shorten(view.members.get(id)?.value ?? "", VALUE_SHOWN);
  return note ?? { wordings: value === "" ? [] : [REGISTER_MESSAGES[lang].applied(value), value], tone: "neutral" };
}

/** In a large cluster, the cut links between the sides would hide the members. Those of the member under the pointer stay. */
export function withoutCrossings(
  { view, links, layout }: SceneContent,
  pointed: ProcessId | null = null,
): readonly LinkContent[] {
  const sides = sidesOf(view.memberIds, view.cuts);
  if (view.memberIds.length <= CROSSINGS_UP_TO[layout.lines ? "ring" : "stairs"] || sides.length < 2) return links;
  return links.filter(
    ({ from, to }) =>
      from === pointed || to === pointed || sides.some((side) => side.includes(from) && side.includes(to)),
  );
}
