import type { Replay } from "../../../engine/replay.ts";
import { type Lane, lanesOf } from "../../views/story/timeline/bands.ts";
import type { Pen } from "./draw/pen.ts";

const kept = { en: new WeakMap<Replay, Lane[]>(), "zh-CN": new WeakMap<Replay, Lane[]>() };

/** They take longer than all the rest of a picture, and the build draws each film ten times. */
export function keptLanes(replay: Replay, { lang, words }: Pen): readonly Lane[] {
  const lanes = kept[lang].get(replay) ?? lanesOf(replay, words);
  kept[lang].set(replay, lanes);
  return lanes;
}
