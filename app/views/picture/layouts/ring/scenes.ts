/** Raft's own picture at one moment of a replay. */
import { exerciseLabels } from "../../../../shared/link/labels.ts";
import { replayedCause, type SceneMaker } from "../../replayed-scene.ts";
import { registerLayout } from "./layout.ts";
import { outlineOf } from "./lesson-outline.ts";
import { lessonScenes } from "./lesson-scene.ts";
import { registerCounts, type RegisterScene, registerSceneOf } from "./scene.ts";
import { registerStack } from "../../systems/register/stack.ts";

/** A moment without a scene is an image of the Raft page, and looks like that page. */
export const registerScenes: SceneMaker<RegisterScene> = (moment, room, language, ruler) => {
  if (moment.scene !== undefined) return lessonScenes(moment, room, language, ruler);
  const { view, model, options } = replayedCause(registerStack, moment, language);
  const labels = exerciseLabels(moment.staging);
  const counts = { ...registerCounts(view, ruler, labels), entries: outlineOf(moment.replay).entries };
  const layout = registerLayout(room, { ...counts, isExercise: labels !== undefined });
  return { scene: registerSceneOf({ view, model, layout, language, ruler }, options, labels), incident: null };
};
