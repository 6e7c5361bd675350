/** The cases about Raft's safety rules, in teaching order: elections, the log, then quorums. */
import { ELECTION_CASES } from "./stories/elections.ts";
import { LOG_CASES } from "./stories/logs.ts";
import { MAJORITY_CASES } from "./stories/majorities.ts";
import type { RuleCase } from "./stories/story.ts";

export type { Anomaly, RuleCase, StoryCommand, RuleVariant } from "./stories/story.ts";

const ALL = [...ELECTION_CASES, ...LOG_CASES, ...MAJORITY_CASES] as const;

/** The app has a title and a description for each id. */
export type RuleCaseId = (typeof ALL)[number]["id"];

export const RULE_CASES: readonly (RuleCase & { readonly id: RuleCaseId })[] = ALL;
