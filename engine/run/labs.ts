/** Converts a lock lab's config into a run config. */
import { clusterOf, type LabConfig } from "../labs/config.ts";
import type { RunConfig } from "./config.ts";

export function labRunConfig(lab: LabConfig): RunConfig {
  return { ...clusterOf(lab), lab };
}
