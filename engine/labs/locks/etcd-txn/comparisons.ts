/** Story ids for the single-key etcd lock, by comparison table: dead holders, a closed channel and more. */
import type { Comparisons } from "../../lock.ts";

export const COMPARISONS: Comparisons = {
  "holder-dies": ["holder-dies-txn"],
  "holder-ends": ["holder-ends-txn"],
  "lost-heartbeat-each": ["lost-heartbeat-txn"],
  "closed-channel": ["closed-channel-published", "closed-channel-unheeded", "closed-channel-mended"],
  "cut-off": ["cut-off-txn"],
  "leader-dies": ["leader-dies-txn"],
  "clock-jumps": ["clock-jumps-txn"],
};
