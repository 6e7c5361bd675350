/** Story ids for ZooKeeper's lock, by comparison table: lost sessions, disconnects, overflow and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "three-clients": ["three-clients-zookeeper"],
  "holder-dies": ["holder-dies-zookeeper"],
  "holder-ends": ["holder-ends-zookeeper"],
  // A nested pair is one row of the table: the same run without and with fencing.
  pause: [["pause-zookeeper-open", "pause-zookeeper"]],
  "pause-check": ["pause-zookeeper-check"],
  "lost-heartbeat-each": ["lost-heartbeat-zookeeper"],
  "waiter-dies": ["waiter-dies-zookeeper-published", "waiter-dies-zookeeper-mended"],
  ghost: ["ghost-zookeeper"],
  "lost-reply": ["lost-reply-zookeeper-published", "lost-reply-zookeeper-mended"],
  "cut-off-zookeeper": ["cut-off-zookeeper-published", "cut-off-zookeeper-told-late", "cut-off-zookeeper-mended"],
  "session-lost": ["session-lost-published", "session-lost-mended"],
  disconnected: ["disconnected-published", "disconnected-mended", "disconnected-no-rewatch"],
  "event-before-latch": ["event-before-latch-published", "event-before-latch-mended"],
  "timed-out": ["timed-out-wait-published", "timed-out-wait-mended", "timed-out-wait-patient"],
  "servers-away": ["servers-away-published", "servers-away-mended"],
  overflow: ["overflow-by-text", "overflow-mended"],
  container: ["container-number", "container-czxid"],
  "two-mutexes": ["two-mutexes-zookeeper"],
  "old-session": ["old-session-taken", "old-session-asked"],
  fifty: ["fifty-mended", "fifty-herd", "fifty-herd-at-once"],
  "leader-dies": ["leader-dies-zookeeper"],
  "power-cut": ["power-cut-zookeeper"],
  "clock-jumps": ["clock-jumps-zookeeper"],
};
