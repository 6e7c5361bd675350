import type { RunConfig } from "../../../engine/index.ts";
import type { RaftRules } from "../../shared/view/raft-rules.ts";

/** The same cluster under other rules. etcd's timer rule is the default, so the configuration does not name it. */
export function withRules(config: RunConfig, rules: RaftRules): RunConfig {
  const { timerRule: _replaced, ...others } = config;
  const isPaper = rules === "paper";
  return { ...others, preVote: false, checkQuorum: !isPaper, ...(isPaper && { timerRule: "paper" }) };
}
