/** Takes images of a playback. */
import { present } from "../../../engine/index.ts";
import type { Localized, TimeSpan } from "../../../engine/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { loadLang } from "../../i18n/language.ts";
import type { Playback } from "../../playback/playback.ts";
import { imageBlob } from "./image.ts";
import { type Clip, clipOf, imageAt, labelled, plainClip, STILL_SECONDS } from "./clip.ts";
import type { Appearance } from "./draw/style.ts";
import { shownHeads } from "../../views/stage/stack/shown-head.ts";
import { runTitle } from "../../views/run-title.ts";

export interface StillOptions extends Appearance {
  readonly as: "svg" | "png";
  /** Only for a PNG. */
  readonly width?: number | undefined;
}

/**
 * @param span counted from the playback's origin
 * @param seconds how long the span plays, for a run that has no scenes to set its pace
 */
export async function captureSpan(playback: Playback, span: TimeSpan, lang: Lang, seconds: number): Promise<Clip> {
  const { narration, view } = playback.info();
  const [replay] = await Promise.all([playback.replay(span), narration ?? loadLang(lang)]);
  if (narration === undefined)
    return labelled(plainClip(await titleOf(playback, lang), replay, span, seconds), view.labels);
  return clipOf(narration.script, replay, narration.chapter);
}

/** An image of the current position. */
export async function captureStill(playback: Playback, options: StillOptions): Promise<Blob> {
  const position = playback.position();
  const at = (playback.info().recordEndsAt ?? position.at) - position.origin;
  const shown = shownHeads.get(playback);
  const head = shown?.at === position.at && shown.lang === options.lang ? shown : undefined;
  const clip = await captureSpan(playback, { from: Math.min(0, at), to: at }, options.lang, STILL_SECONDS);
  return await imageBlob(imageAt({ ...clip, head }, at, options), options.as, options.width);
}

async function titleOf(playback: Playback, lang: Lang): Promise<Localized> {
  const { title, isEdited, view } = playback.info();
  if (title !== undefined && !isEdited) return title;
  const { spec } = present(await playback.recording(), "a run");
  return await runTitle(spec, isEdited ? undefined : view.story, lang);
}
