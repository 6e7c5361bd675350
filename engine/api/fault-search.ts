/** Engine entry point for the fault search: its results, report cards and diagnoses. */
export type * from "../verify/search/lab-types.ts";
export * from "../verify/search/diagnosis.ts";
export { jobsToRepeat } from "../verify/search/lab/stalls.ts";
export * from "../verify/search/report-card.ts";
export { contendersOf, hasPrimary, isRenewing, searchedLab, withLab } from "../verify/search/lab/setups.ts";
