import type { Replay } from "../../../engine/replay.ts";
import { lanesOf } from "../../views/story/timeline/bands.ts";
import type { StoryLane } from "../../views/story/timeline/lane.ts";
import type { DrawStyle } from "./draw/pen.ts";

const kept = { en: new WeakMap<Replay, StoryLane[]>(), "zh-CN": new WeakMap<Replay, StoryLane[]>() };

/** Cached, because lanes take longer than the rest of an image and the build draws each replay ten times. */
export function cachedLanes(replay: Replay, { lang, strings }: DrawStyle): readonly StoryLane[] {
  const lanes = kept[lang].get(replay) ?? lanesOf(replay, strings);
  kept[lang].set(replay, lanes);
  return lanes;
}
