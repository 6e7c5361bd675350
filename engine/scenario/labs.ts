/** Lock labs as runs: from a lab's config to a run's. */
import { clusterOf, type LabConfig } from "../labs/config.ts";
import type { RunConfig } from "./config.ts";

/** The run of a lab: what is not the lab's own is as in its world. */
export function labRunConfig(lab: LabConfig): RunConfig {
  return { ...clusterOf(lab), lab };
}
