import type { RunState } from "./worlds.ts";

/** The id of the story whose title and description are true of this run. */
export const writtenStory = ({ story, isEdited }: RunState): string | undefined =>
  isEdited === true ? undefined : story;
