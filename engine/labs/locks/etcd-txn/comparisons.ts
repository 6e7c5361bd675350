/** The cases that this lock contributes to each comparison, by comparison id. */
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
