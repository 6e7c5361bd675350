/** What each lesson's page loads besides its replay: the views of its stage, and its engine. */
import { allLayersOf } from "../../app/views/story/layers.ts";
import { NARRATED_STORIES } from "../../engine/story/catalog.ts";
import type { ScriptedStory } from "../../engine/story/story.ts";
import { systemsOfStory } from "../../engine/story/systems-used.ts";

/** The name of a lesson's small engine, such as `redis` or `etcd-console`. A lesson on several systems has none. */
function engineOf(story: ScriptedStory): string | undefined {
  const [system, ...others] = systemsOfStory(story);
  const hasConsole = [story, ...Object.values(story.reruns ?? {})].some(({ spec }) => spec.config.etcd?.console);
  return others.length > 0 ? undefined : `${system}${hasConsole ? "-console" : ""}`;
}

export const LESSON_NEEDS = NARRATED_STORIES.map((story) => ({
  id: story.id,
  layers: allLayersOf(story),
  engine: engineOf(story),
}));
