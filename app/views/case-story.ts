import { ANNOTATION_LIMITS } from "../../engine/api/annotate.ts";
import { inMicros, SECOND } from "../../engine/index.ts";
import { plotOf } from "../../engine/api/replay.ts";
import { runTitle } from "./run-title.ts";
import { currentLang } from "../i18n/store.ts";
import { storyNamed } from "../playback/live/stories.ts";
import { bundleOfRun } from "../playback/own-story.ts";
import type { Compute, StoryBundle } from "../playback/playback.ts";

/** A case has no script, so its notable events are its scenes. Null if there is no such case. */
export async function bundleOfCase(id: string, compute: Compute, lang = currentLang()): Promise<StoryBundle | null> {
  const story = storyNamed(id);
  if (story === undefined) return null;
  const [run, [title]] = await Promise.all([
    compute((engine) => engine.recordingAt(plotOf(story), [], inMicros(story.endsAt))),
    runTitle(story.spec, id, lang),
  ]);
  const bundle = await bundleOfRun(
    { ...run, story: { title: title.slice(0, ANNOTATION_LIMITS.title), origin: story.startsAt / SECOND } },
    compute,
  );
  if (!bundle.ok) throw new Error(`The case ${id} could not be replayed (${bundle.problem.why}).`);
  return { ...bundle.value, caseId: id };
}
