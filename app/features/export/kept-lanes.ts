import type { Replay } from "../../../engine/replay.ts";
import { lanesOf } from "../../views/story/timeline/bands.ts";
import type { StoryLane } from "../../views/story/timeline/lane.ts";
import type { Pen } from "./draw/pen.ts";

const kept = { en: new WeakMap<Replay, StoryLane[]>(), "zh-CN": new WeakMap<Replay, StoryLane[]>() };

/** They take longer than all the rest of a picture, and the build draws each film ten times. */
export function keptLanes(replay: Replay, { lang, words }: Pen): readonly StoryLane[] {
  const lanes = kept[lang].get(replay) ?? lanesOf(replay, words);
  kept[lang].set(replay, lanes);
  return lanes;
}
