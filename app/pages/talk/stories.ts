import { computeOnWorker } from "../../playback/engine/loader.ts";
import type { StoryBundle } from "../../playback/playback.ts";
import { isLink } from "../../shared/link/fragment.ts";
import type { LinkProblem } from "../../shared/problem.ts";
import type { Params } from "../../shared/url/location.ts";
import { ownStory } from "../../shared/url/site.ts";
import { loadExtraViews } from "../../views/story/stage/stage.tsx";
import { loadStoryBundle, STORY_IDS } from "../load-story.ts";

/** Why a talk cannot start: a link that does not open, or ids of no story. The list is empty if none was named. */
export type NoTalk = LinkProblem | { readonly unknown: readonly string[] };

/** The stories that a talk's URL names: the run in its link, or stories and cases by id. */
export async function storiesIn(given: Params): Promise<readonly StoryBundle[] | NoTalk> {
  if (isLink(location.hash)) {
    const [{ openOwnStory }] = await Promise.all([import("../../playback/own-story.ts"), loadExtraViews()]);
    const opened = await openOwnStory(location.hash, computeOnWorker);
    return opened.ok ? [opened.value] : opened.problem;
  }
  const ids = [...new Set((given.get("story") ?? ownStory())?.split(","))];
  const bundles = await Promise.all(ids.map((id) => (STORY_IDS.includes(id) ? loadStoryBundle(id) : loadCase(id))));
  const unknown = ids.filter((_, i) => bundles[i] === null);
  return ids.length === 0 || unknown.length > 0 ? { unknown } : bundles.filter((bundle) => bundle !== null);
}

async function loadCase(id: string): Promise<StoryBundle | null> {
  const [{ bundleOfCase }] = await Promise.all([import("../case-story.ts"), loadExtraViews()]);
  return await bundleOfCase(id, computeOnWorker);
}
