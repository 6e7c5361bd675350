/** What Raft's own picture adds to each log: its member's name, a remark, and the indexes that the leader keeps for it. */
import { present, type ProcessId } from "../../../../../engine/index.ts";
import { labelOf, type Labels } from "../../../../shared/link/labels.ts";
import { confPlaceOf, everLed, leaderId } from "../../../../shared/view/facts.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { logRows } from "../../../stage/log/rows.ts";
import { logSummary } from "../../../stage/log/summary.ts";
import { stageMarks } from "../../faces/lag.ts";
import type { LogFace } from "../../faces/log.ts";
import type { Mark } from "../../marks/marks.ts";
import { column, placeIn, row, words } from "../../marks/pieces.ts";
import { laneAt } from "../../scene/routes.ts";
import type { SceneContent } from "../../scene-content.ts";
import type { Type, Wordings } from "../../marks/text-fit.ts";
import { type FollowerIndex, indexKey, indexSigns, type IndexValue, inFields } from "./index-marks.ts";
import { type RegisterLayout, ROW_NAME, sizeAt } from "./measures.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";

const SMALL: Type = { size: 13 };
export const LABEL: Type = { size: 13, weight: 500 };
const BOLD: Type = { size: 15, weight: 700 };
/** In less room, a remark would break inside a word. */
const REMARK_ROOM_MIN = 84;
const TWO_LINES_FROM = 46;

export interface RowOptions {
  readonly labels: Labels;
  readonly indexes: readonly FollowerIndex[];
  /** What a lesson says of a row instead of its usual remark. */
  readonly remarks?: ReadonlyMap<ProcessId, Wordings>;
  /** The last index that a lesson marks in a row. The remark stands after it. */
  readonly reach?: (id: ProcessId) => number;
}

export function withRows(
  scene: SceneContent,
  layout: RegisterLayout,
  faces: readonly LogFace[],
  { labels, indexes, remarks, reach }: RowOptions,
): LogFace[] {
  const { view, language, ruler, first, logs } = scene;
  const rows = logRows(view, language, first);
  return faces.map((face, lane) => {
    const { box, tail } = laneAt(layout, lane);
    const { progress, note = standingOf(scene, face.id) } = present(rows[lane], "a row");
    const { filled } = present(logs[lane], "a log");
    const countEnd = face.count ? face.count.box.x + face.count.box.width : 0;
    const taken = Math.max(filled, (reach?.(face.id) ?? 0) - first + 1);
    const x = Math.max(countEnd, layout.log.x + taken * layout.log.pitch + 6);
    // A copy on its way is seen to travel.
    const wordings = remarks?.get(face.id) ?? (isReceiving(view, face.id) ? [] : [note]);
    const values = progress ? indexes.map((name): IndexValue => [name, progress[name]]) : [];
    const hasNumbers = tail.width > 0 && countEnd <= tail.x;
    const numbers = hasNumbers ? values.map(([, index]) => words(ruler, String(index), SMALL, "ink")) : [];
    const room = tail.x - x + (remarks && values.length === 0 ? tail.width : 0);
    // The sign of an index needs the lower edge of a low row.
    const lines = values.length > 0 && box.height < TWO_LINES_FROM ? 1 : 2;
    const fits = (text: string): boolean => room >= REMARK_ROOM_MIN && ruler.wrap(text, SMALL, room).length <= lines;
    const remark = wordings.find(fits) ?? "";
    const marks = [
      ...placeIn(layout.lines && words(ruler, face.id, BOLD, "ink"), { ...box, width: ROW_NAME }),
      ...placeIn(
        layout.lines && words(ruler, labelOf(labels, face.id), LABEL, "ink-2"),
        { ...box, x: box.x + ROW_NAME },
        "start",
      ),
      ...(filled > 0 ? face.marks : []),
      ...placeIn(words(ruler, remark, SMALL, "ink-2", { room, lines: 2 }), { ...box, x }, "start"),
      ...(layout.lines ? inFields(layout, numbers, tail) : placeIn(column(0, ...numbers), tail)),
    ];
    return {
      ...face,
      marks,
      label: [face.label, ...values.map(([name, index]) => `${name}Index ${index}`)].join(", "),
      summary: logSummary(view, face.id, language.lang),
      // The signs of the indexes stand on the lower edge.
      stages: { marks: stageMarks(scene, present(logs[lane], "a log"), lane, "upper") },
      pointers: { marks: indexSigns(scene, lane, values) },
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
  scene: SceneContent,
  layout: RegisterLayout,
  indexes: readonly FollowerIndex[],
): readonly Mark[] {
  const { view, language, ruler } = scene;
  const { rowsHead } = layout;
  const leader = leaderId(view);
  if (leader === null || view.memberIds.length < 2 || indexes.length === 0) return [];
  const owner = words(ruler, REGISTER_MESSAGES[language.lang].keptBy(leader), { ...SMALL, weight: 700 }, "leading-ink");
  const hasColumns = layout.lines !== undefined && laneAt(layout, 0).tail.width > 0;
  const isWhole = !hasColumns || indexes.length === 1 || sizeAt(rowsHead.width) === "wide";
  const keys = indexes.map((name, i) => row(5, i === 0 && owner, indexKey(scene, name, isWhole)));
  return inFields(layout, hasColumns ? keys : [row(10, ...keys)], rowsHead);
}
