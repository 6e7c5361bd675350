/** Takes images of a run that leaves the page. */
import type { Localized, TimeSpan } from "../../../engine/api/replay.ts";
import type { Lang } from "../../i18n/lang.ts";
import { loadLang } from "../../i18n/language.ts";
import type { OutgoingRun } from "../../playback/outgoing.ts";
import { imageBlob } from "./image.ts";
import { type Clip, clipOf, imageAt, labelled, uncaptionedClip, STILL_SECONDS } from "./clip.ts";
import type { Appearance } from "../../views/image/style.ts";
import type { ShownHead } from "../../views/picture/shown-head.ts";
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
export async function captureSpan(run: OutgoingRun, span: TimeSpan, lang: Lang, seconds: number): Promise<Clip> {
  const scenes = await run.scenes(span);
  if ("script" in scenes) return clipOf(scenes.script, scenes.replay, scenes.chapter);
  await loadLang(lang);
  return labelled(uncaptionedClip(await titleOf(run, lang), scenes.replay, span, seconds), run.info.view.labels);
}

/** @param shown the live picture's headline, which is used if it is of this moment and cannot quote a secret */
export async function captureStill(
  run: OutgoingRun,
  shown: ShownHead | undefined,
  options: StillOptions,
): Promise<Blob> {
  const moment = run.info.narration ? run.position.at : (await run.recording()).at;
  const at = moment - run.position.origin;
  const isUsable = shown?.at === moment && shown.lang === options.lang && (await run.masked()).length === 0;
  const clip = await captureSpan(run, { from: Math.min(0, at), to: at }, options.lang, STILL_SECONDS);
  return await imageBlob(
    imageAt({ ...clip, head: isUsable ? shown : undefined }, at, options),
    options.as,
    options.width,
  );
}

async function titleOf(run: OutgoingRun, lang: Lang): Promise<Localized> {
  const { title, isEdited, view } = run.info;
  if (title !== undefined && !isEdited) return title;
  return await runTitle((await run.recording()).spec, isEdited ? undefined : view.story, lang);
}
