/** Story ids for PostgreSQL's advisory lock, by comparison table: connection pools, silent holders and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pg-advisory-pause", "pg-advisory-pause-fenced"]],
  "holder-dies": ["pg-advisory-holder-dies"],
  "leader-dies": ["pg-advisory-failover"],
  "power-cut": ["pg-advisory-power-cut"],
  pool: ["pg-pool-shared", "pg-pool-leak", "pg-pool-no-reset", "pg-pool-session", "pg-pool-xact"],
  "silent-holder": ["pg-advisory-cut-off", "pg-advisory-hangs", "pg-advisory-keepalives", "pg-advisory-cut-off-mended"],
};
