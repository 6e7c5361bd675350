/** The two sets of rules that the Raft page names, and switches between. */
import type { RaftSettings, RunConfig } from "../../../engine/index.ts";

export type RaftRules = "check-quorum" | "paper";

/**
 * Null for a run that follows neither set.
 * @param settings the settings in force, which a command may have changed since the run started
 */
export function rulesOf({ timerRule }: RunConfig, settings: RaftSettings): RaftRules | null {
  const { preVote, checkQuorum, readOnly, broken } = settings;
  if (preVote || readOnly !== "safe" || broken.length > 0 || checkQuorum === (timerRule === "paper")) return null;
  return checkQuorum ? "check-quorum" : "paper";
}
