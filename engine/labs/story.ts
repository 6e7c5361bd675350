/** The documented import path for the types of a lock story. `engine/verify/lab-story.ts` runs one. */
export type { StoryAction, LabStory, StoryStep, When } from "./story-data.ts";
