/** Raft's own picture at one moment of a replay. */
import type { Replay } from "../../../../../engine/replay.ts";
import { memoized } from "../../../../shared/memoized.ts";
import { replayedCause, type SceneMaker } from "../replayed-scene.ts";
import { registerLayout } from "./layout.ts";
import { registerCounts, type RegisterScene, registerSceneOf } from "./scene.ts";
import { registerStack } from "./stack.ts";

/** A replay knows how long its logs become, so a short one gets larger cells. */
const longestLogIn = memoized(({ views }: Replay): number =>
  (views?.deltas ?? [])
    .flatMap(({ members = [] }) => members)
    .reduce((most, { lastIndex }) => Math.max(most, lastIndex), 0),
);

export const registerScenes: SceneMaker<RegisterScene> = (moment, room, language, ruler) => {
  const { view, model, options } = replayedCause(registerStack, moment, language);
  const labels = moment.staging?.paperNames;
  const counts = { ...registerCounts(view, ruler, labels), entries: longestLogIn(moment.replay) };
  const layout = registerLayout(room, { ...counts, isExercise: labels !== undefined });
  return { scene: registerSceneOf({ view, model, layout, language, ruler }, options, labels), incident: null };
};
