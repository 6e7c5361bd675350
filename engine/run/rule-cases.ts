/** The cases about Raft's safety rules, in teaching order: elections, the log, then quorums. */
import { ELECTION_CASES } from "./cases/elections.ts";
import { LOG_CASES } from "./cases/logs.ts";
import { MAJORITY_CASES } from "./cases/majorities.ts";
import type { RuleCase } from "./cases/case.ts";

export type { Anomaly, RuleCase, StoryCommand, RuleVariant } from "./cases/case.ts";

const ALL = [...ELECTION_CASES, ...LOG_CASES, ...MAJORITY_CASES] as const;

/** The app has a title and a description for each id. */
export type RuleCaseId = (typeof ALL)[number]["id"];

export const RULE_CASES: readonly (RuleCase & { readonly id: RuleCaseId })[] = ALL;
