import type { LabPlan, SearchResults } from "../../../engine/api/fault-search.ts";

/** One pass over the jobs, with single faults or with pairs. */
export interface Pass {
  /** `empty`: no client runs a program that could get a fault. */
  readonly status: "running" | "done" | "cancelled" | "failed" | "empty";
  readonly error?: unknown;
  readonly plan: LabPlan | null;
  readonly jobs: SearchResults["jobs"];
}
