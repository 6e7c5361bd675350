/** Engine entry point for the cases about Raft's rules. The app loads it when the user opens one. */
export { RULE_CASES } from "../run/rule-cases.ts";
