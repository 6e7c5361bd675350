/** All lock cases, in the order in which the UI lists them. */
import { sortByLockRank } from "./catalog.ts";
import { FOUND } from "./generated/stories.ts";
import type { LabCase } from "./story.ts";

export const LAB_CASES: readonly LabCase[] = sortByLockRank(FOUND).flat();
