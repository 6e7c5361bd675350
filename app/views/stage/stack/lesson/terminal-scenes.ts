import { present, terminalsOf } from "../../../../../engine/index.ts";
import { etcdStack } from "../etcd/stack.ts";
import { layoutOf } from "../picture/layout.ts";
import { replayedCause, type SceneMaker } from "../replayed-scene.ts";
import {
  byLastCommand,
  terminalCounts,
  terminalLayout,
  type TerminalScene,
  terminalSceneOf,
} from "../terminals/scene.ts";
import { lessonFooters } from "./additions.ts";
import { lessonHops, lessonOf } from "./calls.ts";
import { revisionTable } from "./revision-table.ts";

/** The scenes of a run on etcd without lock clients. */
export const terminalScenes: SceneMaker<TerminalScene> = (moment, room, language, ruler) => {
  const cause = replayedCause(etcdStack, moment, language);
  const { view, model, incident } = cause;
  const lesson = lessonOf(moment, cause);
  const store = present(view.etcd, "a store");
  const [last] = byLastCommand(store);
  const hasTable = lesson.staging.detail === "revision-table";
  const layout = hasTable
    ? layoutOf(room, { ...terminalCounts(view.memberIds.length), ...lessonFooters(lesson, room.width) })
    : terminalLayout(
        room,
        view,
        terminalsOf(store).find(({ id }) => id === last),
      );
  const scene = terminalSceneOf({ view, model, layout, language, ruler }, store, {
    ...cause.options,
    hops: lessonHops(lesson, cause, language.lang),
  });
  return { scene: hasTable ? { ...scene, table: revisionTable(lesson, scene) } : scene, incident };
};
