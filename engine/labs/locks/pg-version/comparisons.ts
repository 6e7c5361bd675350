/** Story ids for the PostgreSQL version column, by comparison table: a pause, crashes and failover. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  pause: ["pg-version-pause"],
  "holder-dies": ["pg-version-holder-dies"],
  "leader-dies": ["pg-version-failover"],
  "power-cut": ["pg-version-power-cut"],
  "no-lock": ["pg-version-pause"],
};
