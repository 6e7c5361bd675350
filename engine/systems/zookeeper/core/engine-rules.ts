/** Each rule of ZooKeeper and its client that has changed, with the first engine that has it. */
import { engineRules } from "../../../bus/engine-rules.ts";

export const RULES = engineRules({
  /** `close()` ends the client even if no server hears of it. */
  closesUnheard: 9,
  /** A deposed leader's proposals are dropped, and not forwarded to its successor. */
  dropsDeposedProposals: 13,
});
