import { sliderStoryId } from "../../../engine/api/replay.ts";
import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { isLink } from "../../shared/link/fragment.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import type { Params } from "../../shared/url/location.ts";
import { ownStory } from "../../shared/url/site.ts";
import { loadViewsFor } from "../../views/story/lazy-views.ts";
import { SLIDER_NAMES, loadSliderBundle } from "../load-slider.ts";
import { loadStoryBundle, STORY_IDS } from "../load-story.ts";

/** Why a talk cannot start: a link that does not open, or ids of no story. The list is empty if none was named. */
export type NoTalk = LinkProblem | { readonly unknown: readonly string[] };

/** The stories that a talk's URL names: the run in its link, or stories, cases and sliders by id. */
export async function storiesIn(given: Params): Promise<readonly StoryBundle[] | NoTalk> {
  if (isLink(location.hash)) {
    const { openOwnStory } = await import("../../playback/own-story.ts");
    const opened = await openOwnStory(location.hash, computeOnWorker);
    if (!opened.ok) return opened.problem;
    await loadViewsFor(opened.value.story);
    return [opened.value];
  }
  const named = (given.get("story") ?? ownStory())?.split(",") ?? [];
  const ids = [...new Set([...named, ...(given.get("control")?.split(",").map(sliderStoryId) ?? [])])];
  const bundles = await Promise.all(ids.map((id) => (STORY_IDS.includes(id) ? loadStoryBundle(id) : loadOther(id))));
  const unknown = ids.filter((_, i) => bundles[i] === null);
  return ids.length === 0 || unknown.length > 0 ? { unknown } : bundles.filter((bundle) => bundle !== null);
}

/** Loads a slider or a case. */
async function loadOther(id: string): Promise<StoryBundle | null> {
  const control = SLIDER_NAMES.find((name) => sliderStoryId(name) === id);
  if (control !== undefined) return await loadSliderBundle(control);
  const { bundleOfCase } = await import("../../views/case-story.ts");
  return await bundleOfCase(id, computeOnWorker);
}
