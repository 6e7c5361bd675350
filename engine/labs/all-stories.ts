/** All lock stories, in the order in which the UI lists them. */
import { LAB_STORY_ALIASES, standardize } from "../base/aliases.ts";
import { sortByLockRank } from "./catalog.ts";
import { FOUND } from "./generated/stories.ts";
import { OTHER_STORIES } from "./stories/index.ts";
import type { LabStory } from "./story-data.ts";

export const LAB_STORIES: readonly LabStory[] = standardize(
  [...sortByLockRank(FOUND).flat(), ...OTHER_STORIES],
  LAB_STORY_ALIASES,
);
