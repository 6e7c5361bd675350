/** All lock stories, in the order in which the UI lists them. */
import { inOrder } from "./catalog.ts";
import { FOUND } from "./generated/stories.ts";
import { OTHER_STORIES } from "./stories/index.ts";
import type { LabStory } from "./story.ts";

export const LAB_STORIES: readonly LabStory[] = [...inOrder(FOUND).flat(), ...OTHER_STORIES];
