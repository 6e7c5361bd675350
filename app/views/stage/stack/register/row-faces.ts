/** What Raft's own picture adds to each log: its member's name, a remark, and the indexes that the leader keeps for it. */
import { present, type ProcessId } from "../../../../../engine/index.ts";
import { labelOf, type Labels } from "../../../../shared/link/labels.ts";
import { confPlaceOf, everLed, leaderId } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { logRows } from "../../log/rows.ts";
import { logSummary } from "../../log/summary.ts";
import type { LogFace } from "../picture/faces/log.ts";
import { type Box, centreOf } from "../picture/geometry.ts";
import type { Mark } from "../picture/marks.ts";
import { column, type Piece, place, placeIn, row, words } from "../picture/pieces.ts";
import { laneAt } from "../picture/routes.ts";
import type { SceneContent } from "../picture/scene-content.ts";
import type { Type } from "../picture/text-fit.ts";
import { type RegisterLayout, ROW_NAME, sizeAt } from "./layout.ts";
import { REGISTER_MESSAGES } from "./messages.ts";

const SMALL: Type = { size: 13 };
export const LABEL: Type = { size: 13, weight: 500 };
const BOLD: Type = { size: 15, weight: 700 };
/** In less room, a remark would break inside a word. */
const REMARK_ROOM_MIN = 84;
/** Each index ends this far before the end of its row. */
const FIELD_ENDS = { wide: [84, 10], narrow: [44, 8] };
const FIELD_NAMES = { wide: ["matchIndex", "nextIndex"], narrow: ["match", "next"] };

function fieldMarks(layout: RegisterLayout, pieces: readonly Piece[], box: Box): Mark[] {
  return FIELD_ENDS[sizeAt(layout.rowsHead.width)].flatMap((end, i) =>
    place(pieces[i], { x: layout.width - end, y: centreOf(box).y }, "end"),
  );
}

export function withRows(
  scene: SceneContent,
  layout: RegisterLayout,
  faces: readonly LogFace[],
  labels: Labels,
): LogFace[] {
  const { view, language, ruler, first, logs } = scene;
  const rows = logRows(view, language, first);
  return faces.map((face, lane) => {
    const { box, tail } = laneAt(layout, lane);
    const { fields, note = standingOf(scene, face.id) } = present(rows[lane], "a row");
    const { filled } = present(logs[lane], "a log");
    const countEnd = face.count ? face.count.box.x + face.count.box.width : 0;
    const x = Math.max(countEnd, layout.log.x + filled * layout.log.pitch + 6);
    // A copy on its way is seen to travel.
    const isSaid = isReceiving(view, face.id);
    const room = tail.x - x;
    const hasRemark = !isSaid && room >= REMARK_ROOM_MIN && ruler.wrap(note, SMALL, room).length <= 2;
    const known = countEnd > tail.x ? [] : fields.filter(({ text }) => text !== "–");
    const indexes = known.map(({ text }) => words(ruler, text, SMALL, "ink"));
    const marks = [
      ...placeIn(layout.lines && words(ruler, face.id, BOLD, "ink"), { ...box, width: ROW_NAME }),
      ...placeIn(
        layout.lines && words(ruler, labelOf(labels, face.id), LABEL, "ink-2"),
        { ...box, x: box.x + ROW_NAME },
        "start",
      ),
      ...(filled > 0 ? face.marks : []),
      ...placeIn(hasRemark && words(ruler, note, SMALL, "ink-2", { room, lines: 2 }), { ...box, x }, "start"),
      ...(layout.lines ? fieldMarks(layout, indexes, tail) : placeIn(column(0, ...indexes), tail)),
    ];
    const named = known.map(({ text }, i) => `${FIELD_NAMES.wide[i]} ${text}`);
    return {
      ...face,
      marks,
      label: [face.label, ...named].join(", "),
      summary: logSummary(view, face.id, language.lang),
    };
  });
}

/** Why a member is not what it was: it is outside the configuration, or a higher term has ended its leadership. */
function standingOf({ view, language: { lang } }: SceneContent, id: ProcessId): string {
  const { notes, status, members, candidacies } = view;
  const messages = REGISTER_MESSAGES[lang];
  const member = members.get(id);
  if (member?.liveness !== "running") return "";
  if (everLed(view) && confPlaceOf(id)(view) === "outside") return messages.outside;
  if (status.leader !== null || member.role !== "follower") return "";
  const change = notes.findLast(({ what, process }) => what === "became-follower" && process === id);
  if (change?.at !== status.since || change.figures["rule"] !== "higher-term") return "";
  const own = candidacies.findLast(({ candidate }) => candidate === id);
  return own?.outcome === "won" && !own.pre ? messages.deposed(Number(change.figures["term"])) : "";
}

const isReceiving = ({ flights }: Mirror, id: ProcessId): boolean =>
  [...flights.values()].some(({ to, lost, entryCount }) => to === id && lost === null && entryCount > 0);

/** The indexes are the leader's, so without one they have no headings. */
export function rowsHeadMarks(
  { view, language: { lang }, ruler }: SceneContent,
  layout: RegisterLayout,
): readonly Mark[] {
  const { rowsHead } = layout;
  const leader = leaderId(view);
  if (leader === null || view.memberIds.length < 2) return [];
  const text = (said: string): Piece => words(ruler, said, SMALL, "ink-2");
  const owner = words(ruler, REGISTER_MESSAGES[lang].keptBy(leader), { ...SMALL, weight: 700 }, "leading-ink");
  if (!layout.lines) return placeIn(row(5, owner, text(REGISTER_MESSAGES[lang].stackedIndexes)), rowsHead, "end");
  const pieces = FIELD_NAMES[sizeAt(layout.rowsHead.width)].map((name, i) => row(5, i === 0 && owner, text(name)));
  return fieldMarks(layout, pieces, rowsHead);
}
