/** Each rule of Redis and its sentinel that has changed, with the first engine that has it. */
import { engineRules } from "../../../bus/engine-rules.ts";

export const RULES = engineRules({
  /** A primary that reports itself as a replica counts as down. */
  seesDemotedPrimaryAsDown: 9,
  /** Blocked pops are served in the order in which their clients blocked, and not in which they connected. */
  servesPopsInBlockingOrder: 10,
  /** The sentinel saves its new primary before it switches to it. */
  savesPrimary: 13,
  /** A restarted sentinel repoints no replica until it has heard from its primary. */
  confirmsPrimaryFirst: 13,
  /** With no replica left, the sentinel promotes a server that already calls itself a primary. */
  fallsBackToOtherPrimary: 13,
});
