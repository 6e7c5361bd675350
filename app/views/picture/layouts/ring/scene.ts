/** One moment of Raft's own picture. */
import { labelOf, type Labels } from "../../../../shared/link/labels.ts";
import { shorten } from "../../../../shared/shorten.ts";
import { cellAt, isTyped } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import type { CellContent, LogContent, MemberContent } from "../../model/content.ts";
import { LOW_BELOW } from "../../faces/cell.ts";
import { wireContents } from "../../scene/link-content.ts";
import type { Mark } from "../../marks/marks.ts";
import type { Moment } from "../../scene/moment.ts";
import { boxAt } from "../../scene/routes.ts";
import { raftContent, type SceneContent, type SceneOptions } from "../../scene-content.ts";
import { type Faces, type RaftFaces, type Scene, withRaft } from "../../scene.ts";
import type { Ruler, Type } from "../../marks/text-fit.ts";
import { type ClientFace, clientFace } from "./client-face.ts";
import { BOTH_INDEXES } from "./index-marks.ts";
import type { RegisterCounts, RegisterLayout } from "./measures.ts";
import type { TallyFace } from "./tally.ts";
import { REGISTER_MESSAGES } from "../../systems/register/messages.ts";
import { labelled, sideMarks, withoutCrossings, withRingNotes } from "./ring-faces.ts";
import { LABEL, type RowOptions, rowsHeadMarks, withRows } from "./row-faces.ts";
import { VALUE_SHOWN } from "../../systems/register/step-text.ts";

/** A longer log has no room to spare for long values. */
const VALUES_MEASURED = 12;
const VALUE: Type = { size: 13, weight: 700 };
/** A narrower cell has no room for “term” or “no-op”. */
const WORD_FROM = 44;

export interface RegisterScene extends Scene {
  readonly layout: RegisterLayout;
  readonly faces: Faces & { readonly callers: readonly ClientFace[]; readonly tally?: TallyFace | null };
}

export function registerCounts(
  { memberIds, clientIds, members, logs }: Mirror,
  ruler: Ruler,
  labels: Labels = [],
): RegisterCounts {
  const values = [...logs.values()].flatMap(({ cells }) => cells.slice(-VALUES_MEASURED));
  return {
    members: memberIds.length,
    clients: clientIds.length,
    entries: Math.max(0, ...Array.from(members.values(), ({ lastIndex }) => lastIndex)),
    valueWidth: valueWidthOf(
      values.flatMap(({ kind, label }) => (kind === "config" ? [] : label)),
      ruler,
    ),
    labelWidth: labelWidthOf(
      memberIds.map((id) => labelOf(labels, id)),
      ruler,
    ),
  };
}

export const valueWidthOf = (values: readonly string[], ruler: Ruler): number =>
  values.reduce((most, value) => Math.max(most, ruler.roomFor(shorten(value, VALUE_SHOWN), VALUE)), 0);

export const labelWidthOf = (labels: Labels, ruler: Ruler): number =>
  Math.max(0, ...labels.map((label) => (label ? ruler.roomFor(label, LABEL) + 8 : 0)));

export function registerSceneOf(
  moment: Moment & Pick<RegisterScene, "layout">,
  options: SceneOptions,
  labels: Labels = [],
): RegisterScene {
  const { view, layout } = moment;
  const clients = view.clientIds.flatMap((id) => view.clients.get(id) ?? []);
  const callers = clients.map((client, i) => clientFace(moment, client, boxAt(layout.cards, i)));
  const whole = withCallers(raftContent(moment, options), callers);
  const content = {
    ...whole,
    members: whole.members.map((member) => withLabel(member, labelOf(labels, member.id))),
    logs: whole.logs.map(asRowLog).map((log) => (labels.length > 0 ? asExercise(log, moment) : log)),
    links: withoutCrossings(whole, options.pointed),
  };
  const adapt = (raft: RaftFaces): RaftFaces => asRing(content, layout, raft, { labels, indexes: BOTH_INDEXES });
  const solids = [...content.places.values(), layout.votes, ...(layout.rules.height > 0 ? [layout.rules] : [])];
  const scene = withRaft(content, { clients: null, store: null }, solids, adapt);
  return { ...scene, layout, faces: { ...scene.faces, callers } };
}

/** Gives the clients that have a card their places and their wires. */
export function withCallers(content: SceneContent, callers: readonly ClientFace[]): SceneContent {
  const { view, layout } = content;
  const places = new Map(callers.map(({ id, box }) => [id, box]));
  const idle = callers.flatMap(({ id }) => (view.clients.get(id)?.step === "idle" ? id : []));
  return { ...content, places, wires: wireContents(view, places, layout, idle) };
}

/** A ring's faces are those of the lanes, with its own notes, rows and heading. The staircase keeps its lanes and its notes. */
export function asRing(content: SceneContent, layout: RegisterLayout, raft: RaftFaces, rows: RowOptions): RaftFaces {
  const isRing = layout.lines !== undefined;
  const lanes = isRing ? [...sideMarks(content), ...raft.lanes.marks.map(asRow)] : raft.lanes.marks;
  const members = isRing ? withRingNotes(content, raft, layout.ringEnd, rows.labels) : raft.members;
  const logs = withRows(content, layout, raft.logs, rows);
  const heading = rowsHeadMarks(content, layout, rows.indexes);
  return { ...raft, lanes: { marks: lanes }, members, logs, origins: { marks: heading } };
}

/** @param whole the label before it was cut short, for the accessible name */
export function withLabel(member: MemberContent, label: string, whole = label): MemberContent {
  if (label === "") return member;
  const { wordings = [], tone = "neutral" } = member.note ?? {};
  return { ...member, label: `${member.label}, ${whole}`, note: { wordings: labelled(label, wordings, tone), tone } };
}

/** A row's remark says what its log lacks, and why. */
export const asRowLog = (log: LogContent): LogContent => ({ ...log, missing: undefined });

/** A given entry has no value but its term, so that stands in the value's place. A small cell has only the number. */
function asExercise(log: LogContent, { view, layout, language: { lang } }: Moment): LogContent {
  const { width, height } = layout.log.cell;
  const isNarrow = width < WORD_FROM;
  const verb = isNarrow || height < LOW_BELOW ? [] : REGISTER_MESSAGES[lang].termWord;
  const cells = log.cells.map((cell): CellContent => {
    const entry = cellAt(view.logs.get(log.id), cell.index);
    if (entry !== undefined && isTyped(entry)) return { ...cell, verb, name: String(cell.term) };
    const isCut = entry?.kind === "no-op" && isNarrow;
    return isCut ? { ...cell, name: "", glyph: "crown" } : cell;
  });
  return { ...log, cells };
}

/** A lane begins with a half circle around its disc, and a row has no disc. */
const asRow = (lane: Mark): Mark => (lane.is === "plate" ? { ...lane, radius: 12 } : lane);
