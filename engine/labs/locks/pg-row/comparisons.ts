/** Story ids for PostgreSQL's row lock, by comparison table: pauses, failover, silent holders and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pg-row-pause", "pg-row-pause-fenced"]],
  "holder-dies": ["pg-row-holder-dies"],
  "leader-dies": ["pg-row-failover"],
  "power-cut": ["pg-row-power-cut"],
  "silent-holder": ["pg-row-hangs", "pg-row-idle"],
};
