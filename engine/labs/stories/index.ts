/** All lock stories, in the order in which they are offered. */
import { inOrder } from "../catalog.ts";
import { FOUND } from "../generated/stories.ts";
import type { LabStory } from "../story.ts";

export const LAB_STORIES: readonly LabStory[] = [
  // Those in the locks' folders are found by themselves. Stories that lie elsewhere are added to this list.
  // oxlint-disable-next-line unicorn/no-useless-spread
  ...inOrder(FOUND).flat(),
];
