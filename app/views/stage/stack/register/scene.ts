/** One moment of Raft's own picture. */
import { shorten } from "../../../../shared/shorten.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { wireContents } from "../picture/link-content.ts";
import type { Mark } from "../picture/marks.ts";
import type { Moment } from "../picture/moment.ts";
import { boxAt } from "../picture/routes.ts";
import { raftContent, type SceneOptions } from "../picture/scene-content.ts";
import { type Faces, type RaftFaces, type Scene, withRaft } from "../picture/scene.ts";
import type { Ruler } from "../picture/text-fit.ts";
import { type ClientFace, clientFace } from "./client-face.ts";
import type { RegisterCounts, RegisterLayout } from "./layout.ts";
import { sideMarks, withoutCrossings, withRingNotes } from "./ring-faces.ts";
import { rowsHeadMarks, withRows } from "./row-faces.ts";
import { slowLinksFace } from "./slow-links.ts";
import { VALUE_SHOWN } from "./step-text.ts";

/** A longer log has no room to spare for long values. */
const VALUES_MEASURED = 12;

export interface RegisterScene extends Scene {
  readonly layout: RegisterLayout;
  readonly faces: Faces & { readonly callers: readonly ClientFace[] };
}

export function registerCounts({ memberIds, clientIds, members, logs }: Mirror, ruler: Ruler): RegisterCounts {
  const values = [...logs.values()].flatMap(({ cells }) => cells.slice(-VALUES_MEASURED));
  const widths = values.flatMap(({ kind, label }) =>
    kind === "config" ? [] : ruler.roomFor(shorten(label, VALUE_SHOWN), { size: 13, weight: 700 }),
  );
  return {
    members: memberIds.length,
    clients: clientIds.length,
    entries: Math.max(0, ...Array.from(members.values(), ({ lastIndex }) => lastIndex)),
    valueWidth: Math.max(0, ...widths),
  };
}

export function registerSceneOf(moment: Moment & Pick<RegisterScene, "layout">, options: SceneOptions): RegisterScene {
  const { view, layout } = moment;
  const clients = view.clientIds.flatMap((id) => view.clients.get(id) ?? []);
  const callers = clients.map((client, i) => clientFace(moment, client, boxAt(layout.cards, i)));
  const places = new Map(callers.map(({ id, box }) => [id, box]));
  const idle = clients.flatMap(({ id, step }) => (step === "idle" ? id : []));
  const whole = raftContent(moment, options);
  const content = {
    ...whole,
    links: withoutCrossings(whole, options.pointed),
    places,
    wires: wireContents(view, places, layout, idle),
  };
  const adapt = (raft: RaftFaces): RaftFaces => {
    const own = {
      ...raft,
      lanes: { marks: layout.ring ? [...sideMarks(content), ...raft.lanes.marks.map(asRow)] : raft.lanes.marks },
      origins: { marks: rowsHeadMarks(content, layout) },
      members: layout.ring ? withRingNotes(content, raft, layout.votes.x - 2) : raft.members,
      logs: withRows(content, layout, raft.logs),
    };
    return { ...own, signs: { marks: [...slowLinksFace(content, own).marks, ...raft.signs.marks] } };
  };
  const scene = withRaft(content, { clients: null, store: null }, [...places.values(), layout.votes], adapt);
  return { ...scene, layout, faces: { ...scene.faces, callers } };
}

/** A lane begins with a half circle around its disc, and a row has no disc. */
const asRow = (lane: Mark): Mark => (lane.is === "plate" ? { ...lane, radius: 12 } : lane);
