/** Story ids for the fair etcd lock, by comparison table: pauses, lost heartbeats, dead waiters and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "three-clients": ["three-clients-published", "three-clients-mended"],
  "holder-dies": ["holder-dies-fair"],
  "holder-ends": ["holder-ends-fair"],
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pause-open-write", "pause-fenced-write"]],
  "pause-check": ["pause-open-write", "pause-open-check"],
  "lost-heartbeat": ["lost-heartbeat-published", "lost-heartbeat-heeded", "lost-heartbeat-mended", "third-forgives"],
  "lost-heartbeat-each": ["lost-heartbeat-published"],
  timer: ["timer-stuck-published", "timer-stuck-mended"],
  neighbour: ["neighbour-published", "neighbour-mended"],
  "noted-in-key": ["noted-in-key-published", "noted-in-key-mended"],
  "waiter-dies": ["waiter-dies-published", "waiter-dies-published-fenced", "waiter-dies-mended"],
  abandoned: ["abandoned-published", "abandoned-mended"],
  ghost: ["ghost-fair"],
  "lost-reply": ["lost-reply-fair-published", "lost-reply-fair-mended"],
  "cut-off": ["cut-off-published", "cut-off-mended", "cut-off-guarded"],
  "missed-delete": ["missed-delete-published", "missed-delete-mended", "missed-delete-compacted"],
  "foreign-key": ["foreign-key-published", "foreign-key-mended"],
  fifty: ["fifty-fair", "fifty-fair-herd"],
  "leader-dies": ["leader-dies"],
  "leader-changes": ["leader-dies", "leader-dies-watched", "leader-and-holder-die", "member-leaves"],
  "power-cut": ["power-cut-fair"],
  "lost-place": ["lost-place-published", "lost-place-mended"],
  "no-lock": [["pause-open-write", "pause-fenced-write"]],
  "old-leader": ["old-leader-3.4", "old-leader-3.5"],
  "long-lease": ["long-lease", "long-lease-checkpoints"],
  failover: ["leader-dies"],
  clocks: ["wall-clock-jumps", "fast-clock"],
  "clock-jumps": ["wall-clock-jumps"],
};
