/** The stories about Raft's safety rules, in teaching order: elections, the log, then quorums. */
import { ELECTION_STORIES } from "./stories/elections.ts";
import { LOG_STORIES } from "./stories/logs.ts";
import { MAJORITY_STORIES } from "./stories/majorities.ts";
import type { RuleStory } from "./stories/story.ts";

export type { Anomaly, RuleStory, StoryCommand, StoryVariant } from "./stories/story.ts";

const ALL = [...ELECTION_STORIES, ...LOG_STORIES, ...MAJORITY_STORIES] as const;

/** The app has a title and a description for each id. */
export type StoryId = (typeof ALL)[number]["id"];

export const STORIES: readonly (RuleStory & { readonly id: StoryId })[] = ALL;
