/** Story ids for the Redis token lock, by comparison table: pauses, watchdog faults, failover and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-redis-token"],
  "holder-ends": ["holder-ends-redis-token"],
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pause-redis-token", "pause-redis-counted"]],
  "pause-check": ["pause-redis-token-check"],
  timer: ["watchdog-stops", "watchdog-stops-mended", "watchdog-outlives"],
  "lost-reply": ["lost-reply-redis"],
  "leader-dies": ["failover-forgets"],
  "power-cut": ["power-cut-redis", "power-cut-redis-durable"],
  failover: ["failover-forgets", "failover-wait"],
  clocks: ["server-clock-jumps"],
  "clock-jumps": ["server-clock-jumps"],
};
