import type { ScriptedStory } from "../../story.ts";
import { CRASH_THE_LEADER } from "./crash-the-leader.ts";
import { FIGURE_8 } from "./figure-8.ts";

export const RAFT_STORIES: readonly ScriptedStory[] = [CRASH_THE_LEADER, FIGURE_8];
