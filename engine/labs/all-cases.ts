/** All lock cases, in the order in which the UI lists them. */
import { sortByLockRank } from "./catalog.ts";
import { FOUND } from "./generated/cases.ts";
import type { LabCase } from "./case.ts";

export const LAB_CASES: readonly LabCase[] = sortByLockRank(FOUND).flat();
