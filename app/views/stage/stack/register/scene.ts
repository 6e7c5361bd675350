/** One moment of Raft's own picture. */
import { labelOf, type Labels } from "../../../../shared/link/labels.ts";
import { shorten } from "../../../../shared/shorten.ts";
import { isTyped } from "../../../../shared/view/entries.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { RAFT_MESSAGES } from "../../raft/messages.ts";
import type { CellContent, LogContent, MemberContent } from "../picture/content.ts";
import { LOW_BELOW } from "../picture/faces/cell.ts";
import { wireContents } from "../picture/link-content.ts";
import type { Mark } from "../picture/marks.ts";
import type { Moment } from "../picture/moment.ts";
import { boxAt } from "../picture/routes.ts";
import { raftContent, type SceneOptions } from "../picture/scene-content.ts";
import { type Faces, type RaftFaces, type Scene, withRaft } from "../picture/scene.ts";
import type { Ruler } from "../picture/text-fit.ts";
import { type ClientFace, clientFace } from "./client-face.ts";
import type { RegisterCounts, RegisterLayout } from "./layout.ts";
import { REGISTER_MESSAGES } from "./messages.ts";
import { labelled, sideMarks, withoutCrossings, withRingNotes } from "./ring-faces.ts";
import { LABEL, rowsHeadMarks, withRows } from "./row-faces.ts";
import { slowLinksFace } from "./slow-links.ts";
import { VALUE_SHOWN } from "./step-text.ts";

/** A longer log has no room to spare for long values. */
const VALUES_MEASURED = 12;
/** A narrower cell has no room for “term” or “no-op”. */
const WORD_FROM = 44;

export interface RegisterScene extends Scene {
  readonly layout: RegisterLayout;
  readonly faces: Faces & { readonly callers: readonly ClientFace[] };
}

export function registerCounts(
  { memberIds, clientIds, members, logs }: Mirror,
  ruler: Ruler,
  labels: Labels = [],
): RegisterCounts {
  const values = [...logs.values()].flatMap(({ cells }) => cells.slice(-VALUES_MEASURED));
  const widths = values.flatMap(({ kind, label }) =>
    kind === "config" ? [] : ruler.roomFor(shorten(label, VALUE_SHOWN), { size: 13, weight: 700 }),
  );
  return {
    members: memberIds.length,
    clients: clientIds.length,
    entries: Math.max(0, ...Array.from(members.values(), ({ lastIndex }) => lastIndex)),
    valueWidth: Math.max(0, ...widths),
    labelWidth: Math.max(
      0,
      ...memberIds.map((id) => labelOf(labels, id)).map((label) => (label ? ruler.roomFor(label, LABEL) + 8 : 0)),
    ),
  };
}

export function registerSceneOf(
  moment: Moment & Pick<RegisterScene, "layout">,
  options: SceneOptions,
  labels: Labels = [],
): RegisterScene {
  const { view, layout } = moment;
  const clients = view.clientIds.flatMap((id) => view.clients.get(id) ?? []);
  const callers = clients.map((client, i) => clientFace(moment, client, boxAt(layout.cards, i)));
  const places = new Map(callers.map(({ id, box }) => [id, box]));
  const idle = clients.flatMap(({ id, step }) => (step === "idle" ? id : []));
  const whole = raftContent(moment, options);
  const content = {
    ...whole,
    members: whole.members.map((member) => withLabel(member, labelOf(labels, member.id))),
    logs: labels.length > 0 ? whole.logs.map((log) => asExercise(log, moment)) : whole.logs,
    links: withoutCrossings(whole, options.pointed),
    places,
    wires: wireContents(view, places, layout, idle),
  };
  const adapt = (raft: RaftFaces): RaftFaces => {
    const own = {
      ...raft,
      lanes: { marks: layout.lines ? [...sideMarks(content), ...raft.lanes.marks.map(asRow)] : raft.lanes.marks },
      origins: { marks: rowsHeadMarks(content, layout) },
      members: layout.lines ? withRingNotes(content, raft, layout.votes.x - 2, labels) : raft.members,
      logs: withRows(content, layout, raft.logs, labels),
    };
    return { ...own, signs: { marks: [...slowLinksFace(content, own).marks, ...raft.signs.marks] } };
  };
  const scene = withRaft(content, { clients: null, store: null }, [...places.values(), layout.votes], adapt);
  return { ...scene, layout, faces: { ...scene.faces, callers } };
}

function withLabel(member: MemberContent, label: string): MemberContent {
  if (label === "") return member;
  const { wordings = [], tone = "plain" } = member.note ?? {};
  return { ...member, label: `${member.label}, ${label}`, note: { wordings: labelled(label, wordings, tone), tone } };
}

/** A given entry has no value but its term, so that stands in the value's place. A small cell has only the number. */
function asExercise(log: LogContent, { layout, language: { lang } }: Moment): LogContent {
  const { width, height } = layout.log.cell;
  const isNarrow = width < WORD_FROM;
  const verb = isNarrow || height < LOW_BELOW ? [] : REGISTER_MESSAGES[lang].termWord;
  const cells = log.cells.map((cell): CellContent => {
    if (isTyped({ term: cell.term, label: cell.name })) return { ...cell, verb, name: String(cell.term) };
    const isCut = cell.name === RAFT_MESSAGES[lang].noOp && isNarrow;
    return isCut ? { ...cell, name: "", glyph: "crown" } : cell;
  });
  return { ...log, cells };
}

/** A lane begins with a half circle around its disc, and a row has no disc. */
const asRow = (lane: Mark): Mark => (lane.is === "plate" ? { ...lane, radius: 12 } : lane);
