/** Every story there is. */
import { CASES } from "./cases.ts";
import { ETCD_STORIES } from "./scripts/etcd/index.ts";
import { LOCK_STORIES, USE_STORIES } from "./scripts/locks/index.ts";
import { RAFT_STORIES } from "./scripts/raft/index.ts";
import { TODAY_STORIES } from "./scripts/today/index.ts";
import type { ScriptedStory, Story } from "./story.ts";

/** Who may write, who decides, and what a majority is for. */
const BASICS = [...LOCK_STORIES.slice(0, 2), ...RAFT_STORIES.slice(0, 3)];

/** Those with scenes, in the order in which one learns by them. The site opens with the first. */
export const COURSE: readonly ScriptedStory[] = [
  ...new Set([...BASICS, ...RAFT_STORIES, ...ETCD_STORIES, ...LOCK_STORIES, ...USE_STORIES, ...TODAY_STORIES]),
];

export const ALL_STORIES: readonly Story[] = [
  ...COURSE,
  ...CASES.filter(({ id }) => COURSE.every((story) => story.id !== id)),
];
