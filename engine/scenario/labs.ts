/** Lock labs as runs: from a lab's config to a run's, and from a story to its recording. */
import { clusterOf, type LabConfig } from "../labs/config.ts";
import { LAB_STORIES } from "../labs/stories/index.ts";
import { tellStory } from "../labs/story.ts";
import { LAB_KIT } from "../labs/world.ts";
import type { RunConfig } from "./config.ts";
import type { RecordedStory } from "./stories/story.ts";

/** The run of a lab: what is not the lab's own is as in its world. */
export function labRunConfig(lab: LabConfig): RunConfig {
  return { ...clusterOf(lab), lab };
}

/** Null when there is no such story: its id may come from an address. */
export function recordLabStory(id: string): RecordedStory | null {
  const story = LAB_STORIES.find((each) => each.id === id);
  if (story === undefined) return null;
  const { commands } = tellStory(story, LAB_KIT);
  return { spec: { seed: story.seed, config: labRunConfig(story.lab) }, commands };
}
