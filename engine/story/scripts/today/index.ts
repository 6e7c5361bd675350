/** The locks that teams run at work. */
import type { ScriptedStory } from "../../story.ts";

export const TODAY_STORIES: readonly ScriptedStory[] = [];
