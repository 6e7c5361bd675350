/** Story ids for Redisson's locks, by comparison table: failover, waiters, late unlocks and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-redisson"],
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pause-redisson", "pause-redisson-fenced"]],
  "leader-dies": ["redisson-failover-single"],
  "power-cut": ["power-cut-redisson"],
  "redisson-failover": ["redisson-failover-single", "redisson-failover-checked", "redisson-failover-no-replica"],
  "redisson-waiters": ["redisson-wakes-all", "redisson-fair", "redisson-fair-waiter-dies"],
  "late-unlock": ["redisson-lease-time", "late-unlock-delex", "late-unlock-script"],
};
