/** Every story there is. */
import { CASES } from "./cases.ts";
import { CRASH_THE_LEADER } from "./scripts/crash-the-leader.ts";
import { FIGURE_8 } from "./scripts/figure-8.ts";
import { TWO_OWNERS } from "./scripts/two-owners.ts";
import type { ScriptedStory, Story } from "./story.ts";

/** Those with scenes, in the order in which one learns by them. The site opens with the first. */
export const COURSE: readonly ScriptedStory[] = [TWO_OWNERS, CRASH_THE_LEADER, FIGURE_8];

export const ALL_STORIES: readonly Story[] = [
  ...COURSE,
  ...CASES.filter(({ id }) => COURSE.every((story) => story.id !== id)),
];
