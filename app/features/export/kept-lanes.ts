import type { Film } from "../../../engine/replay.ts";
import { type Lane, lanesOf } from "../../views/story/timeline/bands.ts";
import type { Pen } from "./draw/pen.ts";

const kept = { en: new WeakMap<Film, Lane[]>(), "zh-CN": new WeakMap<Film, Lane[]>() };

/** They take longer than all the rest of a picture, and the build draws each film ten times. */
export function keptLanes(film: Film, { lang, words }: Pen): readonly Lane[] {
  const lanes = kept[lang].get(film) ?? lanesOf(film, words);
  kept[lang].set(film, lanes);
  return lanes;
}
