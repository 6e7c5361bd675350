import { laneIds } from "../../../../shared/view/facts.ts";
import { present, terminalsOf } from "../../../../../engine/index.ts";
import type { Mirror } from "../../../../shared/view/mirror.ts";
import { etcdStack } from "../../systems/etcd/stack.ts";
import { withNameTags } from "../name-tags.ts";
import { HIDDEN } from "../../scene.ts";
import { replayedCause, type SceneMaker } from "../../replayed-scene.ts";
import { layoutFor } from "../sites/layout.ts";
import { byLastCommand, terminalCounts, terminalLayout, terminalSceneOf } from "../terminals/scene.ts";
import { lessonFooters } from "./additions.ts";
import { lessonHops } from "./calls.ts";
import { type Lesson, lessonOf } from "./lesson.ts";
import { looseHops } from "./loose-hops.ts";
import { consoleLayout, isCramped } from "./low-rooms.ts";
import { memberScenes } from "./member-scenes.ts";
import { memberValues } from "./member-values.ts";
import { panelUseOf, withLowPanels } from "./panels.ts";
import type { StoreTable } from "./revision-grid.ts";
import { revisionTable } from "./revision-table.ts";

/** The scenes of a run on etcd without lock clients. */
export const terminalScenes: SceneMaker = (moment, room, language, ruler) => {
  const cause = replayedCause(etcdStack, moment, language);
  const { view, model, incident } = cause;
  const lesson = lessonOf(moment, cause);
  const store = present(view.etcd, "a store");
  const [last] = byLastCommand(store);
  const { isChallenge } = lesson.staging;
  const hasTable = lesson.staging.detail === "revision-table" || lesson.staging.detail === "key-numbers";
  const counts = { ...terminalCounts(laneIds(view).length), ...lessonFooters(lesson, room.width) };
  const parts = { view, model, language, ruler };
  const layOut = layoutFor(view.topology, ruler);
  const lowest = { ...room, height: moment.lowest ?? room.height };
  // A lesson's captions may name any line of its terminals, so only a recorded run's panels give way.
  const isRecorded = !isChallenge && !hasTable && (moment.scene === undefined || moment.scene.moment !== undefined);
  const compact = isRecorded ? withLowPanels(moment.replay, lowest, counts, layOut) : null;
  // Stacked above and below the lanes, a high table and its terminal would leave each other too little room.
  const isCrowded = counts.terminals === "tall" && moment.scene?.dimsRaft === true && !layOut(lowest, counts).isSide;
  // The player of a challenge needs all the layers, also if they are small.
  const isLow =
    moment.scene !== undefined && !isChallenge && (isCrowded || isCramped(lowest, compact ?? counts, layOut));
  // A lesson with a high table dims Raft in all of its own scenes, so any other scene tells of a reader's fault.
  const isAboutLogs = moment.scene?.focus === "logs" || (counts.terminals === "tall" && !moment.scene?.dimsRaft);
  // A caption that points at something has chosen its layer.
  const keepsMembers = isRecorded && !moment.scene?.moment?.highlight && panelUseOf(moment.replay).isAboutMembers;
  if (isLow && (isAboutLogs || keepsMembers)) return memberScenes(moment, room, language, ruler);
  const latest = terminalsOf(store).find(({ id }) => id === last);
  const layout = isLow
    ? consoleLayout(room, counts)
    : hasTable || isChallenge || compact
      ? layOut(room, compact ?? counts)
      : terminalLayout(room, view, latest, { layOut });
  // The player of a challenge steps from one message to the next, and must see each.
  const stepped = isChallenge && !moment.playing ? looseHops(moment.replay, view, language.lang) : [];
  const options = isLow
    ? { ...cause.options, chain: null, hops: [] }
    : { ...cause.options, hops: [...lessonHops(lesson, cause, language.lang), ...stepped] };
  // If only one terminal has room, a table's lesson is about the one that is watching.
  const watch = [...store.watches.values()].find(({ state }) => state !== "cancelled");
  const recent = hasTable && watch && layout.cards.length === 1 ? [watch.client] : byLastCommand(store);
  const table = hasTable ? revisionTable(lesson) : isChallenge ? challengeTable(lesson, view) : null;
  const whole = terminalSceneOf({ ...parts, layout }, store, { ...options, recent, columnOf: table?.columnOf });
  const solids = [...whole.places.values(), ...layout.keys, layout.heads.store];
  const scene = isLow
    ? { ...whole, wires: [], links: [], faces: { ...whole.faces, raft: HIDDEN } }
    : withNameTags(whole, solids);
  return { scene: table ? { ...scene, table: table.faceOf(scene) } : scene, incident };
};

/** A challenge about one leased key has its lease's bar, and one about a few values has each member's. */
function challengeTable(lesson: Lesson, view: Mirror): StoreTable | null {
  const { keys, leases } = present(view.etcd, "a store");
  return leases.size === 1 && keys.size <= 1 ? revisionTable(lesson) : memberValues(view);
}
