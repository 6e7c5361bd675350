/** Each rule by which a lab's facts are derived that has changed, with the first engine that has it. */
import { engineRules } from "../../bus/engine-rules.ts";

export const RULES = engineRules({
  /** A lock that only a server's memory had ends with that server's crash, and not with its restart. */
  losesLockInCrash: 14,
  /** A paused server's key stops counting towards a majority when it expires, and not when it is deleted. */
  expiresOnPausedServers: 14,
  /** A primary that the sentinel has replaced decides again only once it is chosen or promoted again. */
  keepsPrimaryReplaced: 14,
});
