/** Story ids for the PostgreSQL lock table, by comparison table: lost commits, clock faults and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pg-table-pause", "pg-table-pause-fenced"]],
  "holder-dies": ["pg-table-holder-dies"],
  "leader-dies": ["pg-table-failover"],
  "power-cut": ["pg-table-power-cut"],
  failover: ["pg-table-lost-commit", "pg-table-synchronous"],
  clocks: ["pg-table-clock", "pg-table-clock-mended"],
};
