/** All lock cases, in the order in which the UI lists them. */
import { LAB_CASE_ALIASES, standardize } from "../base/aliases.ts";
import { sortByLockRank } from "./catalog.ts";
import { FOUND } from "./generated/stories.ts";
import { OTHER_STORIES } from "./stories/index.ts";
import type { LabCase } from "./story-data.ts";

export const LAB_CASES: readonly LabCase[] = standardize(
  [...sortByLockRank(FOUND).flat(), ...OTHER_STORIES],
  LAB_CASE_ALIASES,
);
